/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backup/backup_catalog.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = calloc(1, size + 1), again[BACKUP_TEXT_MAX];
	struct backup_result result, second;
	struct backup_proving proving, reread;
	struct backup_config config;
	struct backup backup;

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	backup_control_parse("TQVETF", text, &backup);
	if (backup.status == BACKUP_GOOD && backup.start_lsn.bytes == 0)
		abort();
	backup_proof_parse("TQVETF", text, &backup.proof);
	if (strchr(backup.proof.failure, '\n') != NULL)
		abort();
	if (backup_config_parse(text, &config) &&
	    (config.keep == 0 || config.minute >= 24 * 60))
		abort();
	backup_result_parse(text, &result);
	backup_result_format(&result, again);
	backup_result_parse(again, &second);
	if (second.good_s != result.good_s || second.event != result.event)
		abort();
	backup_proving_parse(text, &proving);
	backup_proving_format(&proving, again);
	backup_proving_parse(again, &reread);
	if (reread.proven_s != proving.proven_s ||
	    reread.has_failed != proving.has_failed)
		abort();
	free(text);
	return 0;
}

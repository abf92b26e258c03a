/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backup/probackup.h"
#include "gauss/files/backup_label.h"
#include "gauss/files/mot_files.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = calloc(1, size + 1);
	struct probackup_report report = { 0 };

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	probackup_read_line(&report, text);
	/* The id becomes a part of a path. */
	if (strpbrk(report.id, "./") != NULL)
		abort();
	(void)mot_files_conf_moves(text);
	(void)decide_label_is_of_probackup(text);
	free(text);
	return 0;
}

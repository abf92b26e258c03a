/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/decide_proof.h"

#include <string.h>
#include <sys/param.h>

#include "lib/text.h"

/* A proof has the lowest priority, so its limit assumes a slow node. */
#define BASE_MS      (INT64_C(6) * 3600 * 1000)
#define BYTES_PER_MS 4096

#define SERVER_MB      512
#define RESERVE_MAX_MB 1024

enum proof_outcome
decide_proof_outcome(const struct proof_facts *facts)
{
	if (facts->is_disk_full)
		return PROOF_NO_ROOM;
	if (!facts->has_begun || facts->was_stopped || facts->lacks_memory ||
	    facts->has_new_term)
		return PROOF_NOT_TRIED;
	return PROOF_FAILED;
}

enum read_result
decide_proof_error(const char *sqlstate, enum why_code code)
{
	const char class[] = { sqlstate[0], sqlstate[sqlstate[0] != '\0'],
		'\0' };

	if (sqlstate[0] == '\0')
		return code == WHY_DAMAGED ? READ_DAMAGED : READ_DISTURBED;
	/* Corrupt data, a corrupt index, a broken TOAST value, a missing file.
	 */
	if (text_has_word("XX001 XX002 XX014 58P01", sqlstate))
		return READ_DAMAGED;
	/* YY006 is openGauss's code for "memory is temporarily unavailable". */
	return text_has_word("08 53 57 58", class) ||
		       strcmp(sqlstate, "YY006") == 0
		   ? READ_DISTURBED
		   : READ_REFUSED;
}

int64_t
decide_proof_limit_ms(uint64_t bytes)
{
	return BASE_MS + (int64_t)(bytes / BYTES_PER_MS);
}

bool
decide_proof_fills_disk(uint64_t used_mb, uint64_t total_mb, unsigned warning)
{
	return warning != 0 && used_mb * 100 >= total_mb * (warning - 1);
}

uint64_t
decide_proof_reserve_mb(uint64_t total_mb)
{
	return MIN(total_mb / 20, RESERVE_MAX_MB);
}

/* MOT's files have the rows, but not the indexes. */
uint64_t
decide_proof_server_mb(uint64_t mot_bytes)
{
	return SERVER_MB + 2 * (mot_bytes >> 20);
}

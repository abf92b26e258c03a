/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/decide_proof.h"

#include <string.h>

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

/*
 * gs_probackup validates the backup before it writes anything, and these words
 * are from its messages about a failed validation.
 */
bool
decide_proof_blames_backup(const char *error)
{
	static const char *const words[] = { " is corrupt",
		"Cannot get file list", "validation failed", " is orphan",
		" is not valid", " has status: ", "Invalid CRC" };

	for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
		if (strstr(error, words[i]) != NULL)
			return true;
	return false;
}

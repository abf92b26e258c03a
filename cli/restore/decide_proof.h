/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_proof.h - decides whether a failed proof (a trial restore of a backup)
 * shows that the backup is bad. Pure.
 */
#ifndef CLI_RESTORE_DECIDE_PROOF_H
#define CLI_RESTORE_DECIDE_PROOF_H

#include <stdbool.h>

#include "cli/restore/restore_proof.h"

/* Facts about a trial restore that has failed after the backup was unpacked. */
struct proof_facts {
	bool is_disk_full;
	bool has_begun; /* the server came as far as its recovery */
	/*
	 * Another process has stopped the server, or the server has died
	 * without logging an error.
	 */
	bool was_stopped;
	bool lacks_memory;
	/*
	 * A node may have been promoted during the trial, so the WAL with the
	 * trial's restore point may have been replaced.
	 */
	bool has_new_term;
};

enum proof_outcome decide_proof_outcome(const struct proof_facts *facts);

/*
 * Returns true if this error, the first that gs_probackup restore has printed,
 * means that the backup is damaged.
 */
bool decide_proof_blames_backup(const char *error);

#endif

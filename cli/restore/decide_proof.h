/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_proof.h - says whether a proof that has not passed shows that the
 * backup is bad. Pure.
 */
#ifndef CLI_RESTORE_DECIDE_PROOF_H
#define CLI_RESTORE_DECIDE_PROOF_H

#include <stdbool.h>

#include "cli/restore/restore_proof.h"

/* About a proof that has failed after the backup was unpacked. */
struct proof_facts {
	bool is_disk_full;
	bool has_begun;   /* the server came as far as its recovery */
	bool was_stopped; /* by another process, or it died without an error */
	bool lacks_memory;
	/* A failover may have replaced the WAL with the mark. */
	bool has_new_term;
};

enum proof_outcome decide_proof_outcome(const struct proof_facts *facts);

/* For the first error of gs_probackup restore. */
bool decide_proof_blames_backup(const char *error);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restart_in_place.h - restarts a failed primary on its own node, if
 * on_primary_failure=restart, or if it hangs and no other node is better.
 *
 * Pacemaker promotes any node that has a promotion score, so the standbys must
 * lose their scores first. The primary's keeper announces the restart, the
 * other keepers remove their scores and confirm that, and only then is the
 * failure reported to Pacemaker. Pacemaker demotes the database, which restarts
 * it as a standby, and can promote no other node.
 *
 * It ends when the database is primary again, cannot be started, exceeds the
 * time limit, or its node is lost. Then the standbys get their scores back.
 */
#ifndef KEEPER_FEATURES_HANDOVER_RESTART_IN_PLACE_H
#define KEEPER_FEATURES_HANDOVER_RESTART_IN_PLACE_H

#include <stdbool.h>
#include <sys/types.h>

#include "lib/moment.h"

struct database;

struct restart_in_place {
	bool is_under_way;
	/* Number of this restart, 1 to 255. It distinguishes late confirmations
	 * of an earlier restart. */
	unsigned number;
	/*
	 * The pid of a server that hangs, or 0 if it has died. If it hangs,
	 * Pacemaker stops the resource for the restart, and the node may be
	 * sick, since no other one is better.
	 */
	pid_t hung_pid;
	bool others_yield; /* all have confirmed, or the wait timed out */
	struct moment until;
	struct moment begun_at;
};

/* The primary's server has exited without a request. */
void restart_in_place_on_death(struct database *database, struct moment now);

/* The primary's monitor is about to fail for STOP_RESTARTS. */
void restart_in_place_on_hang(struct database *database, struct moment now);

/* Checks whether the restart has ended, and whether the other nodes have
 * confirmed. */
void restart_in_place_tick(struct database *database, struct moment now);

/* The number of a restart on another node; 0: none. */
unsigned restart_in_place_elsewhere(
    const struct database *database, struct moment now);

#endif

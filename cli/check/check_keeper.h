/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_keeper.h - shows the local keeper's findings in gaussha check, and
 * compares its status with Corosync's and Pacemaker's configuration.
 */
#ifndef CLI_CHECK_CHECK_KEEPER_H
#define CLI_CHECK_CHECK_KEEPER_H

#include <stdbool.h>

#include "cli/cluster/keeper_status.h"
#include "cli/cluster/pacemaker_state.h"
#include "lib/why.h"

struct check_facts;
struct findings;

struct check_keeper {
	bool answers;
	struct why why;
	int64_t self; /* this node's id */
	/* Valid until the next call of check_observe_keeper(). */
	const struct status_database *databases;
	/*
	 * The nodes in Pacemaker's standby mode; read only if a database is
	 * down.
	 */
	char in_standby[STANDBY_NODES_MAX];
	/* A restore has not finished; read only if a database is disabled. */
	bool is_restore_open;
	/*
	 * The longest stall of a node or the network that the keeper has seen,
	 * or 0, and when it happened.
	 */
	long stall_ms;
	char stall_time[24];
};

void check_observe_keeper(struct check_keeper *ret_keeper);

/*
 * Returns true if the keepers of all nodes (nnodes of them) are online, but
 * still have no majority.
 */
bool decide_check_keeper_lacks_vote(
    const struct check_keeper *keeper, unsigned nnodes);

/* Returns the keeper's status of the database with this name, or NULL. */
const struct status_database *decide_check_keeper_find(
    const struct check_keeper *keeper, const char *name);

void decide_check_keeper(
    const struct check_facts *facts, struct findings *findings);

/* Finds conditions under which standbys cannot prove, or prove late, that they
 * no longer receive from a lost primary. */
void decide_check_refusal(
    const struct check_facts *facts, struct findings *findings);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_detach.h - gaussha detach and attach, before and after a reboot.
 *
 * A node is detached while it is in Pacemaker's standby mode. gaussha detach
 * also stops the cluster there, so that the node does not fall silent.
 */
#ifndef CLI_ADMIN_COMMAND_DETACH_H
#define CLI_ADMIN_COMMAND_DETACH_H

#include "cli/cluster/cib.h"
#include "cli/cluster/keeper_status.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/driver.h"

struct detach {
	const struct arguments *arguments;
	const char *node;
	bool is_self;                     /* the command runs on that node */
	bool has_pacemaker, has_corosync; /* on the command's node */
	struct keeper_status status;
	struct cib cib;
	char detached[STANDBY_NODES_MAX];
};

enum detach_action {
	DETACH_SWITCH_OVER = 1, /* the target is an index into cib.databases */
	DETACH_STANDBY,
	DETACH_STOP_CLUSTER,
	DETACH_START_CLUSTER,
	DETACH_UNSTANDBY,
};

/* Returns true if the other nodes would keep their quorum without this one, and
 * every database that is not stopped would accept commits. */
bool decide_detach_may_go(
    const struct detach *job, const char *node, struct why *why);

/* The steps of the two commands.  The state is a struct detach. */
struct driver_step decide_detach(
    const void *state, const struct driver_attempt *attempt, struct why *why);
struct driver_step decide_attach(
    const void *state, const struct driver_attempt *attempt, struct why *why);

/* Prints the keeper's status, a JSON object, with the member "maintenance". */
void detach_print_status(const char *text, struct moment deadline);

#endif

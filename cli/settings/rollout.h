/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * rollout.h - applies a change of settings or rules on all nodes.
 *
 * Every running node first tests the change.  Then a single update of the CIB
 * queues it for all nodes, and each applies its queue.  So an interrupted
 * command has changed either no node or, seconds later, all of them.
 */
#ifndef CLI_SETTINGS_ROLLOUT_H
#define CLI_SETTINGS_ROLLOUT_H

#include "cli/driver.h"
#include "cli/settings/change.h"
#include "cli/settings/settings_nodes.h"

/* This structure is too large for the stack. */
struct rollout {
	const char *database; /* the name as typed; "" for the only database */
	struct change change;
	/* The nodes, with the results of testing the change. */
	struct settings_nodes nodes;
	struct why effect; /* a sentence on whether a restart is needed */
};

/*
 * The steps of a change. The primary applies the change first, because it could
 * otherwise overwrite a standby's new postgresql.conf with its old one.
 */
enum rollout_action {
	ROLLOUT_QUEUE = 1,
	ROLLOUT_APPLY_FIRST,
	ROLLOUT_APPLY_OTHERS,
};

/* gaussha set and hba, for driver_run(). The state is a struct rollout. */
extern const struct driver_command rollout_driver;

#endif

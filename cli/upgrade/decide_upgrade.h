/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_upgrade.h - chooses the next step of an upgrade of openGauss, from its
 * phase and from what the nodes run. So an interrupted command continues when
 * it is typed again. Pure.
 */
#ifndef CLI_UPGRADE_DECIDE_UPGRADE_H
#define CLI_UPGRADE_DECIDE_UPGRADE_H

#include <stdbool.h>

#include "cli/cluster/corosync_settings.h"
#include "gauss/programs/installation.h"
#include "gauss/upgrade.h"
#include "lib/why.h"

enum upgrade_goal { GOAL_APPLY, GOAL_COMMIT, GOAL_UNDO };

/* All numbers are those of releases, and 0 if they are unknown. */
struct upgrade_report {
	unsigned installed; /* the programs in GAUSSHOME */
	unsigned staged;    /* the unpacked archive */
	unsigned working;   /* the formats that the running server writes */
	char mode[8];       /* its setting upgrade_mode */
	char release[RELEASE_NAME_MAX], staged_release[RELEASE_NAME_MAX];
	bool had_new_formats; /* an earlier server used the new formats */
};

struct upgrade_node {
	const char *name;
	struct why silence; /* why it has sent no report, or "" */
	bool is_streaming;  /* its server receives WAL */
	struct upgrade_report report;
};

struct upgrade_facts {
	struct upgrade_state state;
	bool is_lite, has_regions, shares_programs, is_in_maintenance;
	bool has_scheduled_backups;
	const char *busy_node; /* runs another such command, or NULL */
	struct why unrest;     /* a restart or switchover in progress, or "" */
	struct why no_successor; /* why no standby could take over, or "" */
	const struct upgrade_node *primary; /* NULL if there is none */
	unsigned nnodes;                    /* without those that only vote */
	struct upgrade_node nodes[SETTINGS_NODES_MAX + 1];
};

struct upgrade_request {
	enum upgrade_goal goal;
	unsigned catalog; /* the option --from, or 0 */
	bool has_waited;  /* the wait of --timeout has passed */
	bool has_acted;   /* after an act, busy_node is ignored */
};

enum upgrade_action {
	ACTION_REFUSE,
	ACTION_WAIT,
	ACTION_BEGIN,       /* verify, ask, and enter the next state */
	ACTION_SET_MODE,    /* on the node */
	ACTION_RESTART,     /* the node */
	ACTION_RUN_SCRIPTS, /* on the node, and enter the next state */
	ACTION_ADVANCE,     /* enter the next state */
	ACTION_FINISH,      /* tidy up on all nodes, and remove the parameter */
	ACTION_DONE,
};

struct upgrade_step {
	enum upgrade_action action;
	const struct upgrade_node *node;
	struct upgrade_state next;
};

/* Sets *why for ACTION_REFUSE, ACTION_WAIT and ACTION_DONE. */
struct upgrade_step decide_upgrade(const struct upgrade_facts *facts,
    const struct upgrade_request *request, struct why *why);

/* Returns false and sets *why unless a node may unpack an archive now. */
bool decide_upgrade_may_unpack(struct upgrade_state state,
    const struct upgrade_report *report, struct why *why);

/* Returns false and sets *why unless the staged release suits the node. */
bool decide_upgrade_accepts(struct upgrade_state state,
    const struct upgrade_report *report, struct why *why);

/* Returns false and sets *why to a warning unless GaussHA knows what the step
 * between these two releases needs. */
bool decide_upgrade_is_known(struct upgrade_state step, struct why *why);

/* Returns the number of the node's programs. */
unsigned decide_upgrade_programs(const struct upgrade_report *report);

/* Returns what the restarts of all nodes mean for clients. */
const char *decide_upgrade_interruption(const struct upgrade_facts *facts);

#endif

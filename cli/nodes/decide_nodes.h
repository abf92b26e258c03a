/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_nodes.h - decides whether a node may be added or removed, and plans
 * the steps that are left.  Pure.  doc/developers/operations.md explains their
 * order.
 */
#ifndef CLI_NODES_DECIDE_NODES_H
#define CLI_NODES_DECIDE_NODES_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/cluster/cib.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/plan.h"
#include "lib/why.h"

/*
 * The facts describe the cluster, and the node that is to join or leave it.
 * nodes_observe.c fills them in.
 */

#define NODES_LIST_MAX 2048 /* names, separated by blanks */

enum nodes_device {
	NODES_DEVICE_NONE,
	NODES_DEVICE_GATEWAY,
	/*
	 * A quorum device of another model than GaussHA's; it is never changed.
	 */
	NODES_DEVICE_FOREIGN,
};

/*
 * Facts about one database. An openGauss release is a number such as 5000003
 * for 5.0.3. A release or size of 0 is unknown.
 */
struct nodes_database {
	struct cib_database resource;
	char primary[CIB_NAME_MAX]; /* "" if there is none */
	bool is_paused;
	/*
	 * A promotion is not finished: the keepers' record still lists the
	 * synchronous standbys of an earlier primary.
	 */
	bool is_promoting;
	/* Counts of the other nodes: ncopies have this database, nstandbys of
	 * them may be synchronous standbys, and nstreaming of those stream. */
	unsigned ncopies, nstandbys, nstreaming;
	unsigned clone_max; /* 0 if it is not set */
	long wal_senders;   /* max_wal_senders on this node */
	uint32_t release, size_mb;
	bool has_certificate; /* from gaussha tls */

	/* The following members describe the node that joins or leaves. */
	bool may_be_synchronous, runs, is_ready;
	/* The node may have commits that the primary lacks. */
	bool has_own_commits;
	struct why own_commits; /* the advice about those commits */
	bool has_programs, has_data;
	uint32_t its_release, free_mb;
};

/* The server of the node that joins. */
struct nodes_server {
	bool answers; /* its pcsd accepts connections */
	bool is_authorised;
	bool is_examined; /* its pcsd has reported which files exist */
	bool has_gaussha, has_cluster, has_key;
	struct why silence; /* why it is not examined, or "" */
	struct why fault;   /* a problem with its clock or its name, or "" */
};

struct nodes_facts {
	struct cluster_node node;
	bool is_listed;  /* the node is listed in the local corosync.conf */
	bool was_listed; /* Pacemaker or pcs still remembers the node */
	bool is_leaving; /* the local node has begun to remove that node */
	bool is_self, is_online, is_unclean;
	bool has_other_address; /* corosync.conf lacks the typed address */
	/* Another node or a resource that has the same address, or "". */
	struct why address_user;
	struct nodes_server server;

	unsigned nothers, nlinks;
	char others[NODES_LIST_MAX], offline[NODES_LIST_MAX];
	/* Nodes that Pacemaker has, but corosync.conf does not. */
	char stale[NODES_LIST_MAX];
	bool reaches_others; /* pcs is authorised on the other nodes */
	bool starts_at_boot, has_power_fencing;
	struct why upgrade; /* describes an unfinished upgrade, or "" */

	enum nodes_device device;
	/*
	 * The quorum device's votes in corosync.conf, and in the running
	 * Corosync.
	 */
	unsigned votes, cast_votes;
	/* The quorum device does not run on some other node. */
	bool lacks_device;
	/* The address for a new quorum device, or "". */
	char gateway[SETTINGS_VALUE_MAX];
	/* Why no quorum device can be set up, or "". */
	struct why device_obstacle;

	/*
	 * The change is part of gaussha replace, so the cluster will have its
	 * present number of nodes again.
	 */
	bool is_replacement;
	unsigned ndatabases;
	struct nodes_database databases[CIB_THINGS_MAX];
};

enum nodes_action {
	/*
	 * Runs the step's command. The other actions are printed as comments.
	 */
	NODES_RUN,
	NODES_SET_VOTES,
	/*
	 * Runs the step's crm_node command, and repeats it until Pacemaker has
	 * forgotten the node.
	 */
	NODES_FORGET,
	/*
	 * Runs the step's change of a resource parameter, and waits until
	 * Pacemaker has reloaded the agents.
	 */
	NODES_UPDATE,
	NODES_AWAIT_DEVICE,
	NODES_AWAIT_COPY,
	NODES_AWAIT_JOINED,
	NODES_AWAIT_LEFT,
};

struct nodes_plan {
	struct plan script;
	enum nodes_action actions[PLAN_STEPS_MAX]; /* one for each step */
	/* The quorum device's votes, for NODES_SET_VOTES. */
	unsigned votes;
	/*
	 * How many of the plan's first steps only prepare the change. After
	 * them the plan must be made again, because the primary may have moved
	 * to the leaving node meanwhile.
	 */
	unsigned npreparing;
	bool allows_lone_primary; /* the plan sets sync_least=0 */
};

/* These return false and set *why to the first obstacle and its remedy. */
bool decide_nodes_may_add(const struct nodes_facts *facts, struct why *why);
bool decide_nodes_may_remove(const struct nodes_facts *facts, struct why *why);

/*
 * The same checks for the two halves of gaussha replace, removal and addition,
 * before either has begun. The facts describe the lost node.
 */
bool decide_nodes_may_replace(const struct nodes_facts *facts, struct why *why);
bool decide_nodes_may_add_next(
    const struct nodes_facts *facts, struct why *why);

/* The plan is empty if the node has joined and nothing is left to do. */
void decide_nodes_plan_add(
    const struct nodes_facts *facts, struct nodes_plan *ret_plan);
void decide_nodes_plan_remove(
    const struct nodes_facts *facts, struct nodes_plan *ret_plan);

/*
 * Returns true if the new node will be a synchronous standby of this database.
 */
bool decide_nodes_plan_is_synchronous(
    const struct nodes_facts *facts, const struct nodes_database *database);

#endif

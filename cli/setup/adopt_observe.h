/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * adopt_observe.h - finds out what gaussha adopt needs to know, without
 * changing anything: a running database that no cluster manages yet, and the
 * cluster that is to manage it.
 */
#ifndef CLI_SETUP_ADOPT_OBSERVE_H
#define CLI_SETUP_ADOPT_OBSERVE_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

#include "cli/check/check_facts.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/peer_watchdog.h"
#include "cli/setup/plan_host.h"
#include "gauss/instance.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/replconninfo.h"
#include "lib/account.h"

struct why;

#define ADOPT_NODES_MAX    (PEERS_MAX + 1)
#define ADOPT_MANAGERS_MAX 8
#define ADOPT_SERVERS_MAX  8

/* An instance of the database; index 0 is the local one. */
struct adopt_node {
	char address[64]; /* the address in replconninfo */
	/* The node's name in the cluster; "" if it is not a member. */
	char name[64];
	bool is_online;  /* Pacemaker lists the node as online */
	bool has_keeper; /* gausshad runs there */
	bool streams;
	char application_name[64]; /* "" if it does not stream */
	/* pg_hba.conf trusts the database's owner from that node. */
	bool is_trusted;
	struct peer_watchdog watchdog; /* only of another node */
	/* From adopt_observe_sessions(); "" if its server has none. */
	struct why local_sessions;
};

/* Another tool that starts, stops or promotes the database. */
struct adopt_manager {
	const char *name;
	/* A command that disables the tool, but keeps the database running. */
	const char *remedy;
};

struct adopt_facts {
	struct instance instance;
	unsigned release;   /* 5000003 for openGauss 5.0.3; 0 if unknown */
	struct why silence; /* why the server does not answer, or "" */
	struct server_state state;
	struct server_settings settings;

	unsigned nnodes;
	struct adopt_node nodes[ADOPT_NODES_MAX];
	/* The other nodes have no data yet: each copies this database and
	 * becomes a standby without further commands. */
	bool is_alone;
	/* "is_alone" is set, and no application uses the database yet. */
	bool is_new;
	unsigned nmanagers;
	struct adopt_manager managers[ADOPT_MANAGERS_MAX];
	bool has_cluster; /* corosync.conf exists */
	/* Cluster nodes without an instance of this database. */
	unsigned nothers;
	char others[SETTINGS_NODES_MAX][64];
	struct check_cluster cluster;
	struct cluster_tolerance tolerance;
	struct declaration device;
	/* This host has a watchdog, or will have one once softdog is loaded. */
	bool has_watchdog;
	struct host_watchdog_verdict watchdog;
	bool wants_soft_lease; /* --soft-lease */
	enum known removes_ipc;
	/* Why a requested virtual address cannot be used, or "". */
	struct why vip_error;
	/* Why the running server could not be started again, or "". */
	struct why start_defect;
};

/* An openGauss server on this host, as found by its process. */
struct adopt_server {
	pid_t pid;
	/* The owner of datadir; its uid if it has no name. */
	char owner[ACCOUNT_NAME_MAX];
	char datadir[PATH_MAX];
	/*
	 * GAUSSHOME from the server's environment, otherwise from this
	 * process's; "" if neither has it.
	 */
	char gausshome[PATH_MAX];
};

/* Finds the servers that run in datadir, or all if it is "".  Returns their
 * number, at most ADOPT_SERVERS_MAX. */
unsigned adopt_server_find(
    const char *datadir, struct adopt_server *ret_servers);

/*
 * Chooses the server that runs in datadir, or the only one of the expected
 * owner (see host_usual_owner()) if datadir is "" (decide_server()). Otherwise
 * returns false; *why lists the servers found.
 */
bool adopt_server_choose(
    const char *datadir, struct adopt_server *ret_server, struct why *why);

/*
 * Chooses the server to adopt if no directory is named: the one that belongs to
 * this owner.  Those of other users are never chosen, because any local user
 * can run a process that looks like a database.  Returns NULL if the owner has
 * none or several.  *ret_stranger is set if only other users have one.  Pure.
 */
const struct adopt_server *decide_server(const struct adopt_server *servers,
    unsigned n, const char *owner, struct adopt_server *ret_stranger);

/* Fills in the watchdog and removes_ipc, and finds other tools that would work
 * against the cluster, among the running processes and in the owner's crontab.
 */
void adopt_observe_host(const char *owner, struct adopt_facts *facts);

/*
 * Returns true if a line of this crontab, other than a comment, starts the
 * database or a tool that manages it.
 */
bool adopt_managers_is_in_crontab(const char *text);

/* Returns false and sets *why if the database or the cluster cannot be
 * examined. */
bool adopt_observe(const struct adopt_server *server,
    struct adopt_facts *ret_facts, struct why *why);

/*
 * Sets vip_error if one of these addresses ("10.0.0.100/24 10.1.0.100/24")
 * belongs to a node or another machine, or to no local network. The facts about
 * the nodes and the cluster must be filled in already.
 */
void adopt_observe_vips(const char *vips, struct adopt_facts *facts);

/*
 * Returns true if the keepers' group lists this address in the output of
 * corosync-cpgtool.  Its member lines are "PID NODE (ADDRESS ...)".
 */
bool adopt_observe_has_keeper(const char *cpgtool, const char *address);

/* Fills in facts->tolerance.  The cluster and the watchdog must be known. */
void adopt_observe_tolerance(
    unsigned option_s, bool has_cluster, struct adopt_facts *facts);

/* Returns true if a timeout of the resources is too short for this tolerance.
 */
bool adopt_observe_short_timeouts(const struct cib *cib, unsigned tolerance_s);

/* Examines the other nodes' watchdogs, if the plan depends on them.  The
 * tolerance must be known. */
void adopt_observe_watchdogs(struct adopt_facts *facts);

/*
 * Sets local_sessions of each node that has a keeper: the sessions that come
 * from the nodes themselves, which local_access=owner would end. A server that
 * cannot be searched counts as having such sessions.
 */
void adopt_observe_sessions(struct adopt_facts *facts);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * adopt_facts.h - what gaussha adopt needs to know: a running database that no
 * cluster manages yet, and the cluster that is to manage it. adopt_observe.c
 * fills it in.
 */
#ifndef CLI_SETUP_ADOPT_FACTS_H
#define CLI_SETUP_ADOPT_FACTS_H

#include <stdbool.h>

#include "cli/check/check_facts.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/import_here.h"
#include "gauss/files/replconninfo.h"
#include "gauss/instance.h"
#include "gauss/sessions/session.h"

#define ADOPT_NODES_MAX    (PEERS_MAX + 1)
#define ADOPT_MANAGERS_MAX 8

/* An instance of the database; index 0 is the local one. */
struct adopt_node {
	char address[64]; /* the address in replconninfo */
	/* The node's name in the cluster; "" if it is not a member. */
	char name[64];
	bool is_online;  /* Pacemaker lists the node as online */
	bool has_keeper; /* gausshad runs there */
	bool streams;
	char application_name[64]; /* "" if it does not stream */
	bool is_trusted;           /* pg_hba.conf trusts the owner there */
};

/* Another tool that starts, stops or promotes the database. */
struct adopt_manager {
	const char *name;
	const char *remedy; /* disables the tool, not the database */
};

struct adopt_facts {
	struct instance instance;
	struct why silence; /* why the server does not answer, or "" */
	struct server_state state;
	bool has_wide_socket;   /* see server_settings.h */
	bool lacks_thread_pool; /* see server_settings.h */
	bool hides_standbys;    /* because of track_activities=off */

	unsigned nnodes;
	struct adopt_node nodes[ADOPT_NODES_MAX];
	/* The other nodes have no data yet: each copies this database and
	 * becomes a standby without further commands. */
	bool is_alone;
	bool is_new; /* is_alone, and no application uses the database yet */
	unsigned nmanagers;
	struct adopt_manager managers[ADOPT_MANAGERS_MAX];
	bool has_cluster; /* corosync.conf exists */
	/* Cluster nodes without an instance of this database. */
	unsigned nothers;
	char others[SETTINGS_NODES_MAX][64];
	struct check_cluster cluster;
	struct cluster_tolerance tolerance;
	struct check_keeper keeper;
	bool has_watchdog; /* here, at least once softdog is loaded */
	struct host_watchdog_verdict watchdog;
	enum known removes_ipc;
	/* Why a requested virtual address cannot be used, or "". */
	struct why vip_objection;
	/* Why the running server could not be started again, or "". */
	struct why flaw;
};

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * nodes_facts.h - the cluster, and the node that is to join or leave it.
 * nodes_observe.c fills it in.
 */
#ifndef CLI_NODES_NODES_FACTS_H
#define CLI_NODES_NODES_FACTS_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/cib.h"
#include "cli/setup/cluster_steps.h"
#include "lib/why.h"

#define NODES_LIST_MAX 2048 /* names, separated by blanks */

enum nodes_device {
	NODES_DEVICE_NONE,
	NODES_DEVICE_GATEWAY,
	NODES_DEVICE_FOREIGN, /* the administrator's, which is never changed */
};

/* Releases are numbers as in trial_start.h.  0 means unknown, also for sizes.
 */
struct nodes_database {
	struct cib_database resource;
	char primary[CIB_NAME_MAX]; /* "" if there is none */
	bool is_paused;
	/* The record still has a rule of an earlier primary. */
	bool is_promoting;
	/* Of the other nodes: those with this database, the standbys that may
	 * be synchronous, and those of them that stream. */
	unsigned ncopies, nstandbys, nstreaming;
	unsigned clone_max; /* 0 if it is not set */
	long wal_senders;   /* max_wal_senders here */
	uint32_t release, size_mb;

	/* About the node that joins or leaves. */
	bool may_be_synchronous, runs, is_ready;
	struct why own_commits; /* it may have some that the primary lacks */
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
	struct why fault;   /* of its clock or its name, or "" */
};

struct nodes_facts {
	struct cluster_node node;
	bool is_listed;  /* in this node's corosync.conf */
	bool was_listed; /* Pacemaker or pcs remembers it */
	bool is_leaving; /* its removal has begun here */
	bool is_self, is_online, is_unclean;
	bool has_other_address; /* in corosync.conf than the typed one */
	struct why
	    address_user; /* a node or resource with its address, or "" */
	struct nodes_server server;

	unsigned nothers, nlinks;
	char others[NODES_LIST_MAX], offline[NODES_LIST_MAX];
	/* Nodes that Pacemaker has, but corosync.conf does not. */
	char stale[NODES_LIST_MAX];
	bool reaches_others; /* pcs does */
	bool starts_at_boot, has_power_fencing;
	struct why upgrade; /* describes an open upgrade, or "" */

	enum nodes_device device;
	unsigned votes, cast_votes; /* in the file, and in force */
	bool lacks_device;          /* it does not run on some other node */
	char gateway[SETTINGS_VALUE_MAX]; /* for a new device, or "" */
	struct why device_obstacle; /* why there can be no new one, or "" */

	bool is_replacement; /* the cluster returns to its former size */
	unsigned ndatabases;
	struct nodes_database databases[CIB_THINGS_MAX];
};

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_keeper.h - gaussha check's facts and rules from the local keeper's
 * status: about itself, the other keepers and their databases.
 */
#ifndef CLI_CHECK_CHECK_KEEPER_H
#define CLI_CHECK_CHECK_KEEPER_H

#include <stdbool.h>

#include "lib/why.h"

struct check_facts;
struct findings;

#define DECIDE_CHECK_OFFLINE "%s is offline, or its keeper does not respond"

struct check_keeper {
	bool answers;
	struct why why;
	/* The quorum option with which two parts of the cluster could be
	 * quorate at the same time, or "" if they could not. */
	char not_exclusive[256];
	/* A database whose history the keeper cannot export to the
	 * metadatabase: its name, the number of events that wait for the
	 * export, and the error. */
	char unexported[64]; /* "" if there is none */
	long backlog;
	char trouble[256];
	/* The newest release in the cluster, and the nodes with an older
	 * one. */
	char newest[16], behind[256];
	/* An application_name used by two nodes, or "", and these nodes. */
	char shared_name[64], sharing[2][64];
	char nodes[1024]; /* known node names, separated by blanks */
	bool lacks_majority;
	unsigned nonline;
	long online[32];     /* ids of the nodes whose keepers report */
	struct why forecast; /* why a failover would not succeed, or "" */
	bool has_primary;    /* the database in forecast has a primary */
	char paused[256];    /* nodes with paused replay, separated by commas */
	char down[256];      /* nodes whose database should run and does not */
	/* Databases that need a restart to apply a setting that
	 * restricts access. */
	char unrestarted[256];
	/* A database on the local node that Pacemaker does not monitor, or "",
	 * and the name of the node. */
	char unmonitored[64], unmonitored_on[64];
	struct why unmonitored_why;
	/* What the nodes that report it have in force of local_access. */
	unsigned nfilters;
	struct check_filter {
		char database[64], node[64], rules[8], trouble[256];
	} filters[128];
	/* Warnings about kept WAL and logical slots. */
	unsigned nwarnings;
	struct check_warning {
		char database[64];
		struct why what, remedy;
		bool is_fault;
	} warnings[32];
	/* The database with the longest replay at a failover, and its time. */
	char slow_replay[64];
	long replay_ms;
	/* The longest stall that the keeper has seen, or 0, and its time. */
	long stall_ms;
	char stall_time[24];
	struct why removal;      /* set if the cluster has removed this node */
	struct why lost_packets; /* set if a link loses long packets */
};

void check_observe_keeper(struct check_keeper *ret_keeper);

void decide_check_keeper(
    const struct check_facts *facts, struct findings *findings);

/* Finds conditions under which standbys cannot prove, or prove late, that they
 * no longer receive from a lost primary. */
void decide_check_refusal(
    const struct check_facts *facts, struct findings *findings);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_restore_plan.h - foresees a restore: on which node it runs, what
 * becomes of each node's data, and how long the clients wait.  Pure.
 */
#ifndef CLI_RESTORE_DECIDE_RESTORE_PLAN_H
#define CLI_RESTORE_DECIDE_RESTORE_PLAN_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/remote/remote.h"

struct why;

/* A node's reply.  Sizes are without the WAL. */
struct restore_survey {
	bool has_data;   /* a database that is not half built */
	bool has_latest; /* no primary has commits that it does not receive */
	bool can_rename; /* its data directory */
	int64_t data_mb, wal_mb;
	int64_t free_mb; /* on all disks of its data */
	/* The data is on several disks, and that of the data directory, or
	 * another one, has no room for its share a second time. */
	bool is_own_disk_short, is_other_disk_short;
	/* In the parent directory; 0 if the owner may not write there. */
	int64_t beside_mb;
	bool is_parent_apart; /* on another disk */

	/* About the cluster's last restore. */
	bool is_superseded; /* its data is from before */
	bool has_copy;      /* it has kept its former data */

	/* About the restore that is planned. */
	bool has_directory, has_begun;
	bool is_in_place, is_copied_in; /* see struct restore_facts */
	bool has_replaced;              /* its data is the result */
	bool is_origin;                 /* and was restored here, not copied */
	int64_t restored_mb;            /* in that directory; 0: unknown */
};

/* What becomes of a node's former data. */
enum restore_fate {
	FATE_UNKNOWN,  /* the node has not replied, and keeps its data */
	FATE_RESTORED, /* it is replaced already */
	FATE_EMPTY,
	FATE_RENAMED,
	FATE_COPIED, /* into the parent directory */
	FATE_DELETED,
	FATE_TOO_SMALL, /* it stays, because the restored data cannot fit */
};

struct restore_member {
	char name[REMOTE_NAME_MAX];
	bool has_replied;
	struct restore_survey survey;
	enum restore_fate fate;
	bool is_ordered; /* this command has requested its rebuild */
};

#define RESTORE_MEMBERS_MAX (SETTINGS_NODES_MAX + 1)
/* Assumed for a stop and a start of all nodes, and without a measured speed. */
#define RESTORE_RESTART_S 30
#define RESTORE_MB_PER_S  100

struct restore_plan {
	unsigned n;
	struct restore_member
	    members[RESTORE_MEMBERS_MAX]; /* this node first */
	unsigned host; /* recovers the data, and becomes the primary */
	/* The host's data directory is emptied, not renamed. */
	bool is_inside;
	bool is_recovered;
	unsigned sync_least;
	struct restore_amounts {
		int64_t backup_mb, replay_mb; /* 0: unknown */
		int64_t mb_per_s;             /* 0: not measured */
	} amounts;

	/* decide_restore_plan() sets the rest, and the fates. */
	int64_t needed_mb, mb_per_s;
	int64_t down_s;   /* without a database */
	int64_t writes_s; /* without writes; -1: until a further node returns */
	int roomy; /* a node that need not give up its data first, or -1 */
};

/* Returns the member that has begun this restore, or else 0.  is_interrupted:
 * the cluster has the mark of an unfinished restore. */
unsigned decide_restore_host(
    const struct restore_plan *plan, bool has_time, bool is_interrupted);

/* Returns false and sets *ret_why if the restore could not end with a database
 * that accepts writes, or would delete the only former data. */
bool decide_restore_plan(struct restore_plan *plan, struct why *ret_why);

/* Returns the free space with which a standby surely keeps its data. */
int64_t decide_restore_keeping_mb(const struct restore_plan *plan);

/* Returns true if the database is stopped before the backup is recovered. */
bool decide_restore_stops_first(const struct restore_plan *plan);

bool decide_restore_deletes_data(const struct restore_plan *plan);

/* Returns true if the answer to the question covers an order to rebuild a node
 * that cannot rename its data. */
bool decide_restore_may_order(enum restore_fate fate);

#endif

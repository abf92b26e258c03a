/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_restore_plan.h - plans a restore: on which node it runs, what becomes
 * of each node's data, and how long the clients wait. Pure.
 */
#ifndef BACKUP_RESTORE_DECIDE_RESTORE_PLAN_H
#define BACKUP_RESTORE_DECIDE_RESTORE_PLAN_H

#include <stdbool.h>
#include <stdint.h>

#include "backup/backup_commands.h"
#include "cli/remote/remote.h"

/* What becomes of a node's former data. */
enum restore_fate {
	FATE_UNKNOWN,  /* the node has not replied, and keeps its data */
	FATE_RESTORED, /* the data has been replaced already */
	FATE_EMPTY,
	FATE_RENAMED,
	FATE_COPIED, /* the data is copied into the parent directory */
	FATE_DELETED,
	/*
	 * The data stays, because the restored data would not fit even without
	 * it.
	 */
	FATE_TOO_SMALL,
};

struct restore_member {
	char name[REMOTE_NAME_MAX];
	bool has_replied;
	struct restore_survey survey;
	enum restore_fate fate;
	bool is_ordered; /* this command has requested the node's rebuild */
};

#define RESTORE_MEMBERS_MAX (SETTINGS_NODES_MAX + 1)
/*
 * For the estimate of the downtime: the seconds that a stop and a start of all
 * nodes take, and the speed of copying if none was measured.
 */
#define RESTORE_RESTART_S 30
#define RESTORE_MB_PER_S  100

struct restore_plan {
	unsigned n;
	struct restore_member
	    members[RESTORE_MEMBERS_MAX]; /* this node first */
	/*
	 * The index of the member that recovers the backup and becomes the
	 * primary.
	 */
	unsigned host;
	/* The host's data directory is emptied, not renamed. */
	bool is_inside;
	bool is_recovered;
	unsigned sync_least;
	/*
	 * The WAL position that a proven backup and the archive reach without a
	 * gap; 0 if there is none, or if it is unknown.
	 */
	int64_t proven_end;
	struct restore_amounts {
		int64_t backup_mb, replay_mb; /* 0: unknown */
		int64_t mb_per_s;             /* 0: not measured */
	} amounts;

	/*
	 * decide_restore_plan() sets the following fields, and each member's
	 * "fate".
	 */
	int64_t needed_mb, mb_per_s;
	int64_t down_s; /* how long clients have no database */
	/* How long clients cannot write; -1: until another node returns. */
	int64_t writes_s;
	/*
	 * The index of a node that has room to recover the backup while the
	 * database still serves, if the host has not; otherwise -1.
	 */
	int roomy;
	bool needs_proven; /* the verdict depends on proven_end */
};

/*
 * Returns the index of the member that has begun this restore, or else 0 (this
 * node). is_interrupted is true if a gaussha restore is recorded as unfinished.
 */
unsigned decide_restore_host(
    const struct restore_plan *plan, bool is_interrupted);

/*
 * Like decide_restore_host(), for a directory that the user has named without a
 * time. Each node may have other data under that name. begun_on is the node of
 * an unfinished restore of this directory, or "". Returns false and sets
 * *ret_why if it is uncertain which node's directory the user means.
 */
bool decide_restore_named_host(const struct restore_plan *plan,
    const char *begun_on, unsigned *ret_host, struct why *ret_why);

/*
 * Fills in the plan. Returns false and sets *ret_why if the restore could not
 * end with a database that accepts writes, or would delete the last good copy
 * of the former data.
 */
bool decide_restore_plan(struct restore_plan *plan, struct why *ret_why);

/*
 * Adds to a survey after the stop what only the running cluster knew: which
 * nodes streamed, and which were damaged.
 */
void decide_restore_recall(
    struct restore_plan *now, const struct restore_plan *before);

/* Returns the free space with which a standby surely keeps its data. */
int64_t decide_restore_keeping_mb(const struct restore_plan *plan);

/* Returns true if the database is stopped before the backup is recovered. */
bool decide_restore_stops_first(const struct restore_plan *plan);

bool decide_restore_deletes_data(const struct restore_plan *plan);

/*
 * Returns true if, by confirming a plan that gives a node this fate, the user
 * has allowed that node's rebuild even though it cannot rename its data.
 */
bool decide_restore_may_order(enum restore_fate fate);

struct restore_room {
	int64_t free_mb, needed_mb;
};

/*
 * Finds the space that member i has, and the further space that it needs. For a
 * member that deletes its former data, that is the space to keep the data.
 * Returns false if the member has not replied, or has nothing left to store.
 */
bool decide_restore_member_room(
    const struct restore_plan *plan, unsigned i, struct restore_room *ret_room);

#endif

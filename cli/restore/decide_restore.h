/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_restore.h - the decisions of gaussha restore: whether it may begin,
 * what the restored directory needs, whether its recovery has reached the
 * target, and whether a promotion is forced. Pure.
 */
#ifndef CLI_RESTORE_DECIDE_RESTORE_H
#define CLI_RESTORE_DECIDE_RESTORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include "gauss/programs/shutdown.h"

struct why;

struct restore_facts {
	bool follows_region;
	const char *name;      /* of the resource */
	const char *directory; /* the restored one */
	const char *datadir;
	bool has_majority, is_paused, is_mixed, is_lite;
	bool is_cascade; /* this node follows a standby */
	bool exists;
	bool is_in_place; /* the directory is datadir */
	bool is_kept_copy;
	/* It has a backup_label, or this command has begun to recover it. */
	bool is_backup;
	bool is_beside;   /* it has the same parent */
	bool is_of_other; /* it is the datadir of another resource */
	/* Why it cannot replace datadir by renaming, or "". */
	const char *obstacle;
	/* The cluster manages a database on this node, or on any node. */
	bool is_started_here, is_started;
	/* datadir has the mark of the cluster's last restore, and that was from
	 * this directory on this node. */
	bool is_marked;
};

enum restore_verdict {
	RESTORE_REFUSED, /* *ret_why is set */
	RESTORE_BEGINS,
	RESTORE_CONTINUES, /* the directory has replaced the data already */
};

enum restore_verdict decide_restore(
    const struct restore_facts *facts, struct why *ret_why);

/* Returns true if the recovery needs a confirmation of its own, because it
 * would change data that may exist nowhere else. */
bool decide_restore_asks_first(const struct restore_facts *facts, bool is_yes);

struct recovery_facts {
	const char *directory;
	bool is_running;
	bool has_log; /* gaussha restore has started a server in it */
	bool has_conf, has_done; /* recovery.conf, recovery.done */
	bool has_label;          /* backup_label */
	enum control_state state;
};

enum recovery_step {
	RECOVERY_REFUSED, /* *ret_why is set */
	RECOVERY_START,
	RECOVERY_AWAIT,
	RECOVERY_DONE,
};

enum recovery_step decide_restore_recovery(
    const struct recovery_facts *facts, struct why *ret_why);

struct reach_facts {
	bool has_conf, has_target;
	bool has_stopped; /* at a target */
	/* The times of the commit at which it stopped, and of the first restore
	 * after the target; 0: none. */
	time_t stop_s, next_restore_s;
	/* Without a target: the archive's directory has no WAL, or so many
	 * files beyond the end of the recovery. */
	bool is_archive_empty;
	size_t nbeyond;
};

/* Returns false and sets *ret_why if the recovery has not come as far as
 * recovery.conf asks. */
bool decide_restore_reached(
    const struct reach_facts *facts, struct why *ret_why);

/* Returns true if the restored node may be promoted by force: no other node was
 * granted a term since the restore, and so none has commits that it lacks. */
bool decide_restore_may_force(
    uint64_t term_before, uint64_t term_now, bool is_last_primary);

/* Returns the time for a new restore: later than both earlier ones, even if the
 * clock was set back. */
unsigned decide_restore_time(
    unsigned now_s, unsigned parameter_s, unsigned mark_s);

#endif

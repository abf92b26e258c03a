/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_restore.h - the decisions of gaussha restore: whether it may begin,
 * what the restored directory needs, whether its recovery has reached the
 * target, whether a promotion is forced, and the next step. decide_span.h
 * chooses the backup. Pure.
 */
#ifndef CLI_RESTORE_DECIDE_RESTORE_H
#define CLI_RESTORE_DECIDE_RESTORE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <time.h>

#include "cli/driver.h"
#include "gauss/programs/shutdown.h"
#include "gauss/wal/wal_displaced.h"

struct restore_facts {
	bool follows_region;
	const char *name;      /* of the resource */
	const char *directory; /* the restored one */
	const char *datadir;
	bool has_majority, is_paused, is_mixed, is_lite;
	bool is_cascade; /* this node follows a standby */
	bool has_scheduled_backups;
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
	bool is_disabled; /* the resource */
	/* There is no primary, or this node is the primary or streams. */
	bool has_latest;
	/* The directory is inside datadir, and datadir's own data has been
	 * given up for it: restore_datadir.h. */
	bool is_inside, is_given_up;
	/* The directory was named, and datadir cannot be renamed: it is given
	 * up after the recovery, and gets a copy of the directory's files. */
	bool is_copied_in;
	/* datadir has the mark of the cluster's last restore.  If the directory
	 * was named, that restore was from this directory on this node. */
	bool is_marked;

	bool has_time; /* --to: the command unpacks the backup */
	bool is_own; /* the command has chosen the directory, and may delete it
		      */
	bool is_empty; /* or missing */
	/* The directory, and datadir, were unpacked for that time. */
	bool is_unpacked, is_datadir_unpacked;
};

enum restore_verdict {
	RESTORE_REFUSED, /* *ret_why is set */
	RESTORE_BEGINS,
	RESTORE_CONTINUES, /* the directory has replaced the data already */
};

enum restore_verdict decide_restore(
    const struct restore_facts *facts, struct why *ret_why);

bool decide_restore_has_replaced(const struct restore_facts *facts);

/* Returns true if the recovery needs a confirmation of its own, because it
 * would change data that may exist nowhere else. */
bool decide_restore_asks_first(const struct restore_facts *facts, bool is_yes);

struct restore_disk {
	uint64_t total_mb, free_mb;
};

/* Returns the free space that unpacking so much data needs. */
uint64_t decide_restore_room(const struct restore_disk *disk, uint64_t data_mb);

struct recovery_facts {
	const char *directory;
	bool is_running;
	bool has_log;     /* gaussha restore has started a server in it */
	bool has_sockets; /* their directory: that recovery is unfinished */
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
	/* A file that a replayed one has displaced without a failover or
	 * restore, or "". */
	char displaced[WAL_DISPLACED_NAME_MAX];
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

enum restore_rebuilds {
	REBUILDS_AWAITED,
	REBUILDS_RUN,
	REBUILDS_DUE,  /* a node waits for an order that the answer covers */
	REBUILDS_HELD, /* the remaining nodes wait for an administrator */
	REBUILDS_DONE,
};

/* How far the restore has come. A text that does not apply is "". */
struct restore_progress {
	/* Until the cluster is stopped. */
	struct why no_backup; /* why none can be unpacked */
	struct why no_plan;   /* why decide_restore_plan() refuses */
	/* Another node has begun this restore, and does its steps. */
	bool is_elsewhere, has_replaced_there;
	/* This command does the steps for another node, which asks the
	 * questions, and may have been answered. */
	bool is_part, is_confirmed;
	enum recovery_step recovery;
	struct why refusal; /* of RECOVERY_REFUSED */
	bool has_failed;    /* the last recovery has ended with an error */
	struct why missed;  /* why the target was not reached */
	/* The prefix of an error while the former data is still valid. */
	struct why way_back;

	/* After the promotion. */
	enum restore_rebuilds rebuilds;
	struct why awaited;
	int percent;
	unsigned due; /* the member of the plan, for REBUILDS_DUE */
};

/*
 * This order makes every interruption safe. Until RESTORE_SUPERSEDE, the other
 * nodes' data is valid, and the cluster can be started with it. From then on,
 * only the restored data is started.
 */
enum restore_action {
	RESTORE_NOTHING,
	RESTORE_DISCARD, /* the directory of an earlier attempt */
	/* These three only inside the data directory. */
	RESTORE_ARCHIVE,
	RESTORE_HALT, /* asks, and stops the database */
	RESTORE_GIVE_UP,
	RESTORE_UNPACK,
	RESTORE_RECOVER,
	RESTORE_ACCEPT, /* asks, and closes the directory if it was opened */
	RESTORE_STOP,
	RESTORE_MARK,
	RESTORE_KEEP,      /* renames or empties the data directory */
	RESTORE_SUPERSEDE, /* sets the parameter "restored" */
	RESTORE_MOVE,      /* renames the restored directory */
	RESTORE_START,
	RESTORE_PROMOTE,
	RESTORE_ORDER, /* the rebuild of a node */
	RESTORE_REPORT,
};

struct driver_step decide_restore_step(const struct restore_facts *facts,
    const struct restore_progress *progress,
    const struct driver_attempt *attempt, struct why *ret_why);

#endif

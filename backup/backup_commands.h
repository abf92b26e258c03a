/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_commands.h - the arguments and replies of the parts that a backup or
 * restore runs on other nodes. packaging/json_tables derives their tables.
 */
#ifndef BACKUP_BACKUP_COMMANDS_H
#define BACKUP_BACKUP_COMMANDS_H

#include <stdbool.h>
#include <stdint.h>

extern const struct json_table restore_survey_table, restore_outcome_table,
    last_wal_request_table, last_wal_reply_table;

/*
 * What one node reports about its data and its free space before a restore.
 * Only wal_mb includes the WAL.
 */
struct restore_survey {
	/* The data directory has a database that is not half built. */
	bool has_data;
	/*
	 * The node is assumed to have the latest commits: it streams WAL, or
	 * it is or was last the primary or a synchronous standby.
	 */
	bool has_latest;
	/* The node's server would not start, or its WAL cannot be read. */
	bool is_damaged;
	/*
	 * WAL positions. If the node's server is stopped, its commits end at or
	 * before commits_end, and its WAL at wal_end. Otherwise commits_end is
	 * its last checkpoint, and wal_end is 0.
	 */
	int64_t commits_end, wal_end;
	bool can_rename; /* the data directory can be renamed */
	int64_t data_mb, wal_mb;
	int64_t free_mb; /* on all disks of its data */
	/*
	 * For data on several disks: the disk of the data directory (own), or
	 * another disk (other), has no room for a second copy of its share of
	 * the data.
	 */
	bool is_own_disk_short, is_other_disk_short;
	/*
	 * The free space in the data directory's parent; 0 if the database's
	 * owner may not write there.
	 */
	int64_t beside_mb;
	/* The parent is on another disk than the data directory. */
	bool is_parent_apart;

	/* About the cluster's last restore. */
	bool is_superseded; /* the node's data is older than that restore */
	bool has_copy;      /* the node has kept its former data */

	/* About the restore that is planned. */
	bool has_directory, has_begun;
	bool is_in_place, is_copied_in; /* see struct restore_facts */
	/* The node's data directory already has the result of this restore. */
	bool has_replaced;
	/* That data was restored on this node, not copied from another node. */
	bool is_origin;
	/* The size of the directory that is to be restored; 0: unknown. */
	int64_t restored_mb;
};

/*
 * The result of a recovery on another node, which the user sees before
 * confirming. A text that does not apply is "".
 */
struct restore_outcome {
	const char *last_commit;
	const char *missed; /* why the target was not reached */
	int64_t mb_per_s;
	const char *damage; /* why the data has failed its check */
};

struct last_wal_request {
	const char *database;
	int64_t after_s; /* since 1970 */
	int64_t wait_s;
	const char *mark;  /* the name of a restore point, or "" */
	bool only_commits; /* for wait_s; GaussHA 0.8.0 ignores it */
};

struct last_wal_reply {
	bool is_marked; /* the restore point exists; GaussHA 0.8.0 tests it */
};

#endif

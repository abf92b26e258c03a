/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * remote_commands.h - the arguments and replies of the parts that the commands
 * of administration run on other nodes. packaging/json_tables derives
 * NAME_table from each struct NAME.
 */
#ifndef CLI_REMOTE_REMOTE_COMMANDS_H
#define CLI_REMOTE_REMOTE_COMMANDS_H

#include "cli/remote/envelope.h"

/* Tells who has the node's lock of cluster_lock.h. */
extern const struct envelope_command cluster_lock_command;
extern const struct json_table lock_holder_table;

struct lock_holder {
	int64_t state;
	/* The holder's process id, start time and command; zero or empty if
	 * unknown. */
	int64_t pid, since_s;
	const char *command;
};

/* Succeeds if the process of a command that is marked as unfinished still runs.
 */
extern const struct envelope_command unfinished_command;
extern const struct json_table unfinished_process_table;

struct unfinished_process {
	int64_t pid;
};

/* Returns an enum records_age of cli/setup/former_records.h. */
extern const struct envelope_command records_age_command;
extern const struct json_table records_reply_table;

struct records_reply {
	int64_t age;
};

/* Tests or writes the declaration of a single gateway. */
extern const struct envelope_command declare_node_command;
extern const struct json_table declare_request_table, declare_reply_table;

struct declare_request {
	const char *gateway; /* the declared address; "" to withdraw */
	bool writes;         /* if false, the change is only tested */
};

/* The node's state before the request. */
struct declare_reply {
	/* Both corosync.conf and the running Corosync are as requested. */
	bool is_done;
};

/* Shows, tests or writes the timers of a tolerance for stalls. */
extern const struct envelope_command tolerate_node_command;
extern const struct json_table tolerate_request_table, tolerate_state_table;

struct tolerate_request {
	const char *verb; /* "show", "try" or "write" */
	int64_t seconds;
};

/* The tolerance in corosync.conf, in the running Corosync and in the keeper,
 * before any change.  A value is 0 unless all timers there match one
 * tolerance. */
struct tolerate_state {
	int64_t file_s, corosync_s, keeper_s;
};

/* Lists the clients of the node's server that run on the cluster's nodes. */
extern const struct envelope_command local_sessions_command;
extern const struct json_table sessions_request_table, sessions_reply_table;

struct sessions_request {
	const char *datadir, *gausshome;
};

struct sessions_reply {
	const char *clients; /* "USER@ADDRESS, ..." */
};

/* Judges the node's watchdogs.  Since 0.9.0. */
extern const struct envelope_command peer_watchdog_command;
extern const struct json_table watchdog_reply_table;

struct watchdog_reply {
	bool exists;
	const char *reason, *remedy;
};

/* Lists the node's kept copies. */
extern const struct envelope_command copy_list_command;
extern const struct json_table listed_copy_table, copy_reply_table;

struct listed_copy {
	const struct listed_copy *next;
	const char *path;
	int64_t kb; /* the copy's size; 0 if unknown */
	bool is_unpacked, has_server;
};

struct copy_reply {
	const struct listed_copy *copies;
};

/* Searches the node's server for unlogged tables with rows. */
extern const struct envelope_command unlogged_tables_command;
extern const struct json_table unlogged_request_table, unlogged_reply_table;

struct unlogged_request {
	const char *database;
};

/* This is sent even if the search has failed in some database. */
struct unlogged_reply {
	const char *tables;
};

/* Starts the guard process, which resumes the poolers if the command dies. */
extern const struct envelope_command pooler_guard_command;
extern const struct json_table pooler_request_table;

struct pooler_name {
	const struct pooler_name *next;
	const char *conninfo;
};

struct pooler_request {
	const char *group; /* the Corosync process group of this pause */
	const char *database;
	const struct pooler_name *poolers;
};

/* These report a node's openGauss, and run a task of an upgrade on it. A node
 * runs one task at a time, and the reply to a task has no data. */
extern const struct envelope_command upgrade_report_command,
    upgrade_task_command;
extern const struct json_table upgrade_order_table, upgrade_reply_table;

struct upgrade_order {
	const char *database;
	/* Only for a task. "state" has the format of gauss/upgrade.h. */
	const char *task, *state;
};

/* The members of struct upgrade_report, and two more. */
struct upgrade_reply {
	bool has_run; /* the database has run on that node */
	bool busy;    /* a command there has the cluster's lock */
	int64_t installed, staged, working;
	bool had_new_formats;
	const char *mode, *release, *staged_release;
};

/* Runs gaussha check. It prints the line of --json before its empty reply. */
extern const struct envelope_command check_command;
extern const struct json_table check_report_table;

struct sent_finding {
	const struct sent_finding *next;
	const char *id, *severity, *subject, *node, *sentence, *remedy;
};

struct check_report {
	const struct sent_finding *findings;
};

#endif

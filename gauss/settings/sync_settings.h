/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sync_settings.h - the settings that decide whether a commit waits for
 * standbys.
 *
 * synchronous_standby_names alone guarantees nothing: with other settings the
 * server may acknowledge a commit that no standby has. keep_sync_window and
 * catchup2normal_wait_time are not checked here, because they matter only if
 * most_available_sync is on.
 */
#ifndef GAUSS_SETTINGS_SYNC_SETTINGS_H
#define GAUSS_SETTINGS_SYNC_SETTINGS_H

#include <stdbool.h>
#include <stddef.h>

#include "lib/moment.h"

struct instance;
struct session;
struct why;

#define SYNC_SETTINGS_NAMES_MAX 1025 /* ALTER SYSTEM accepts 1024 bytes */

/* A value of synchronous_standby_names that lists no existing standby, so that
 * no commit is acknowledged. */
#define SYNC_SETTINGS_NAMES_CLOSED "ANY 1 (gaussha_none)"

#define SYNC_SETTINGS_COLUMNS 5

/* Bypasses: settings that let the server acknowledge a commit without a
 * standby. Each is one bit of sync_settings.bypasses. */
enum sync_settings_bypass {
	SYNC_SETTINGS_MOST_AVAILABLE = 1 << 0, /* most_available_sync is on */
	SYNC_SETTINGS_COMMIT_LEVEL = 1
				     << 1, /* synchronous_commit is below on */
	SYNC_SETTINGS_NO_STREAM = 1 << 2, /* enable_stream_replication is off */
	SYNC_SETTINGS_NO_SENDERS = 1 << 3, /* max_wal_senders is 0 */
	/* The server runs in the role Normal. The caller sets this bit, because
	 * it knows the role. */
	SYNC_SETTINGS_NORMAL_MODE = 1 << 4,
};

struct sync_settings {
	/* value of synchronous_standby_names */
	char names[SYNC_SETTINGS_NAMES_MAX];
	/* Not 0 if synchronous_commit is remote_apply. */
	unsigned char awaits_replay;
	/*
	 * The settings that let a commit skip the standbys, as bits of enum
	 * sync_settings_bypass; 0 if there are none.
	 */
	unsigned bypasses;
};

/*
 * Reads the running server's synchronous_standby_names, and finds the settings
 * that let a commit skip the standbys. Does not detect
 * SYNC_SETTINGS_NORMAL_MODE.
 */
bool sync_settings_observe(const struct instance *instance,
    struct session *session, struct moment deadline,
    struct sync_settings *ret_guard, struct why *why);

/*
 * Corrects in postgresql.conf the settings that let commits skip the standbys,
 * given as bits of enum sync_settings_bypass, and makes the server reload the
 * file. This affects statements that begin afterwards. ALTER SYSTEM cannot be
 * used, because it rejects settings that a session may change. Returns false on
 * failure, and if a correction needs a restart.
 */
bool sync_settings_close(const struct instance *instance,
    struct session *session, struct moment deadline, unsigned bypasses,
    struct why *why);

/* Returns true if synchronous_commit in postgresql.conf makes commits wait
 * until a standby has them on disk. */
bool sync_settings_is_file_level_enough(const struct instance *instance);

/*
 * Describes bits of enum sync_settings_bypass for users, as in
 * "most_available_sync is on and ...". Returns "" if no bit is set.
 */
const char *sync_settings_text(unsigned bypasses, char *buf, size_t size);

/* Parses the row of sync_settings_observe()'s query; returns false if a column
 * is null. */
bool sync_settings_read(const char *const columns[SYNC_SETTINGS_COLUMNS],
    struct sync_settings *ret_guard);

/*
 * synchronous_standby_names is parsed into a rule: k of a set of standbys must
 * acknowledge a commit.
 *
 * FIRST k, ANY k and a plain list give the same guarantee for a later failover:
 * at least k of the listed standbys have the commit (for a plain list, one).
 */

#define SYNC_GROUPS_MAX  4
#define SYNC_MEMBERS_MAX 9
#define SYNC_NAME_MAX    64

struct sync_group {
	unsigned k;
	unsigned nmembers;
	char members[SYNC_MEMBERS_MAX][SYNC_NAME_MAX];
};

/*
 * A parsed synchronous_standby_names. A commit waits for k standbys of every
 * group. Without groups, it waits for no standby.
 */
struct sync_rule {
	unsigned ngroups;
	struct sync_group groups[SYNC_GROUPS_MAX];
};

/*
 * Parses openGauss's syntax: "", "a,b", "2 (a,b)", "FIRST 1 (a,b)", "ANY 1
 * (a,b), ANY 1 (c,d)". Rejects "*", because it does not determine which
 * standbys have a commit.
 */
bool sync_names_parse(
    const char *text, struct sync_rule *ret_rule, struct why *why);

/* Returns true if the group has the name. Ignores case, as openGauss does. */
bool sync_names_group_has(const struct sync_group *group, const char *name);

#endif

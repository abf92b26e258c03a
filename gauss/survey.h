/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * survey.h - facts about an instance that are read only every few seconds: a
 * standby's replay delay, settings that need a restart, disk usage, and
 * properties that should be equal on all nodes.
 */
#ifndef GAUSS_SURVEY_H
#define GAUSS_SURVEY_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "gauss/files/volumes.h"
#include "gauss/sessions/slots.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/fingerprint.h"
#include "gauss/wal/wal_files.h"
#include "lib/moment.h"

struct instance;
struct server_state;
struct session;
struct why;

/*
 * The functions below read the running server's settings, and detect those that
 * differ from postgresql.conf until a restart.
 */

#define RUNNING_SETTINGS_MAX     512
#define RUNNING_SETTINGS_COLUMNS 6

struct running_setting {
	char name[64], value[256], unit[8];
	bool needs_restart;
	/*
	 * Whether the configuration files set this setting when the server
	 * started, and whether they set it now.
	 */
	bool was_in_file, is_in_file;
	/* The setting's default value; known only if was_in_file is set. */
	char fallback[256];
	char written[256]; /* the value at the next start, or "" */
	char choices[128]; /* an enum's values, with blanks between them */
	enum setting_change change;
};

struct running_settings {
	bool has_unread_line;
	unsigned n;
	struct running_setting settings[RUNNING_SETTINGS_MAX];
};

/* Adds one row of the query's result; returns false for an invalid row. Skips a
 * setting that does not fit. */
bool survey_settings_add_row(
    struct running_settings *settings, const char *const columns[]);

/* Returns NULL if there is no such setting. */
const struct running_setting *survey_settings_find(
    const struct running_settings *settings, const char *name);

/*
 * Compares one line of the configuration files with the running value. Call
 * this for each line, in the order in which the server reads them. The name is
 * "" if a line or file is unreadable.
 */
void survey_settings_assign(
    struct running_settings *settings, const char *name, const char *value);

/*
 * Call this after the last survey_settings_assign(). Compares the running value
 * of each setting that was removed from the files with its default.
 */
void survey_settings_find_removed(struct running_settings *settings);

/* Queries the server, and compares its settings with postgresql.conf and the
 * files that it includes. */
bool survey_settings_observe(const struct instance *instance,
    struct session *session, struct moment deadline,
    struct running_settings *ret_settings, struct why *why);

/* Lists the settings that need a restart, separated by commas; "" if there are
 * none. */
void survey_settings_pending(
    const struct running_settings *settings, char *ret_names, size_t size);

#define SURVEY_PENDING_MAX 96
#define SURVEY_PEERS_MAX   256

struct survey {
	/* Time since the commit of the last replayed transaction, if later ones
	 * are waiting; otherwise 0. */
	int64_t replay_ms;
	uint32_t delay_ms; /* recovery_min_apply_delay */
	/*
	 * The facts in this structure were collected; if false, the other
	 * members are undefined.
	 */
	bool is_made;
	/*
	 * A sequence number, which the keeper increments for each new
	 * collection of these facts. It wraps around.
	 */
	uint8_t number;
	bool is_read_only; /* default_transaction_read_only */
	/*
	 * After a restart, max_locks_per_transaction would be lower than now
	 * or, on a standby, lower than the primary's. A standby with a lower
	 * value than its primary's does not start.
	 */
	bool lowers_locks;
	/* Disk usage of the fullest file system with data; see volumes.h. */
	uint8_t used_percent;
	/* Settings that differ between postgresql.conf and the server until a
	 * restart: "max_connections, shared_buffers". */
	char pending[SURVEY_PENDING_MAX];
	char peers[SURVEY_PEERS_MAX]; /* remote hosts of replconninfo1..8 */
	/* The server is a primary whose unlogged tables are known to be empty.
	 */
	bool has_no_unlogged_rows;
	/*
	 * wal_keep_segments without WAL_HOLD_FILES, at most UINT16_MAX; 0:
	 * unknown. Not sent to other nodes.
	 */
	uint16_t keep_files;
	struct fingerprint fingerprint;
	bool is_replay_paused; /* see sessions/recovery.h */
	/* wal_keep_segments includes WAL_HOLD_FILES. Not sent to other nodes.
	 */
	bool holds_wal;
	/*
	 * With archive_mode=on: how many consecutive WAL files the server has,
	 * up to the present one and at most UINT16_MAX; 0: unknown.
	 */
	uint16_t wal_files;
	/*
	 * The WAL that waits to be archived; only for a primary with
	 * archive_mode=on.
	 */
	struct wal_archive archive;
	struct wal_usage wal;
	struct slots slots;
	/*
	 * The local host of the first replconninfo, whether any replconninfo
	 * lists further addresses, and the running server's port. These are not
	 * sent to other nodes.
	 */
	char own_host[64];
	bool has_more_channels;
	unsigned port;
	/*
	 * A localport of replconninfo that is neither the server's port nor
	 * port + 1, or 0 if there is none. Not sent to other nodes.
	 */
	unsigned other_local_port;
	/*
	 * postgresql.conf has a switchover's temporary read-only setting (see
	 * conf_change.h). Not sent to other nodes.
	 */
	bool has_write_stop;
	/* A renamed former data directory exists; see kept_copy.h. */
	bool has_kept_copy;
	/*
	 * The hash of the settings that should be equal on all nodes, from
	 * fingerprint_hash_conf().
	 */
	uint16_t conf_mark;
};

/* Limits of the running server that decide whether a standby can follow a
 * primary. A number is 0 if it is unknown. */
struct survey_limits {
	uint32_t locks; /* max_locks_per_transaction; not sent to other nodes */
	/* The highest max_locks_per_transaction of a primary that this server
	 * can follow, now or after a restart; 0 also if there is no limit. */
	uint32_t locks_followed;
	/* max_replication_slots is 0; not sent to other nodes. */
	bool has_no_slots;
};

/*
 * Collects the facts of struct survey about a running server. ret_fullest
 * receives the mount point of the fullest disk, as in struct disk_usage. The
 * mount point and *ret_limits are not members of struct survey, because the
 * keeper's database workers of older GaussHA versions rely on that structure's
 * size.
 */
bool survey_make(const struct instance *instance, struct session *session,
    const struct server_state *state, struct moment deadline,
    struct survey *ret_survey, char ret_fullest[DISK_USAGE_MOUNT_MAX],
    struct survey_limits *ret_limits, struct why *why);

#endif

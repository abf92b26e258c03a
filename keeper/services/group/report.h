/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * report.h - a keeper's report on its node's database, sent to the others twice
 * a second and after each change.
 *
 * A plain value. It contains observations, no decisions.
 */
#ifndef KEEPER_SERVICES_GROUP_REPORT_H
#define KEEPER_SERVICES_GROUP_REPORT_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/db_state.h"
#include "gauss/defect.h"
#include "gauss/fallback.h"
#include "gauss/files/data_files.h"
#include "gauss/log/log_excerpt.h"
#include "gauss/lsn.h"
#include "gauss/monitor_note.h"
#include "gauss/sessions/login_watch.h"
#include "gauss/survey.h"
#include "keeper/core/record/rule.h"
#include "keeper/features/access/access_proof.h"
#include "keeper/services/group/reach.h"
#include "keeper/services/store/watermark.h"

/*
 * The part of a report that explains what delays a promotion. Each text is ""
 * while all is well.
 */

struct promotion_obstacles {
	/* The session that blocks the standby's replay. */
	char reader[176];
	/*
	 * Why the standby has failed to disconnect from the old primary for a
	 * promotion.
	 */
	char refusal[160];
	/*
	 * Why the keeper has not yet allowed the promotion that the agent
	 * requests.
	 */
	char request[384];
};

/*
 * The zone and the city of a node.
 *
 * Zones are ordered by preference. Nodes without a zone count as being in the
 * same location.
 */

struct location {
	unsigned zone; /* from 1; 0: none */
	unsigned city; /* from 1; 0: none */
};

/*
 * report_location_distance() rates how far a node is from `home`, the primary's
 * location. The result is deducted from the node's promotion score. It is 0 in
 * the same zone, and always below 64.
 */
unsigned report_location_distance(
    const struct location *home, const struct location *location);

/* Returns true if both cities are known and differ. */
bool report_location_is_remote(
    const struct location *home, const struct location *location);

/*
 * Why a primary's commits wait. A later GaussHA version may send values that
 * are not listed here.
 */
enum wait_cause {
	WAIT_NONE,
	/* synchronous_standby_names matches no standby, on purpose. */
	WAIT_NOT_ALLOWED,
	WAIT_TOO_FEW, /* too few synchronous standbys stream */
	WAIT_FLUSH,   /* enough stream, but they do not confirm the WAL */
	/*
	 * Commits wait for the standbys' replay, because
	 * synchronous_commit=remote_apply.
	 */
	WAIT_REPLAY,
};

enum port_kind { PORT_CLIENTS, PORT_REPLICATION, PORT_KINDS };

enum port_state {
	PORT_UNKNOWN,
	PORT_OPEN,
	PORT_CLOSED,
	PORT_LOSES_LONG, /* it accepts connections, but long packets are lost */
};

/*
 * The service as clients see it: whether commits wait, and which ports of the
 * other nodes accept connections.
 */
struct service_state {
	unsigned client_port; /* 0: the server does not answer */
	/*
	 * The results of this node's probes of the other nodes' ports:
	 * port_results.h.
	 */
	uint32_t ports[PORT_KINDS];
	unsigned cause; /* enum wait_cause */
	uint32_t waited_s;
	/*
	 * For WAIT_TOO_FEW: how many synchronous standbys are needed, and how
	 * many stream.
	 */
	unsigned nneeded, nstreaming;
	/*
	 * The node gives up the primary role because its commits wait, or has
	 * done so and has not streamed since: commit_watch.h.
	 */
	bool hands_over;
};

#define REPORT_NAME_MAX    64
#define REPORT_SENDERS_MAX 16

/* What resets the node if its keeper hangs. */
enum watchdog_state {
	WATCHDOG_SOFT,    /* nothing: lease=soft */
	WATCHDOG_RESTS,   /* the watchdog, which is not armed at present */
	WATCHDOG_ARMED,   /* the watchdog, which is armed */
	WATCHDOG_MISSING, /* nothing: lease=watchdog, but no device works */
	/* A value that only a later GaussHA version knows. */
	WATCHDOG_UNKNOWN = UINT8_MAX,
};

/* A standby as its primary sees it. */
struct report_sender {
	char name[REPORT_NAME_MAX]; /* its application_name */
	char state[16];             /* "Streaming", "Catchup", ... */
	char sync_state[16];        /* "Sync", "Quorum", ... */
	struct lsn flushed, replayed;
};

/*
 * How many requests to disconnect from the old primary this node had processed,
 * successfully or not, before it observed the state in its report. The count
 * applies to the view (the keepers' membership) with the number "view".
 */
struct report_heeded {
	uint64_t view;
	uint32_t ncalls;
};

/*
 * The progress of a drain, which stops writes before a switchover: drain_run.h.
 */
struct report_drain {
	bool is_supported, is_on;
	uint32_t ntransactions, wanted_term;
};

/* The values are sent to other nodes, so they must not change. */
enum wal_test_step {
	WAL_TEST_STEP_RUNS,
	WAL_TEST_STEP_OVER,
	WAL_TEST_STEP_FAILED, /* the primary has not written the mark */
};

/* A test of which standbys receive WAL: wal_test.h. */
struct report_wal_test {
	bool is_supported;
	uint32_t wanted; /* the id of the test that this keeper requests */
	/* Of a primary: the test that it runs, and its result so far. */
	uint32_t id;
	unsigned step;      /* enum wal_test_step */
	uint32_t receivers; /* a bit for each peers_member_index() */
};

/*
 * Signs that logins, commits or streaming do not work, and their possible
 * cause. All fields are zero while all is well.
 */
struct symptoms {
	struct login_result login;
	/* The least duration of the last slow commit; 0: commits are fast. */
	uint32_t commit_ms;
	struct monitor_note note;
	unsigned log_subject; /* enum log_subject */
	char log_line[LOG_EXCERPT_MAX];
};

/*
 * The node's trouble (a reason to stop a primary), and when its disks and
 * logins last passed a test: stop_watch.h. A later GaussHA version may send
 * unknown values in kind and verdict.
 */
struct report_trouble {
	unsigned kind;    /* enum trouble_kind */
	bool is_primary;  /* the node is the primary, and has that trouble */
	unsigned verdict; /* enum stop_verdict */
	/*
	 * This node has given up the primary role too often for the kind of
	 * trouble that the primary has now, or had a moment ago.
	 */
	bool is_spent;
	/*
	 * The interval of the agent's monitors, which test the disks; 0:
	 * unknown.
	 */
	unsigned monitor_s;
	/*
	 * The time since the start of the last successful test of the disks,
	 * and of a login; 0: no test has succeeded.
	 */
	uint32_t disk_age_ms, login_age_ms;
};

/* Why the node's last rebuild has failed or was not permitted. */
struct rebuild_error {
	unsigned number; /* changes with each error */
	/* "": no error since a restart or rebuild was last ordered. */
	char text[320];
};

struct report {
	uint32_t node;
	uint64_t counter; /* counts the reports of this keeper process */
	char name[REPORT_NAME_MAX]; /* the node's name in Pacemaker */
	char application_name[REPORT_NAME_MAX];
	char zone[REPORT_NAME_MAX];
	struct location location;
	char version[16]; /* the keeper's GaussHA version */
	/* An agent has registered the database on this node. */
	bool has_database;
	bool running; /* its postmaster runs */
	bool died;    /* its server failed within the last 30 s */
	/*
	 * While this node's failed primary is being restarted on the same node,
	 * the number of that restart (restart_in_place.h); otherwise 0.
	 */
	unsigned reviving;
	/*
	 * The value of `reviving` of another node, for whose restart in place
	 * this node has removed its own promotion score; 0: none.
	 */
	unsigned yields;
	bool sick;          /* it has a fault that no restart repairs */
	bool relearning;    /* only 0.8.0 sets and reads it */
	struct reach reach; /* the gateways that the node reaches */
	/*
	 * The node holds the lease, which only a primary or a virtual IP needs.
	 */
	bool leased;
	enum watchdog_state watchdog;
	/* The server answered the last observation. The fields below are from
	 * that answer. */
	bool answered;
	struct incarnation incarnation;
	enum role role;
	enum db_state db_state;
	enum detail detail;
	uint64_t term;  /* the highest term in the database */
	struct lsn lsn; /* 0: not known */
	bool receiving, replayed_all;
	/* The server that this standby streams from; "" for none. */
	char upstream[REPORT_NAME_MAX];
	/*
	 * The address from which standbys would stream if this node were the
	 * primary; "" if unknown.
	 */
	char ha_host[REPORT_NAME_MAX];
	unsigned ha_port;
	bool cascaded;
	bool building;
	bool wants_build; /* a rebuild is needed or ordered */
	int percent;      /* of the build; -1: not known */
	/*
	 * The standby has disconnected from the old primary for a promotion,
	 * and lsn was read after that.
	 */
	bool refusing;
	struct report_heeded heeded;
	/*
	 * The keepers have allowed this node's promotion, and it may still
	 * become primary.
	 */
	bool has_grant;
	unsigned nsenders; /* of a primary */
	struct report_sender senders[REPORT_SENDERS_MAX];

	/*
	 * The fields from here on are valid. GaussHA 0.8.0 leaves them out
	 * until every member has reported.
	 */
	bool has_more;
	unsigned preferences; /* enum preference */
	/* The restart or rebuild (enum request_task) that is about to begin. */
	unsigned task;
	int64_t began; /* start of its server, in microseconds */
	struct survey survey;
	bool knows_electors; /* always set, because 0.8.0 tests it */
	/*
	 * Committed rows may not be visible on this server yet: hot_standby.h.
	 */
	bool is_inconsistent;
	/*
	 * When this number changes to a value other than 0, all keepers read
	 * their databases' files and settings at once (gauss/survey.h).
	 */
	unsigned survey_request;
	struct access_state access;
	struct report_drain drain;
	/*
	 * max_lag_bytes is the resource's parameter, 0 if it is not set. If it
	 * is set, a primary also sends lsn_age_ms, the time since its keeper
	 * read lsn.
	 */
	uint32_t max_lag_bytes, lsn_age_ms;
	/*
	 * This node's part in a pair of regions, as bits of enum report_region.
	 */
	unsigned region;
	/*
	 * The position up to which this node's WAL is known to be acknowledged:
	 * own_data.h.
	 */
	struct lsn acknowledged;
	/*
	 * If the agent is holding back a rebuild of the data, the reason (enum
	 * content); otherwise 0.
	 */
	unsigned held;
	struct lost_wal lost;
	bool ran_alone;
	struct service_state service;
	struct promotion_obstacles obstacles;
	struct defect defect; /* why this node could not serve */
	/* The mount point of the disk whose usage is in survey.used_percent. */
	char fullest[DISK_USAGE_MOUNT_MAX];
	struct survey_limits limits;
	struct fallback fallback;
	struct lsn replayed; /* of a standby; 0: not known */
	/* What last ended this node's service (enum ending_kind). */
	unsigned ending;
	struct symptoms symptoms;
	struct report_trouble trouble;
	/* The keeper examines its data files (file_watch.h). */
	bool examines_files;
	struct examined_files files;
	/* The node from which this standby is about to be rebuilt. */
	uint32_t wanted_source;
	struct rebuild_error rebuild_error;
	struct report_wal_test wal_test;
	/* A switchover or a forced promotion names this node. */
	bool is_requested;
	/*
	 * The server has shut down as a primary, and its unlogged tables keep
	 * their rows if it is promoted next.
	 */
	bool has_saved_rows;
	struct tls_risks tls;
};

/*
 * True if the server runs as a primary, or in a mode that can act as one
 * (normal or pending).
 */
bool report_is_primary(const struct report *report);

/*
 * Returns true if the node's primary still commits for clients, but does not
 * answer its keeper's queries.
 */
bool report_is_locked_primary(const struct report *report);

/* Returns true if the node's data is useless until it is rebuilt. */
bool report_must_be_built(const struct report *report);
/*
 * Returns true if the node cannot acknowledge commits: its server is stopped,
 * or reports that it needs a rebuild, or the rebuild of its data is held back.
 */
bool report_is_stranded(const struct report *report);

/* Returns true if the report has the end of the node's WAL. */
bool report_has_position(const struct report *report);

/* Returns the text for the watchdog's state in the status. */
const char *report_watchdog_text(enum watchdog_state guard);

/* Returns the value of local_access for access_state.rules, or "" if that is
 * not known. */
const char *report_access_text(unsigned rules);

/*
 * Returns the reporting node's id, together with the id (incarnation) of its
 * data.
 */
struct member report_data(const struct report *report);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * keeper_status.h - the keeper's status and history as structures.
 *
 * A member has the name of its JSON key; packaging/json_tables derives the
 * parser's tables from this file. Keys without a member are ignored, because
 * later keepers add some.
 *
 * If a key is absent, null or of another type, its member is 0, false, "" or an
 * empty list; a text is never NULL.  Where absence matters, a flag of the same
 * name in "has" is true if the keeper has sent the key.
 *
 * A list is a pointer to its first element, or NULL.  Nothing has a fixed size,
 * so nothing is cut off.  Pointers are valid until the whole is freed.
 */
#ifndef CLI_CLUSTER_KEEPER_STATUS_H
#define CLI_CLUSTER_KEEPER_STATUS_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/cluster/json_table.h"
#include "protocol/findings.h"

struct status_text {
	const struct status_text *next;
	const char *text;
};

struct status_id {
	const struct status_id *next;
	int64_t id;
};

/* protocol/findings.h explains the members. */
struct status_finding {
	const struct status_finding *next;
	const char *id, *severity, *node, *sentence, *remedy;
	bool accepted;
};

/* A standby, as reported by the server from which it streams. */
struct status_standby {
	const struct status_standby *next;
	const char *name; /* its application_name */
	const char *state, *sync;
	const char *replayed; /* the WAL position up to which it has replayed */
};

/*
 * A reason why the node could not serve as the primary, or would not start
 * again.
 */
struct status_defect {
	const char *kind, *cause, *sentence, *remedy;
	bool prevents_start;
};

/* The last report of a node's keeper.  It is current only if
 * status_lookup_is_online() returns true. */
struct status_node {
	const struct status_node *next;
	int64_t id;
	const char *name; /* "" before the first report */
	const char *presence;
	const char *version; /* the node's GaussHA version */
	const char *zone;
	/* How many gateways reply, as "1 of 2"; "" if none is pinged. */
	const char *gateway;
	const char *guard; /* the watchdog's state */
	bool leased;
	const char *local_access, *local_access_trouble;

	/* The state of the node's openGauss server. */
	bool has_database, running, answered;
	int64_t began_us;
	int64_t port;
	const char *role, *db_state, *detail;
	const char *data; /* id of the data, which each rebuild changes */
	int64_t term;
	const char *lsn;
	bool inconsistent, could_serve;
	struct status_defect defect;
	/*
	 * The settings whose change by gaussha set had to be reverted so that
	 * the server could start, or "".
	 */
	const char *started_without;

	/* The following members describe the node's replication. */
	const char *application_name;
	const char *address;
	const char *peers; /* the addresses in its replconninfo */
	const struct status_standby *standbys;
	bool receiving, cascaded, replayed_all;
	bool refusing; /* it accepts no more WAL from the old primary */
	bool building, wants_build;
	int64_t percent;           /* of a rebuild; -1 if unknown */
	const char *rebuild_error; /* of the last rebuild, or "" */
	int64_t rebuild_errors;    /* changes with each failed rebuild */
	int64_t wal_kept_mb;

	/* The following members concern promotions and restarts. */
	const char *objection; /* why the node could not be promoted, or "" */
	const char *unlike_primary;
	bool has_grant, never_promoted, promoted_last;
	/*
	 * The number of running transactions that gaussha switchover --wait
	 * still waits for.
	 */
	int64_t draining;
	const char *task;

	/* Facts that the keeper reads only every few seconds, in a "survey". */
	/* Counts how often the keeper has read these facts. */
	int64_t survey;
	int64_t configuration_hash;
	/* Names of changed settings that need a restart. */
	const char *waits_for_restart;
	bool lowers_locks, read_only, replay_paused;
	bool no_unlogged_rows; /* false if that is unknown */
	int64_t replay_age_ms, apply_delay_ms;
	int64_t disk_percent, wal_mb;
	int64_t archive_waiting, archive_late_s;

	struct {
		bool could_serve, defect, wal_kept_mb, draining;
		bool survey, waits_for_restart, read_only, replay_paused;
		bool replay_age_ms, disk_percent, wal_mb;
		bool archive_waiting, archive_late_s;
	} has;
};

struct status_view {
	bool active, quorate;
	const struct status_id *group; /* node ids of the connected keepers */
	int64_t keepers;               /* how many keepers are configured */
	int64_t device_votes;
	const char *taken_out; /* why this node was removed, or "" */
};

/* A node and the id of its data, as stored in the keepers' record. */
struct status_member {
	const struct status_member *next;
	int64_t id;
	const char *name;
	const char *data;
};

/* Each acknowledged commit is on k of these members. */
struct status_group {
	const struct status_group *next;
	int64_t k;
	const struct status_member *of;
};

struct status_rule {
	const struct status_rule *next;
	struct status_member owner; /* the primary that made the commits */
	const struct status_group *groups;
};

struct status_record {
	int64_t term;
	struct status_member primary; /* its id is 0 if there is none */
	const struct status_rule *rules;
	bool held; /* promotions are paused */
	bool held_by_person, held_by_maintenance, leases_count;
	/*
	 * With mode=lite: a failover has happened, and no further one is
	 * allowed until gaussha rearm.
	 */
	bool spent;
};

/* The progress of the local node's promotion. */
struct status_promotion {
	int64_t term;
	bool writable;
	const char *why;
};

/* The sentence of a forecast with needs_device has these words. */
#define STATUS_DEVICE_CONDITION " if the quorum device votes for it"

/* The forecast: what would happen if the primary's node failed now. */
struct status_outlook {
	bool safe;
	bool needs_device; /* it depends on the quorum device's vote */
	const char *node;  /* the node that would be promoted, or "" */
	const char *sentence;
	int64_t replay_ms;
	/* Expected duration of the failover; 0 if unknown. */
	int64_t takeover_ms;
	struct {
		bool safe;
	} has;
};

/* What the silence of half of the nodes would cost; the codes are in the manual
 * page. standby and outcome are "" except in a pair with a primary. */
struct status_silence {
	const char *declaration, *standby, *outcome;
};

struct status_watchdog {
	const char *why;
};

struct status_loss_limit {
	int64_t max_lag_bytes;
	bool would_lose;
};

struct status_last_loss {
	int64_t when, bytes, unreported_ms;
};

struct status_backup {
	int64_t when; /* start time of the newest good backup, or 0 */
	bool scheduled;
};

struct status_metadatabase {
	bool reached;
	int64_t backlog;
	const char *trouble;
};

struct status_wal {
	int64_t slot_mb, full_in_s;
	struct {
		bool full_in_s;
	} has;
};

struct status_service {
	const char *sentence; /* why commits wait, or "" */
	int64_t writes_waiting_s, ports_unreachable;
	struct {
		bool writes_waiting_s;
	} has;
};

/*
 * One of the two regions. If the region does not reply, only its name is known.
 */
struct status_side {
	const char *name, *stance;
	/*
	 * The region's primary, or its standby that streams from the other
	 * region.
	 */
	const char *head;
	int64_t turn, nodes, streaming;
};

struct status_region {
	const char *name, *stance, *head;
	int64_t turn, nodes, streaming;
	bool leads, confirmed, leaving, other_answers;
	struct status_side other;
	int64_t lag_ms, lag_bytes, primary_seen_ms;
	struct {
		bool lag_ms, lag_bytes;
	} has;
};

/*
 * Describes a failover that promoted another node than the keepers had
 * predicted.
 */
struct status_passed_over {
	const char *sentence;
};

/* The newest promotion of the last day that was not planned. */
struct status_last_failover {
	const char *sentence; /* "" if there was none */
	int64_t when;
};

struct status_database {
	const struct status_database *next;
	const char *name;
	/*
	 * The resource agent on this node has registered the database with the
	 * keeper since the boot.
	 */
	bool registered;
	bool retains_peer; /* replconninfo names only a removed node */
	const struct status_node *nodes;
	struct status_view view;
	struct status_record record;
	struct status_promotion promotion;
	struct status_passed_over passed_over;
	struct status_last_failover last_failover;
	struct status_outlook outlook;
	struct status_silence silence;
	struct status_watchdog watchdog;
	struct status_loss_limit loss_limit;
	struct status_last_loss last_loss;
	struct status_metadatabase metadatabase;
	struct status_backup backup;
	struct status_wal wal;
	struct status_service service;
	struct status_region region;
	const struct status_finding *findings;
	const struct status_text *remarks;
	const struct status_text *virtual_ips;
	struct {
		/* The key is sent while a switchover is in progress. */
		bool wish;
		bool loss_limit, last_loss, metadatabase, backup;
		bool wal, service, region, silence;
		bool findings, retains_peer;
	} has;
};

struct keeper_status {
	struct json_storage *storage;
	const char *error;
	int64_t node; /* the local node's id */
	const char *cluster_name;
	int64_t tolerance_s;
	const char *foreign_answer;
	int64_t longest_stall_ms, longest_stall_when;
	const struct status_database *databases;
};

struct history_promotion {
	const struct history_promotion *next;
	int64_t when, term, duration_ms;
	const char *from, *to, *lsn, *cause;
	struct status_passed_over passed_over;
};

struct history_fallback {
	const struct history_fallback *next;
	int64_t when;
	const char *node, *settings;
};

struct history_database {
	const struct history_database *next;
	const char *name;
	const struct history_promotion *promotions;
	const struct history_fallback *fallbacks;
};

struct history_fencing {
	const struct history_fencing *next;
	int64_t when;
	const char *target, *by, *device, *proof;
};

struct keeper_history {
	struct json_storage *storage;
	const char *error;
	const struct history_database *databases;
	const struct history_fencing *fencings;
};

/* These return false and set *why if the text is not JSON, or if it is the
 * keeper's error message.  Then there is nothing to free. */
bool keeper_status_parse(
    const char *text, struct keeper_status *ret_status, struct why *why);
bool keeper_history_parse(
    const char *text, struct keeper_history *ret_history, struct why *why);

/*
 * These free the memory and zero the structure, so a second call is harmless.
 */
void keeper_status_free(struct keeper_status *status);
void keeper_history_free(struct keeper_history *history);

struct finding keeper_status_finding(const struct status_finding *listed);

extern const struct json_table keeper_status_table, keeper_history_table;

/* A status that is freed when its block is left; it must start as { 0 }. */
#define SCOPED_STATUS                                                          \
	__attribute__((cleanup(keeper_status_free))) struct keeper_status

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * request.h - requests of agents and tools to the keeper of their node, and its
 * answers.
 *
 * Plain values of fixed size, between programs on one node. Some fields were
 * padding in an earlier release, whose programs send 0 there. No request
 * blocks: a client repeats it until the state is final.
 */
#ifndef KEEPER_API_REQUEST_H
#define KEEPER_API_REQUEST_H

#include <stdbool.h>
#include <stdint.h>

#include "fencing/lease_pair.h"
#include "gauss/files/regions.h"
#include "gauss/files/replication_access.h"
#include "gauss/sessions/conninfo.h"
#include "keeper/api/preference.h"
#include "keeper/api/qdevice.h"
#include "keeper/api/request_kind.h"
#include "keeper/api/request_region.h"
#include "lib/why.h"

#define REQUEST_VERSION      11
#define REQUEST_NAME_MAX     64
#define REQUEST_PATH_MAX     1024
#define REQUEST_DEVICE_MAX   128
#define REQUEST_WISHES_MAX   4
#define REQUEST_SENTENCE_MAX 256

/* How many synchronous standbys are required: one entry for each zone, or a
 * single one with zone 0 for all nodes. See decide_sync_set.h. */
struct request_wish {
	uint32_t zone, wanted, acks, least;
};

struct request_registration {
	char node[REQUEST_NAME_MAX]; /* this node's name in Pacemaker */
	char datadir[REQUEST_PATH_MAX - REGIONS_TEXT_MAX];
	char regions[REGIONS_TEXT_MAX]; /* was datadir before 0.5.0 */
	char gausshome[REQUEST_PATH_MAX - REPLICATION_ACCESS_MAX - 4];
	char replication_access[REPLICATION_ACCESS_MAX];
	uint32_t max_lag_bytes; /* 0: off; part of gausshome before 0.5.0 */
	uint32_t port;          /* 0: the one in postgresql.conf */
	/* The watchdog that resets the node if its keeper hangs; "": none,
	 * leases are soft. */
	char watchdog[REQUEST_DEVICE_MAX];
	char zone[REQUEST_NAME_MAX];
	uint32_t zone_number, city_number; /* 0: none */
	bool cascaded;
	bool full;           /* the keeper chooses the synchronous standbys */
	uint8_t preferences; /* enum preference */
	/* Disk usage in percent that makes a primary read-only; 0: never. */
	uint8_t read_only_at;
	/* Number of nodes with this database (clone-max): all of them must have
	 * reported before the very first promotion. */
	uint32_t ndatabases;
	/* Seconds within which a primary that died must be back to be promoted
	 * in place; 0: another node takes over at once. */
	uint32_t revive_s;
	/* If two primaries exist, the one with the lower term is killed unless
	 * Pacemaker has stopped it within so many seconds. */
	uint32_t double_primary_s;
	/* A primary that reaches fewer gateways than a standby hands over after
	 * so many seconds; 0: never. */
	uint32_t gateway_s;
	/* A fault that no restart repairs, such as a full disk; "": none. */
	char sick[REQUEST_SENTENCE_MAX];
	bool wants_build; /* it must be rebuilt, and its node agrees */
	/* Connection string of the metadatabase for the history, or "". */
	char metadatabase[CONNINFO_MAX];
	uint8_t disk_warning; /* percentage of disk usage; 0: never warn */
	uint8_t local_access; /* enum local_access */
	uint8_t wal_limit;    /* percent of the room for WAL; 0: no limit */
	uint32_t sync_least;  /* writes stop with fewer synchronous standbys */
	uint32_t nwishes;
	struct request_wish wishes[REQUEST_WISHES_MAX];
};

struct request {
	uint32_t version; /* set by client_ask() */
	uint32_t kind;
	char database[REQUEST_NAME_MAX];          /* the resource's name */
	struct request_registration registration; /* REGISTER */
	uint32_t deadline_ms; /* GRANT_ASK: the request expires after that */
	char cause[128];      /* for history; STANDING: foreign_answer.h */
	char node[REQUEST_NAME_MAX]; /* SWITCHOVER, FORCE, FENCE, OFF, TASK */
	/* FENCE: enum request_fence_action; TASK: enum request_task; REGISTER:
	 * the enum content of data that waits, or 0, plus CONTENT_RAN_ALONE. */
	uint32_t action;
	char address[REQUEST_NAME_MAX]; /* ADDRESS_...; TASK: a node's name */
	int64_t fenced_at_s;            /* of node, by the clock; 0: never */
	/* PAUSE: begin or end. REGISTER: sent by a start or a probe, so
	 * Pacemaker may have forgotten its attributes; or the agent deleted the
	 * score while no keeper answered. STAND_DOWN: the instance is not
	 * stopped after all. STATUS: only make surveys, on all nodes. */
	bool flag;      /* OFF: confirm, do not only ask */
	bool is_reload; /* REGISTER: from reload-agent; agent_reload.h */
	/* REGISTER: the interval, if from a recurring monitor; else 0. */
	uint16_t monitor_s;
	struct qdevice_vote vote; /* STANDING */
	union {
		struct qdevice_occasion occasion; /* OFF */
		struct lease_evidence evidence;   /* STANDING */
	};
};

#define ANSWER_TEXT_MAX 98304

/* Facts that an agent cannot observe on its node. */
struct answer_surroundings {
	/* The postmaster has died, and Pacemaker has just been informed. */
	bool death_is_told;
	uint8_t task; /* enum request_task requested for this node */
	/* The standby's WAL has a term that this cluster never granted: it
	 * cannot follow any primary here, and openGauss does not report why. */
	bool is_foreign;
	/* ADDRESS_TAKE: the former holder has just left it, or was fenced. */
	bool is_vacated;
	uint32_t nprimaries; /* that report, this node's included */
	/* The node with the highest term: "" if none or two have it. */
	char primary[REQUEST_NAME_MAX];
	uint64_t primary_term;
	/* Where the first primary after this node's term began; 0: unknown. */
	uint64_t fork_lsn;
	/* No rule in the record relies on the data that a rebuild would
	 * destroy. Otherwise build_objection has the reason. */
	bool may_build;
	struct why build_objection;
	uint8_t role; /* with regions: enum role that this standby must have */
	bool builds_from_leader, keeps_copy, sees_server;
	uint8_t content; /* enum content, as stored unless sees_server */
	bool is_replicated, is_astray; /* see own_data_tell() */
};

struct answer {
	uint32_t version;
	uint32_t kind;
	uint64_t term;
	/* REFUSED, WAITING, WITHDRAWN: the reason. DONE of REGISTER: "", or a
	 * problem that is no failure ("commits wait: ..."). */
	struct why why;
	struct answer_surroundings around; /* REGISTER */
	struct qdevice qdevice;            /* STANDING */
	/* OFF: the present situation, the time since that node was last heard
	 * in a view, and the time since it can have begun to act alone. */
	struct qdevice_occasion occasion;
	int64_t heard_ms, alone_ms;
	uint32_t ntext; /* length of the text behind it: STATUS, HISTORY */
};

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * request.h - requests of agents and tools to the keeper of their node, and its
 * answers.
 *
 * The table in requests.c describes each request, and keeper_calls.h sends
 * those of the commands. No request blocks: a client repeats its request until
 * the answer is final. A registration and an answer are sent as they lie in
 * memory, so their layout must not change.
 */
#ifndef PROTOCOL_REQUEST_H
#define PROTOCOL_REQUEST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "fencing/lease_pair.h"
#include "gauss/defect.h"
#include "gauss/files/data_files.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/regions.h"
#include "gauss/settings/replication_access.h"
#include "lib/moment.h"
#include "lib/why.h"
#include "protocol/qdevice.h"
#include "protocol/remote_command.h"

/* Programs of different releases exchange these numbers. */
enum request_kind {
	REQUEST_REGISTER = 1,
	REQUEST_STAND_DOWN,
	REQUEST_UNREGISTER,
	REQUEST_RELOAD,
	REQUEST_GRANT_ASK,
	REQUEST_GRANT_STATE,
	REQUEST_GRANT_OVER,
	REQUEST_PAUSE,
	REQUEST_SWITCHOVER,
	REQUEST_FORCE,
	REQUEST_REARM,
	REQUEST_STATUS,
	REQUEST_HISTORY,
	REQUEST_VOTE_STATUS,
	REQUEST_OFF,
	REQUEST_FENCE,
	REQUEST_FENCE_LIST,
	REQUEST_FENCE_GATE,
	REQUEST_ADDRESS_ACQUIRE,
	REQUEST_ADDRESS_LEFT,
	REQUEST_ADDRESS_CONFLICT,
	REQUEST_RELEASE,
	REQUEST_TASK,
	REQUEST_TASK_CLAIM,
	REQUEST_NEW_PEER,
	REQUEST_SERVER,
	REQUEST_CHECKPOINT,
	REQUEST_SETTINGS,
	REQUEST_CLOSE,
	REQUEST_DRAIN,
	REQUEST_PARTS,
	REQUEST_REGION,
	REQUEST_REMOTE,
	REQUEST_FAILOVER_WAITS,
	REQUEST_SOURCE,
	REQUEST_REBUILD_ERROR,
	REQUEST_REBUILD_CHECKED,
	REQUEST_SWITCHOVER_TRIAL,
};

enum answer_kind {
	ANSWER_DONE = 1,
	ANSWER_REFUSED, /* with a reason */
	/* Answers to GRANT_ASK and GRANT_STATE: */
	/* No promotion was requested since the keeper started. */
	ANSWER_NO_GRANT,
	/* Repeat the request; answer->why says what the keeper waits for. */
	ANSWER_WAITING,
	/* Promote now, with answer->term. */
	ANSWER_GRANTED,
	/*
	 * The grant is withdrawn: stop promoting, demote the server, and then
	 * send REQUEST_GRANT_OVER.
	 */
	ANSWER_WITHDRAWN,
	/* The database is the primary and its synchronous standbys are set, so
	 * commits can be acknowledged. */
	ANSWER_WRITABLE,
};

enum request_task {
	REQUEST_TASK_NONE,
	REQUEST_TASK_RESTART,
	REQUEST_TASK_REBUILD,
};

/* What a node does when its own keeper carries out its fencing. */
enum request_fence_action {
	REQUEST_FENCE_ACTION_REBOOT,
	REQUEST_FENCE_ACTION_OFF,
	/* The node stays on, with everything stopped. */
	REQUEST_FENCE_ACTION_ISOLATE,
};

enum request_region {
	/*
	 * Sent by the agent. The keeper fills in answer->around, and returns
	 * the source of a rebuild in answer->why.
	 */
	REQUEST_REGION_ROLE,
	REQUEST_REGION_SWITCH,
	REQUEST_REGION_TAKEOVER,
	REQUEST_REGION_FOLLOW,
};

/* These are an administrator's settings for the database on one node. */

enum preference {
	PREFERENCE_NEVER_SYNC = 1 << 0,
	PREFERENCE_NEVER_PROMOTED = 1 << 1,
	/* Promote this database only if no other node can be promoted. */
	PREFERENCE_PROMOTED_LAST = 1 << 2,
};

/* Which users of a cluster node can connect to the database from there. */
enum local_access {
	LOCAL_ACCESS_ALL,
	/* Users other than root and the owner must use the virtual address. */
	LOCAL_ACCESS_VIP,
	/*
	 * Users other than root and the owner cannot use the virtual address
	 * either.
	 */
	LOCAL_ACCESS_OWNER,
};

#define REQUEST_VERSION          11
#define REQUEST_NAME_MAX         64
#define REQUEST_PATH_MAX         1024
#define REQUEST_DEVICE_MAX       128
#define REQUEST_SYNC_TARGETS_MAX 4
#define REQUEST_SENTENCE_MAX     256
#define REQUEST_TEXT_MAX         128

/* How many synchronous standbys are required: one entry for each zone, or a
 * single one with zone 0 for all nodes. See decide_sync_set.h. */
struct request_sync_target {
	uint32_t zone, wanted, acks, least;
};

struct request_registration {
	char node[REQUEST_NAME_MAX]; /* this node's name in Pacemaker */
	char datadir[REQUEST_PATH_MAX - REGIONS_TEXT_MAX];
	/* The resource parameter "regions". */
	char regions[REGIONS_TEXT_MAX];
	char gausshome[REQUEST_PATH_MAX - REPLICATION_ACCESS_MAX - 4];
	char replication_access[REPLICATION_ACCESS_MAX];
	/* How much WAL a failover may lose; 0: none. */
	uint32_t max_lag_bytes;
	uint32_t port; /* 0: the one in postgresql.conf */
	/*
	 * The watchdog device that resets the node if its keeper hangs; "" with
	 * lease=soft.
	 */
	char watchdog[REQUEST_DEVICE_MAX];
	char zone[REQUEST_NAME_MAX];
	uint32_t zone_number, city_number; /* 0: none */
	bool cascaded;
	/* mode=full: the keeper chooses the synchronous standbys. */
	bool full;
	uint8_t preferences; /* enum preference */
	/* Disk usage in percent that makes a primary read-only; 0: never. */
	uint8_t read_only_at;
	/* Number of nodes with this database (clone-max): all of them must have
	 * reported before the very first promotion. */
	uint32_t ndatabases;
	/*
	 * A primary that has died is promoted again on its own node if its
	 * server is back within so many seconds; 0: another node takes over at
	 * once.
	 */
	uint32_t revive_s;
	/* If two primaries exist, the one with the lower term is killed unless
	 * Pacemaker has stopped it within so many seconds. */
	uint32_t double_primary_s;
	/* A primary that reaches fewer gateways than a standby hands over after
	 * so many seconds; 0: never. */
	uint32_t gateway_s;
	/*
	 * Describes a fault of this node that no restart repairs, such as a
	 * full disk; "": none.
	 */
	char sick[REQUEST_SENTENCE_MAX];
	bool wants_build; /* the agent wants to rebuild this standby */
	/* Connection string of the metadatabase for the history, or "". */
	char metadatabase[CONNINFO_MAX];
	uint8_t disk_warning; /* percentage of disk usage; 0: never warn */
	uint8_t local_access; /* enum local_access */
	uint8_t wal_limit;    /* percent of the room for WAL; 0: no limit */
	uint32_t sync_least;  /* writes stop with fewer synchronous standbys */
	uint32_t nsync_targets;
	struct request_sync_target sync_targets[REQUEST_SYNC_TARGETS_MAX];
};

enum request_disk {
	REQUEST_DISK_UNKNOWN,
	REQUEST_DISK_WORKS,
	REQUEST_DISK_STALLS,
	REQUEST_DISK_FAILS, /* a disk fails, or is full */
};

enum request_silence {
	REQUEST_ANSWERS,
	REQUEST_SILENT,
	/*
	 * The server has not answered as many monitor actions as the resource
	 * parameter "degraded_tries" says.
	 */
	REQUEST_SILENT_FOR_LONG,
};

/* What a monitor has found; all zeros for any other action. */
struct request_monitor {
	/* When the monitor began its test of the disks. */
	struct moment probed_at;
	uint16_t interval_s;
	uint8_t disk;       /* enum request_disk */
	uint8_t silence;    /* enum request_silence */
	uint8_t is_primary; /* the server was a primary when it last answered */
	/*
	 * The server's process is stopped by a signal, or stuck in the kernel.
	 */
	uint8_t is_stuck;
};

/*
 * The arguments of the requests. A client may leave a text NULL, which the
 * keeper receives as "". A `cause` is entered in the history.
 */

struct request_register {
	/*
	 * Set the node attributes again, because Pacemaker may have forgotten
	 * them before a start or a probe, or because the agent deleted the
	 * promotion score while no keeper answered.
	 */
	bool is_anew;
	bool is_reload;      /* only 0.8.0 sets and reads it */
	bool has_saved_rows; /* the agent keeps rows of unlogged tables */
	/* The interval of the recurring monitor; 0 for any other action. */
	uint16_t monitor_s;
	/*
	 * If the rebuild of this node's data is held back, the data's enum
	 * content, else 0. CONTENT_RAN_ALONE may be added to either.
	 */
	uint32_t held;
	struct request_monitor monitor;
};

struct request_grant {
	uint32_t deadline_ms; /* the request expires after this time */
	const char *cause;
};

struct request_switchover {
	const char *node; /* "" selects the best standby */
	const char *cause;
	/* A new number that is the same in each repetition. With 0, the standby
	 * need not show that it receives WAL. */
	uint32_t id;
};

struct request_vote {
	struct qdevice_vote vote;
	struct lease_evidence evidence;
	/* "NODE MAC" if another host answers ARP requests for a missing node's
	 * address; else "". */
	const char *foreign_host;
};

struct request_off {
	const char *node, *cause;
	/* Without this, the answer only describes the present occasion. */
	bool confirms;
	struct qdevice_occasion occasion; /* from that answer */
};

struct request_fence {
	const char *node;
	enum request_fence_action action;
};

struct request_address {
	const char *ip;
	/*
	 * The node that may still have the address, and when it was fenced, in
	 * seconds since 1970. That ends the wait for its lease, if the fencing
	 * came after its last lease request.
	 */
	const char *fenced_node;
	int64_t fenced_at_s;
};

struct request_task_order {
	enum request_task kind;
	const char *node;
	const char *source; /* the node to rebuild from; "": the primary */
};

struct request_new_peer {
	const char *from, *to; /* addresses */
};

struct request_close {
	const char *owner; /* a user's name */
	uint32_t port;
	uint32_t nnodes; /* how many nodes must set the rules */
};

struct request_drain {
	uint32_t term, for_ms;
};

struct request_parts {
	uint32_t id;           /* of the report */
	uint32_t from_s, to_s; /* in seconds since 1970 */
};

struct request_region_order {
	enum request_region action;
	bool only_asks; /* whether a takeover or a follow is allowed */
	const char *cause;
};

struct request_rebuild_error {
	bool ends_order; /* drop an administrator's order to rebuild */
	char text[WHY_MAX];
};

struct request {
	enum request_kind kind;
	const char *database; /* the resource's name */
	/* What the database's agent knows; all zeros from other clients. */
	const struct request_registration *registration;
	/* The table in requests.c says which member belongs to which kind. */
	union {
		struct request_register registers;
		struct request_grant grant;
		struct request_switchover switchover;
		struct request_vote vote;
		struct request_off off;
		struct request_fence fence;
		struct request_address address;
		struct request_task_order task;
		struct request_new_peer new_peer;
		struct request_close close;
		struct request_drain drain;
		struct request_parts parts;
		struct request_region_order region;
		struct request_rebuild_error rebuild_error;
		struct remote_call remote;
		bool stays, is_paused, only_surveys, wants_last_source;
		uint32_t settings_offset;
	};
};

#define ANSWER_TEXT_MAX 98304

/* Facts that an agent cannot observe on its node, from
 * registration_surroundings(). */
struct answer_surroundings {
	/* The keeper has just told Pacemaker of the postmaster's death. */
	bool death_is_reported;
	uint8_t task; /* enum request_task requested for this node */
	/*
	 * The standby's WAL has a term that this cluster never granted: the
	 * standby cannot follow any primary of this cluster, and openGauss does
	 * not report why.
	 */
	bool is_foreign;
	union {
		/* ADDRESS_ACQUIRE: the address's former holder has just removed
		 * it, or was fenced. */
		bool is_vacated;
		/* REGISTER: a server that is a primary counts as a standby. */
		bool awaits_promotion;
	};
	uint32_t nprimaries; /* reported primaries, including this node */
	/* The primary with the highest term; "" if there is none, or if two
	 * have that term. */
	char primary[REQUEST_NAME_MAX];
	uint64_t primary_term;
	/*
	 * The WAL position at which the first primary with a higher term than
	 * this node's began; 0: unknown.
	 */
	uint64_t fork_lsn;
	/* No rule in the record relies on the data that a rebuild would
	 * destroy. Otherwise build_veto has the reason. */
	bool may_build;
	struct why build_veto;
	/*
	 * With two regions: whether this standby must be an ordinary or a
	 * cascaded one, as an enum role.
	 */
	uint8_t role;
	bool builds_from_leader, keeps_copy, sees_server;
	/*
	 * What a rebuild of this node's data would destroy, as an enum content
	 * (gauss/decide_overwrite.h). Unless sees_server is set, it is derived
	 * from stored facts only.
	 */
	uint8_t content;
	/*
	 * is_replicated: since its start, the server has streamed from the
	 * recorded primary; or it is that primary, and its standbys have the
	 * WAL that it had at its promotion. is_astray: the standby streams from
	 * another primary, or was promoted by hand.
	 */
	bool is_replicated, is_astray;
};

struct answer {
	uint32_t version;
	uint32_t kind;
	uint64_t term;
	/*
	 * With REFUSED, WAITING and WITHDRAWN: the reason. With DONE for
	 * REQUEST_REGISTER: "", or a problem that is no failure of the resource
	 * ("commits wait: ...").
	 */
	struct why why;
	struct answer_surroundings around; /* REGISTER */
	struct qdevice qdevice;            /* VOTE_STATUS */
	/*
	 * For REQUEST_OFF: the present situation, which a confirmation must
	 * repeat; the time since the node was last in contact in a view;
	 * and the time since that node may have begun to act alone.
	 */
	struct qdevice_occasion occasion;
	int64_t heard_ms, alone_ms;
	uint32_t ntext; /* length of the text that follows: STATUS, HISTORY */
	/* REGISTER: the monitor must not report a failure although the primary
	 * does not answer. */
	uint16_t keeps_primary;
	/* REGISTER: the ordered rebuild waits for REQUEST_REBUILD_CHECKED. */
	uint16_t awaits_check;
};

/*
 * The state in which the keeper last saw the database server. This struct
 * follows the answer to REQUEST_SERVER.
 *
 * A client that only needs this state need not connect to the database or load
 * libpq, which would double the cost of a monitor action.
 */

struct seen_server {
	int32_t pid; /* of the postmaster */
	struct server_state state;
};

/*
 * This struct follows the answer to REQUEST_SOURCE. A later GaussHA version may
 * only add members at the end.
 */
struct copy_source {
	char name[REQUEST_NAME_MAX];
	char host[REQUEST_NAME_MAX]; /* as in replconninfo; "": unknown */
	/* The member `files` is valid. */
	bool examines_files;
	struct defect defect;
	struct examined_files files;
};

#endif

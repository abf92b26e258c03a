/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * request.h - requests of agents and tools to the keeper of their node, and its
 * answers.
 *
 * Plain values of fixed size, between programs on one node. Some fields were
 * padding in an earlier release, whose programs send 0 there. No request
 * blocks: a client repeats it until the state is final.
 * request.c asserts the layout of a request.  A new value goes into its
 * extension.
 */
#ifndef KEEPER_API_REQUEST_H
#define KEEPER_API_REQUEST_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "fencing/lease_pair.h"
#include "gauss/defect.h"
#include "gauss/files/data_files.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/regions.h"
#include "gauss/settings/replication_access.h"
#include "keeper/api/qdevice.h"
#include "lib/moment.h"
#include "lib/why.h"

/* The keeper dispatches these by the table in request_handler.c. */
enum request_kind {
	/* An agent registers its database; see registration_accept(). Every
	 * monitor repeats this, because the keeper may have been restarted. */
	REQUEST_REGISTER = 1,
	/*
	 * Sent before the instance is stopped on purpose (demote, stop), so
	 * that its end does not count as a failure. The database is not
	 * promoted again until it has followed another primary, or no other
	 * node may be promoted.
	 */
	REQUEST_STAND_DOWN,
	/* After a stop: the keeper stops watching, but keeps the record. */
	REQUEST_UNREGISTER,
	/* A reload-agent action begins (agent_reload.h). The agent registers
	 * only after it has examined the database; until then keepers must not
	 * make Pacemaker compute a new transition. */
	REQUEST_RELOAD,
	/* Requests the permission to promote this node's database. */
	REQUEST_GRANT_ASK,
	/* Returns the state of that request. */
	REQUEST_GRANT_STATE,
	/* The promotion was abandoned: gs_ctl has exited and its file
	 * "failover" is removed. Has no effect if there is no grant. */
	REQUEST_GRANT_OVER,
	/* With request->flag, forbids promotions; without it, allows them
	 * again. */
	REQUEST_PAUSE,
	/* Moves the primary to another node; "" selects the best. DONE when it
	 * has begun; it then ends by itself, with or without success. */
	REQUEST_SWITCHOVER,
	/* Promotes request->node's database even if commits may be lost. */
	REQUEST_FORCE,
	/* With mode=lite, allows the next automatic failover. If REFUSED, the
	 * reason says what is still missing. */
	REQUEST_REARM,
	/* Returns JSON for one database, or for all if no name is given:
	   status_json_print(). */
	REQUEST_STATUS,
	REQUEST_HISTORY,
	/* The quorum device reports its vote and requests the state of this
	 * node: qdevice.h. */
	REQUEST_VOTE_STATUS,
	/*
	 * An administrator confirms that request->node is off, and was off
	 * before it could act alone. Send it first without request->flag, which
	 * only returns the current occasion. Then send it with the flag and
	 * that occasion. DONE: the quorum device is informed.
	 */
	REQUEST_OFF,
	/* Fences request->node. Repeat it until the answer is DONE, with the
	 * proof as its sentence, or REFUSED; WAITING says what is awaited.
	 * database is empty. */
	REQUEST_FENCE,
	/* Lists the configured nodes in the answer's text, one line each:
	 * NAME,ID,on or off. "on" means that its keeper is in the group. */
	REQUEST_FENCE_LIST,
	/* Asks whether this node may have request->node fenced. Repeat it as
	 * REQUEST_FENCE. */
	REQUEST_FENCE_GATE,
	/*
	 * Requests the virtual IP request->address for this node. database is
	 * the one that it belongs to, or "" for any that is registered here.
	 * WAITING: another node may still have the address. If the keeper waits
	 * for that node's lease to expire, around.primary has its name. The
	 * client may report a fencing of that node in node and fenced_at_s;
	 * that ends the wait too, if it came after the node's last echo.
	 */
	REQUEST_ADDRESS_ACQUIRE,
	REQUEST_ADDRESS_LEFT, /* this node has removed the address */
	/*
	 * Another machine answers for request->address, which this node was
	 * granted. Repeat it: WAITING names in around.primary a member that has
	 * the address without permission and is about to remove it; DONE: no
	 * member has it.
	 */
	REQUEST_ADDRESS_CONFLICT,
	/* No cluster manages the database any more, so the next one that adopts
	 * it under this name starts afresh. REFUSED while a node manages it. */
	REQUEST_RELEASE,
	/* Requests a restart or rebuild (request->action) of request->node's
	 * standby. A rebuild copies from the node request->address, if that is
	 * set. DONE when the message was sent; see standby_task_request(). */
	REQUEST_TASK,
	/* The agent begins the task that REQUEST_TASK has requested for its
	 * node. DONE: the sentence names the source of a rebuild; "" for the
	 * primary. See standby_task_claim(). */
	REQUEST_TASK_CLAIM,
	/* A new machine replaces a node: every keeper changes the old address
	 * (request->node) to the new one (request->address) in its database's
	 * settings. */
	REQUEST_NEW_PEER,
	/* Returns the state of the server: struct seen_server. REFUSED if the
	 * keeper has no recent one. */
	REQUEST_SERVER,
	/* The primary here is about to be stopped, and should write a
	 * checkpoint: WAITING while it does. database is "" for all. */
	REQUEST_CHECKPOINT,
	/* Requests the primary's settings for a node on which the database has
	 * never run. action is the offset of the wanted piece. DONE: struct
	 * primary_settings follows. WAITING: the keeper has requested it from
	 * the other nodes. */
	REQUEST_SETTINGS,
	/* All nodes must set the packet filter's rules of local_access=owner
	 * for a database that has no resource yet. The request has owner, and
	 * port and nnodes in its registration. WAITING until all nodes have
	 * reported the rules. */
	REQUEST_CLOSE,
	/* The primary of term request->action takes no new writes for the next
	 * request->deadline_ms: drain_run.h. */
	REQUEST_DRAIN,
	/* The other nodes collect their parts of a gaussha report
	 * (part_transfer.h). request->action is the report's id, and
	 * request->time_span the time that it covers. */
	REQUEST_PARTS,
	REQUEST_REGION, /* action: enum request_region */
	/* Starts request->remote_call on another node: remote_command.h.
	 * action: the id. One byte follows the answer: enum remote_state. */
	REQUEST_REMOTE,
	/* Sent by a start action. DONE means that this start delays a failover;
	 * see start_retry_delays_failover(). */
	REQUEST_FAILOVER_WAITS,
	/* Asks for the node from which this node's standby would be rebuilt, or
	 * with request->flag was last rebuilt. DONE: struct copy_source
	 * follows. WAITING: there is no such node. REFUSED: it is in the other
	 * region. */
	REQUEST_SOURCE,
	/* The agent's rebuild has failed or is not permitted; REQUEST_TAG_ERROR
	 * has the reason. With request->flag, an administrator's order to
	 * rebuild is dropped. */
	REQUEST_REBUILD_ERROR,
};

enum answer_kind {
	ANSWER_DONE = 1,
	ANSWER_REFUSED, /* with a reason */
	/* Answers to GRANT_ASK and GRANT_STATE: */
	ANSWER_NO_GRANT, /* nothing was requested in this run of the keeper */
	/* Repeat the request; the sentence says what is awaited. */
	ANSWER_WAITING,
	/* Promote now, with answer->term. */
	ANSWER_GRANTED,
	/* Stop promoting and demote; then send GRANT_OVER. */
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

/*
 * These are the actions of REQUEST_REGION. With request->flag, a takeover or a
 * return is only checked.
 */

enum request_region {
	/* For the agent: fills in answer->around, and returns the source of a
	 * build in answer->why. */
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
	/* They cannot use the virtual address either. */
	LOCAL_ACCESS_OWNER,
};

#define REQUEST_VERSION          11
#define REQUEST_NAME_MAX         64
#define REQUEST_PATH_MAX         1024
#define REQUEST_DEVICE_MAX       128
#define REQUEST_SYNC_TARGETS_MAX 4
#define REQUEST_SENTENCE_MAX     256
#define REQUEST_TEXT_MAX         128
#define REQUEST_EXTENSION_MAX    1024

/* How many synchronous standbys are required: one entry for each zone, or a
 * single one with zone 0 for all nodes. See decide_sync_set.h. */
struct request_sync_target {
	uint32_t zone, wanted, acks, least;
};

struct request_registration {
	char node[REQUEST_NAME_MAX]; /* this node's name in Pacemaker */
	char datadir[REQUEST_PATH_MAX - REGIONS_TEXT_MAX];
	char regions[REGIONS_TEXT_MAX]; /* part of datadir before 0.5.0 */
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
	union {
		uint32_t ndatabases;
		uint32_t nnodes; /* CLOSE: how many must set the rules */
	};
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

struct request {
	uint32_t version; /* set by client_ask() */
	uint32_t kind;
	char database[REQUEST_NAME_MAX];          /* the resource's name */
	struct request_registration registration; /* REGISTER */
	uint32_t deadline_ms; /* GRANT_ASK: the request expires after that */
	/* One text, whose meaning depends on the kind of request. */
	union {
		/* GRANT_ASK, SWITCHOVER, FORCE, OFF, REGION: for the history */
		char cause[REQUEST_TEXT_MAX];
		char owner[REQUEST_TEXT_MAX]; /* CLOSE: a user's name */
		/* PARTS: "FROM TO", in seconds since 1970 */
		char time_span[REQUEST_TEXT_MAX];
		/* REMOTE: "NODE COMMAND", as numbers */
		char remote_call[REQUEST_TEXT_MAX];
		/* VOTE_STATUS: "NODE MAC" if another host answers for that
		 * node's address; else "". */
		char foreign_host[REQUEST_TEXT_MAX];
	};
	char node[REQUEST_NAME_MAX]; /* SWITCHOVER, FORCE, FENCE, OFF, TASK */
	/* FENCE: enum request_fence_action. TASK: enum request_task. REGISTER:
	 * the enum content of data whose rebuild is held back, or 0, plus
	 * CONTENT_RAN_ALONE. */
	uint32_t action;
	char address[REQUEST_NAME_MAX]; /* ADDRESS_...; TASK: a node's name */
	int64_t fenced_at_s; /* when node was fenced, since 1970; 0: never */
	/* PAUSE: begin the pause, not end it. REGISTER: renew the node
	 * attributes, because a start or a probe sends this and Pacemaker may
	 * have forgotten them, or because the agent deleted the score while no
	 * keeper answered. STAND_DOWN: the instance is not stopped after all.
	 * STATUS: only request new surveys, on all nodes. */
	bool flag;      /* OFF: confirm, do not only ask */
	bool is_reload; /* REGISTER: from reload-agent; agent_reload.h */
	/* REGISTER: the interval, if from a recurring monitor; else 0. */
	uint16_t monitor_s;
	struct qdevice_vote vote; /* VOTE_STATUS */
	union {
		struct qdevice_occasion occasion; /* OFF */
		struct lease_evidence evidence;   /* VOTE_STATUS */
	};
	/* Since 0.7.0.  Use the functions below. */
	unsigned char extension[REQUEST_EXTENSION_MAX];
};

/*
 * The extension is a list of values, each with a tag and a length.  A keeper
 * ignores the tags that it does not know, and before 0.7.0 all of them.  An
 * older client sends none, so zero must mean "not given".
 */

/* Each tag has one meaning and one type in all releases, so only append. */
enum request_tag {
	REQUEST_TAG_END,
	REQUEST_TAG_MONITOR, /* REGISTER: struct request_monitor */
	REQUEST_TAG_ERROR,   /* REBUILD_ERROR: a sentence without its NUL */
};

enum request_disk {
	REQUEST_DISK_UNKNOWN,
	REQUEST_DISK_WORKS,
	REQUEST_DISK_STALLS,
	REQUEST_DISK_FAILS, /* or is full */
};

enum request_silence {
	REQUEST_ANSWERS,
	REQUEST_SILENT,
	REQUEST_SILENT_FOR_LONG, /* silent for degraded_tries monitors */
};

/* What a monitor has found. Since 0.8.0. */
struct request_monitor {
	struct moment probed_at; /* the beginning of its test of the disks */
	uint16_t interval_s;
	uint8_t disk;       /* enum request_disk */
	uint8_t silence;    /* enum request_silence */
	uint8_t is_primary; /* role when the server last answered */
	uint8_t is_stuck;   /* its process is stopped, or stuck in the kernel */
};

/* Appends a value.  Returns false if it does not fit. */
bool request_extend(struct request *request, enum request_tag tag,
    const void *value, size_t size);

/* Copies at most size bytes of the value, and zeroes the rest.  Returns false
 * if the request lacks it.  The caller must validate the value. */
bool request_read_extension(const struct request *request, enum request_tag tag,
    void *ret_value, size_t size);

/* Returns how many of the request's bytes must be sent. */
size_t request_used_size(const struct request *request);

#define ANSWER_TEXT_MAX 98304

/* Facts that an agent cannot observe on its node, from
 * registration_surroundings(). */
struct answer_surroundings {
	/* The postmaster has died, and Pacemaker has just been informed. */
	bool death_is_reported;
	uint8_t task; /* enum request_task requested for this node */
	/* The standby's WAL has a term that this cluster never granted: it
	 * cannot follow any primary here, and openGauss does not report why. */
	bool is_foreign;
	/* ADDRESS_ACQUIRE: the address's former holder has just removed it, or
	 * was fenced. */
	bool is_vacated;
	uint32_t nprimaries; /* reported primaries, including this node */
	/* The primary with the highest term; "" if there is none, or if two
	 * have that term. */
	char primary[REQUEST_NAME_MAX];
	uint64_t primary_term;
	/* The WAL position at which the first primary after this node's term
	 * began; 0: unknown. */
	uint64_t fork_lsn;
	/* No rule in the record relies on the data that a rebuild would
	 * destroy. Otherwise build_veto has the reason. */
	bool may_build;
	struct why build_veto;
	/* With regions: the enum role that this standby must have. */
	uint8_t role;
	bool builds_from_leader, keeps_copy, sees_server;
	uint8_t content; /* enum content; stored facts unless sees_server */
	bool is_replicated, is_astray; /* see own_data_fill_answer() */
};

struct answer {
	uint32_t version;
	uint32_t kind;
	uint64_t term;
	/* REFUSED, WAITING, WITHDRAWN: the reason. DONE of REGISTER: "", or a
	 * problem that is no failure ("commits wait: ..."). */
	struct why why;
	struct answer_surroundings around; /* REGISTER */
	struct qdevice qdevice;            /* VOTE_STATUS */
	/* OFF: the current occasion, the time since that node was last in
	 * contact in a view, and the time since it may have begun to act
	 * alone. */
	struct qdevice_occasion occasion;
	int64_t heard_ms, alone_ms;
	uint32_t ntext; /* length of the text that follows: STATUS, HISTORY */
	/* REGISTER: the monitor must not report a failure although the primary
	 * does not answer. A keeper before 0.8.0 sends 0. */
	uint32_t keeps_primary;
};

/*
 * This is the state in which the keeper last saw the database server: the text
 * of its answer to REQUEST_SERVER.
 *
 * A client that only needs this state need not connect to the database or load
 * libpq, which was half of the cost of a monitor action.
 */

struct seen_server {
	int32_t pid; /* of the postmaster */
	struct server_state state;
};

/* The text of the answer to REQUEST_SOURCE. A later release may only add
 * members at the end. */
struct copy_source {
	char name[REQUEST_NAME_MAX];
	char host[REQUEST_NAME_MAX]; /* as in replconninfo; "": unknown */
	bool examines_files;         /* false before 0.8.0 */
	struct defect defect;
	struct examined_files files;
};

#endif

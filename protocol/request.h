/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * request.h - requests of agents and tools to the keeper of their node, and its
 * answers.
 *
 * Plain values of fixed size, between programs on one node. Some fields were
 * padding in older GaussHA versions, whose programs send 0 there. No request
 * blocks: a client repeats its request until the answer is final. request.c
 * asserts the layout of a request. A new value goes into request.extension.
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
	/*
	 * Sent after a stop action: the keeper stops watching the server, but
	 * keeps the database's record.
	 */
	REQUEST_UNREGISTER,
	/* A reload-agent action begins (agent_reload.h). The agent registers
	 * only after it has examined the database; until then keepers must not
	 * make Pacemaker compute a new transition. */
	REQUEST_RELOAD,
	/* Requests the permission to promote this node's database. */
	REQUEST_GRANT_ASK,
	/*
	 * Returns the state of the promotion that REQUEST_GRANT_ASK has
	 * requested.
	 */
	REQUEST_GRANT_STATE,
	/* The promotion was abandoned: gs_ctl has exited and its file
	 * "failover" is removed. Has no effect if there is no grant. */
	REQUEST_GRANT_OVER,
	/* With request->flag, forbids promotions; without it, allows them
	 * again. */
	REQUEST_PAUSE,
	/*
	 * Moves the primary to request->node; "" selects the best standby. The
	 * answer is DONE once the switchover has begun; it then ends by itself,
	 * with or without success. Repeat the request while the answer is
	 * WAITING: the standby must first show that it receives WAL.
	 */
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
	 * before it could act alone. Send the request first without
	 * request->flag; the answer then only describes the present situation
	 * in `occasion`. Then send it with the flag and that occasion. DONE:
	 * the quorum device is informed.
	 */
	REQUEST_OFF,
	/*
	 * Fences request->node. Repeat the request until the answer is DONE or
	 * REFUSED. answer->why has the proof for DONE, and what the keeper
	 * waits for with WAITING. request->database is empty.
	 */
	REQUEST_FENCE,
	/* Lists the configured nodes in the answer's text, one line each:
	 * NAME,ID,on or off. "on" means that its keeper is in the group. */
	REQUEST_FENCE_LIST,
	/*
	 * Asks whether this node may have request->node fenced by another
	 * device. Repeat the request until the answer is DONE or REFUSED.
	 */
	REQUEST_FENCE_GATE,
	/*
	 * Requests the virtual IP request->address for this node.
	 * request->database is the database to which the address belongs, or ""
	 * for any that is registered here. WAITING: another node may still have
	 * the address. If the keeper waits for that node's lease to expire,
	 * answer->around.primary has that node's name. The client may report a
	 * fencing of that node in request->node and fenced_at_s. That ends the
	 * wait too, if the fencing came after the node's last lease request.
	 */
	REQUEST_ADDRESS_ACQUIRE,
	REQUEST_ADDRESS_LEFT, /* this node has removed the address */
	/*
	 * Reports that another machine answers for request->address, which the
	 * keeper has granted to this node. Repeat the request while the answer
	 * is WAITING: around.primary then names a member that has the address
	 * without permission and is about to remove it. DONE: no member has the
	 * address.
	 */
	REQUEST_ADDRESS_CONFLICT,
	/*
	 * No cluster manages the database any more, so the keepers forget it,
	 * and a database that is later adopted under this name starts afresh.
	 * REFUSED while a node manages it.
	 */
	REQUEST_RELEASE,
	/* Requests a restart or rebuild (request->action) of request->node's
	 * standby. A rebuild copies from the node request->address, if that is
	 * set. DONE when the message was sent; see standby_task_request(). */
	REQUEST_TASK,
	/*
	 * The agent begins the restart or rebuild that REQUEST_TASK has
	 * requested for its node. With DONE, answer->why names the node to
	 * rebuild from, or is "" for the primary. See standby_task_claim().
	 */
	REQUEST_TASK_CLAIM,
	/* A new machine replaces a node: every keeper changes the old address
	 * (request->node) to the new one (request->address) in its database's
	 * settings. */
	REQUEST_NEW_PEER,
	/*
	 * Returns the state of the server: struct seen_server. REFUSED if the
	 * keeper has not observed the server recently.
	 */
	REQUEST_SERVER,
	/* The primary here is about to be stopped, and should write a
	 * checkpoint: WAITING while it does. database is "" for all. */
	REQUEST_CHECKPOINT,
	/*
	 * Requests the primary's settings for a node on which the database has
	 * never run. They are sent in pieces, and request->action is the offset
	 * of the wanted piece. DONE: struct primary_settings follows. WAITING:
	 * the keeper has requested that piece from the other nodes.
	 */
	REQUEST_SETTINGS,
	/*
	 * Makes all nodes set the packet filter's rules of local_access=owner,
	 * for a database that has no resource yet. The client fills in
	 * request->owner, registration.port and registration.nnodes. WAITING
	 * until all nodes have reported the rules.
	 */
	REQUEST_CLOSE,
	/*
	 * Makes the primary of term request->action accept no new writes for
	 * the next request->deadline_ms: drain_run.h.
	 */
	REQUEST_DRAIN,
	/* The other nodes collect their parts of a gaussha report
	 * (part_transfer.h). request->action is the report's id, and
	 * request->time_span the time that it covers. */
	REQUEST_PARTS,
	/*
	 * A request about the second region; request->action is an enum
	 * request_region.
	 */
	REQUEST_REGION,
	/*
	 * Starts request->remote_call on another node: remote_command.h.
	 * request->action is the id of the call. One byte follows the answer:
	 * enum remote_state.
	 */
	REQUEST_REMOTE,
	/*
	 * Sent by a start action, to ask whether a failover is waiting for that
	 * action to end. DONE means that it is; see
	 * start_retry_delays_failover().
	 */
	REQUEST_FAILOVER_WAITS,
	/*
	 * Asks for the node from which this node's standby would be rebuilt, or
	 * with request->flag was last rebuilt. DONE: struct copy_source
	 * follows. WAITING: there is no such node. REFUSED: that node is in the
	 * other region.
	 */
	REQUEST_SOURCE,
	/* The agent's rebuild has failed or is not permitted; REQUEST_TAG_ERROR
	 * has the reason. With request->flag, an administrator's order to
	 * rebuild is dropped. */
	REQUEST_REBUILD_ERROR,
	/* The agent has found that the ordered rebuild can succeed, so the
	 * standby may now leave the synchronous ones. */
	REQUEST_REBUILD_CHECKED,
	/*
	 * Like REQUEST_SWITCHOVER, but the primary stays. DONE: around.primary
	 * names the node that would take over, or is "" and answer->why has the
	 * reason. A keeper before 0.8.0 answers REFUSED.
	 */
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

/*
 * The values of request->action for REQUEST_REGION. With request->flag, the
 * keeper only checks whether a takeover or a follow is allowed.
 */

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
#define REQUEST_EXTENSION_MAX    1024

/* How many synchronous standbys are required: one entry for each zone, or a
 * single one with zone 0 for all nodes. See decide_sync_set.h. */
struct request_sync_target {
	uint32_t zone, wanted, acks, least;
};

struct request_registration {
	char node[REQUEST_NAME_MAX]; /* this node's name in Pacemaker */
	char datadir[REQUEST_PATH_MAX - REGIONS_TEXT_MAX];
	/*
	 * The resource parameter "regions". Before 0.5.0, these bytes were the
	 * end of the member datadir.
	 */
	char regions[REGIONS_TEXT_MAX];
	char gausshome[REQUEST_PATH_MAX - REPLICATION_ACCESS_MAX - 4];
	char replication_access[REPLICATION_ACCESS_MAX];
	/*
	 * How much WAL a failover may lose; 0: none. Before 0.5.0, these bytes
	 * were the end of the member gausshome.
	 */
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
	union {
		uint32_t ndatabases;
		/* REQUEST_CLOSE: how many nodes must set the filter's rules. */
		uint32_t nnodes;
	};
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

struct request {
	uint32_t version; /* set by client_ask() */
	uint32_t kind;
	char database[REQUEST_NAME_MAX];          /* the resource's name */
	struct request_registration registration; /* REGISTER */
	/* REQUEST_GRANT_ASK: the request expires after this time. */
	uint32_t deadline_ms;
	/* One text, whose meaning depends on the kind of request. */
	union {
		/*
		 * GRANT_ASK, SWITCHOVER, FORCE, OFF, REGION: the cause to be
		 * entered in the history
		 */
		char cause[REQUEST_TEXT_MAX];
		char owner[REQUEST_TEXT_MAX]; /* CLOSE: a user's name */
		/* PARTS: "FROM TO", in seconds since 1970 */
		char time_span[REQUEST_TEXT_MAX];
		/* REMOTE: "NODE COMMAND", as numbers */
		char remote_call[REQUEST_TEXT_MAX];
		/*
		 * VOTE_STATUS: "NODE MAC" if another host answers ARP requests
		 * for a missing node's address; else "".
		 */
		char foreign_host[REQUEST_TEXT_MAX];
	};
	char node[REQUEST_NAME_MAX]; /* SWITCHOVER, FORCE, FENCE, OFF, TASK */
	/*
	 * The meaning depends on the kind of request. FENCE: enum
	 * request_fence_action. TASK: enum request_task. REGISTER: if the
	 * rebuild of this node's data is held back, the data's enum content,
	 * else 0; CONTENT_RAN_ALONE may be added to either. SWITCHOVER and its
	 * trial: a new number that is the same in each repetition; a client
	 * before 0.8.0 sends 0, and never gets WAITING.
	 */
	uint32_t action;
	/*
	 * REQUEST_ADDRESS_*: the virtual IP. REQUEST_TASK: the node to rebuild
	 * from.
	 */
	char address[REQUEST_NAME_MAX];
	/* When `node` was fenced, in seconds since 1970; 0: never. */
	int64_t fenced_at_s;
	/*
	 * If set, the meaning depends on the kind of request. PAUSE: begin the
	 * pause instead of ending it. REGISTER: set the node attributes again,
	 * because Pacemaker may have forgotten them before a start or a probe,
	 * or because the agent deleted the promotion score while no keeper
	 * answered. STAND_DOWN: the instance is not stopped after all. STATUS:
	 * only make all nodes read their disk usage, settings and similar facts
	 * again (gauss/survey.h). OFF: confirm that the node is off, instead of
	 * only asking.
	 */
	bool flag;
	bool is_reload; /* REGISTER: from reload-agent; agent_reload.h */
	/*
	 * REGISTER: the interval of the recurring monitor that sends the
	 * request; 0 for any other action.
	 */
	uint16_t monitor_s;
	struct qdevice_vote vote; /* VOTE_STATUS */
	union {
		struct qdevice_occasion occasion; /* OFF */
		struct lease_evidence evidence;   /* VOTE_STATUS */
	};
	/*
	 * Further values, each with an enum request_tag; since 0.7.0. Use
	 * request_extend() and request_read_extension().
	 */
	unsigned char extension[REQUEST_EXTENSION_MAX];
};

/*
 * request.extension is a list of values, each with a tag and a length. A keeper
 * ignores the tags that it does not know; a keeper before 0.7.0 ignores all. An
 * older client sends no values, so a value of zero must mean "not given".
 */

/*
 * Each tag has one meaning and one type in all GaussHA versions, so add new
 * tags only at the end.
 */
enum request_tag {
	REQUEST_TAG_END,
	REQUEST_TAG_MONITOR, /* REGISTER: struct request_monitor */
	REQUEST_TAG_ERROR,   /* REBUILD_ERROR: a sentence without its NUL */
	/* REGISTER: the byte 1 if the agent keeps rows of unlogged tables */
	REQUEST_TAG_SAVED_ROWS,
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

/* What a monitor has found. Since 0.8.0. */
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
	/*
	 * The postmaster has died, and the keeper has just reported that to
	 * Pacemaker.
	 */
	bool death_is_reported;
	uint8_t task; /* enum request_task requested for this node */
	/*
	 * The standby's WAL has a term that this cluster never granted: the
	 * standby cannot follow any primary of this cluster, and openGauss does
	 * not report why.
	 */
	bool is_foreign;
	/* ADDRESS_ACQUIRE: the address's former holder has just removed it, or
	 * was fenced. */
	bool is_vacated;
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
	 * repeat; the time since request->node was last in contact in a view;
	 * and the time since that node may have begun to act alone.
	 */
	struct qdevice_occasion occasion;
	int64_t heard_ms, alone_ms;
	uint32_t ntext; /* length of the text that follows: STATUS, HISTORY */
	/* REGISTER: the monitor must not report a failure although the primary
	 * does not answer. A keeper before 0.8.0 sends 0. */
	uint16_t keeps_primary;
	/* REGISTER: the ordered rebuild waits for REQUEST_REBUILD_CHECKED. A
	 * keeper before 0.8.0 sends 0. */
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
	/* The member `files` is valid. Keepers before 0.8.0 send false. */
	bool examines_files;
	struct defect defect;
	struct examined_files files;
};

#endif

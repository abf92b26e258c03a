/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * request_kind.h - the kinds of requests to a keeper and of its answers; their
 * contents are in request.h.
 */
#ifndef KEEPER_API_REQUEST_KIND_H
#define KEEPER_API_REQUEST_KIND_H

enum request_kind {
	/* An agent registers its database. Sent again by every monitor, because
	 * a keeper that was restarted knows nothing of it. */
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
	/* A reload-agent action begins: agent_reload.h. It registers after it
	 * has examined the database; until then keepers must not make Pacemaker
	 * compute a new transition. */
	REQUEST_RELOAD,
	/* Requests the permission to promote this node's database. */
	REQUEST_GRANT_ASK,
	/* Returns the state of that request. */
	REQUEST_GRANT_STATE,
	/* The promotion was abandoned: gs_ctl has ended and its file is
	 * removed. Has no effect if there is none. */
	REQUEST_GRANT_OVER,
	/* Forbids promotions until the pause ends: request->flag. */
	REQUEST_PAUSE,
	/* Moves the primary to another node; "" selects the best. DONE when it
	 * has begun; it then ends by itself, with or without success. */
	REQUEST_SWITCHOVER,
	/* Promotes that node's database even if commits may be lost. */
	REQUEST_FORCE,
	/* mode=lite: allows the next automatic failover. REFUSED: what is still
	 * missing. */
	REQUEST_REARM,
	/* Returns JSON for one database, or for all if no name is given. */
	REQUEST_STATUS,
	REQUEST_HISTORY,
	/* The quorum device reports its vote and requests the state of this
	 * node: qdevice.h. */
	REQUEST_STANDING,
	/*
	 * An administrator confirms that request->node is off, and was off
	 * before it could act alone. With request->flag and in the situation
	 * request->occasion, which the answer to the same request without the
	 * flag contains. DONE: the quorum device is informed.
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
	 * Requests request->address for this node. database: the one that it
	 * belongs to, or "" for any that is registered here. WAITING: another
	 * node may still have the address. If that node's lease is awaited,
	 * around.primary has its name; a fencing of it after its last echo,
	 * reported in node and fenced_at_s, counts as well.
	 */
	REQUEST_ADDRESS_TAKE,
	REQUEST_ADDRESS_LEFT, /* this node has removed it */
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
	/* Has request->node's standby restarted or rebuilt: request->action.
	 * Rebuilt from the node request->address, if it is set. DONE when its
	 * keeper was informed; its agent does it at the next monitor. */
	REQUEST_TASK,
	/* The agent begins the task that REQUEST_TASK has requested for its
	 * node. DONE: the sentence names the source of a rebuild; "" for the
	 * primary. */
	REQUEST_TASK_TAKE,
	/* A new machine (request->address) replaces the old address in
	   request->node: every keeper reconfigures its database. */
	REQUEST_NEW_PEER,
	/* Returns the state of the server: struct seen_server. REFUSED if the
	 * keeper has no recent one. */
	REQUEST_SERVER,
	/* The primary here is about to be stopped: WAITING while it writes its
	 * dirty pages. database: "" for all. */
	REQUEST_CHECKPOINT,
	/* The database has never run on this node. action: the offset of the
	 * wanted piece. DONE: struct primary_settings follows. WAITING: the
	 * keeper has requested it from the others. */
	REQUEST_SETTINGS,
	/* All nodes must set the rules of local_access=owner for a database
	 * that has no resource yet. registration: port, ndatabases; cause: the
	 * owner's name. WAITING until all have reported them. */
	REQUEST_CLOSE,
	/* The primary of term request->action takes no new writes for the next
	 * request->deadline_ms: drain_run.h. */
	REQUEST_DRAIN,
	/* The other nodes collect their parts of the report request->action:
	 * part_transfer.h. Its time span is request->cause, "FROM TO" in
	 * seconds since 1970. */
	REQUEST_PARTS,
	REQUEST_REGION, /* request_region.h */
	/* Starts a command on another node: remote_command.h.  action: the id;
	 * cause: "NODE COMMAND" as numbers.  One byte follows the answer: enum
	 * remote_state. */
	REQUEST_REMOTE,
};

enum answer_kind {
	ANSWER_DONE = 1,
	ANSWER_REFUSED, /* with a reason */
	/* Answers to GRANT_ASK and GRANT_STATE: */
	ANSWER_NO_GRANT, /* nothing was requested in this life of the keeper */
	/* Repeat the request; the sentence says what is awaited. */
	ANSWER_WAITING,
	/* Promote now, with answer->term. */
	ANSWER_GRANTED,
	/* Stop promoting and demote; then send GRANT_OVER. */
	ANSWER_WITHDRAWN,
	/* The database is the primary and its synchronous standbys are set:
	 * commits return. */
	ANSWER_WRITABLE,
};

enum request_task {
	REQUEST_TASK_NONE,
	REQUEST_TASK_RESTART,
	REQUEST_TASK_REBUILD,
};

/* What happens to a node that is fenced with its own help. */
enum request_fence_action {
	REQUEST_FENCE_ACTION_REBOOT,
	REQUEST_FENCE_ACTION_OFF,
	/* The node stays on, with everything stopped. */
	REQUEST_FENCE_ACTION_ISOLATE,
};

#endif

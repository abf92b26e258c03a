/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * view.h - the protocol that keeps the record the same on all nodes.
 *
 * A view is a numbered group of keepers that has a majority and agrees on the
 * record. It is formed in three rounds, and all members must answer each:
 *
 * 1. Greeting: send the highest view number that this node has promised.
 * 2. Promise: promise to join no lower view, and send the stored record.
 * 3. Install: store the newest of these records.
 *
 * When a node has received all answers to the last round, its view is active.
 * Only an active view may decide. An update of the record is one more round. If
 * the group changes, the protocol starts again. An interrupted update is
 * adopted if a member of the new view has stored it, and is lost otherwise.
 *
 * The functions are pure: they take events and return effects. The caller
 * carries out the effects in order and reports their results, with at most one
 * write pending. Corosync must deliver messages and group changes of a ring in
 * the same order to all members, including the sender.
 */
#ifndef KEEPER_CORE_RECORD_VIEW_H
#define KEEPER_CORE_RECORD_VIEW_H

#include "keeper/core/record/decide_view.h"

enum message_kind {
	MESSAGE_GREETING = 1,
	MESSAGE_PROMISE,
	MESSAGE_INSTALLED,
	MESSAGE_UPDATE,
	MESSAGE_STORED,
};

struct message {
	enum message_kind kind;
	uint32_t sender;
	struct ring ring;
	uint64_t attempt;         /* counts the attempts to form a view */
	struct greeting greeting; /* only for MESSAGE_GREETING */
	/* For MESSAGE_PROMISE, _INSTALLED and _STORED. */
	uint64_t view;
	uint64_t seq;         /* only for MESSAGE_STORED */
	struct record record; /* for MESSAGE_PROMISE and MESSAGE_UPDATE */
};

enum view_effect {
	VIEW_WRITE,       /* write view->writing to the disk and sync it */
	VIEW_SEND,        /* send message to the group */
	VIEW_BEGINS,      /* the view is active */
	VIEW_ENDS,        /* the view is no longer active */
	VIEW_CHANGED,     /* all members have stored an update */
	VIEW_UPDATE_DONE, /* this node's own update is complete */
	/* This node's update was rejected: another came first. */
	VIEW_UPDATE_REFUSED,
	/*
	 * This node's update was interrupted; the next view shows whether it
	 * took effect.
	 */
	VIEW_UPDATE_UNKNOWN,
	/*
	 * This node's disk has failed or recovered: leave the process group and
	 * join it again.
	 */
	VIEW_LEAVE,
};

#define VIEW_EFFECTS_MAX 6

struct view_effects {
	unsigned n;
	enum view_effect effects[VIEW_EFFECTS_MAX];
	/* The message for VIEW_SEND; an event sends at most one. */
	struct message message;
};

enum view_phase {
	VIEW_OUT,
	VIEW_GREETING,
	VIEW_PROMISING,
	VIEW_INSTALLING,
	VIEW_ACTIVE,
};

struct view {
	uint32_t self;
	/*
	 * This node's record and promise as they are on its disk. While the
	 * disk fails, they are only in memory.
	 */
	struct stored_state stored;
	struct stored_state writing; /* the pending write, if is_writing */
	bool is_writing;
	bool disk_fails; /* the last write failed */
	/*
	 * The disk had failed when this group formed, so the record is kept
	 * only in memory.
	 */
	bool is_volatile;
	struct partition_group group;
	struct partition_verdict verdict;
	enum view_phase phase;
	bool was_active;  /* VIEW_BEGINS was reported, and no VIEW_ENDS since */
	bool has_sent;    /* this node's message of this round was sent */
	uint64_t attempt; /* increases with each change of the group */
	uint64_t number;  /* the view's number; valid from VIEW_PROMISING on */
	uint32_t greeted; /* bit i: group.nodes[i] has greeted */
	/* Bit i: group.nodes[i] has answered the present round. */
	uint32_t answered;
	struct greeting greetings[PARTITION_NODES_MAX];
	/* The record to be installed, or the pending update. */
	struct record next;
	bool updating; /* an update was delivered and is not complete */
	bool is_own;   /* this node has requested the update */
	/* This node has sent an update, and awaits its result. */
	bool requested;
};

/* from_disk is the stored state, or NULL if this node has none yet. */
void view_init(
    struct view *view, uint32_t self, const struct stored_state *from_disk);

/*
 * Call when Corosync's process group or its ring has changed. The group's nodes
 * must be in ascending order.
 */
void view_on_group(struct view *view, const struct partition_group *group,
    struct view_effects *ret_effects);

void view_on_verdict(struct view *view, const struct partition_verdict *verdict,
    struct view_effects *ret_effects);

void view_on_message(struct view *view, const struct message *message,
    struct view_effects *ret_effects);

/*
 * Reports the result of the write that VIEW_WRITE requested. After a failure
 * the node leaves the group and rejoins as a volatile member, which keeps the
 * record only in memory and does not count toward the majority. It can join
 * only if the others have a majority without it.
 */
void view_on_written(
    struct view *view, bool ok, struct view_effects *ret_effects);
void view_retry_disk(struct view *view, struct view_effects *ret_effects);

/*
 * Sends this node's greeting again if its record has begun to count toward the
 * majority (stored_state.counts) during the active view. Keepers of every
 * GaussHA version replace the earlier greeting with the new one.
 */
void view_announce_witness(struct view *view, struct view_effects *ret_effects);

/* Requests an update of the record. next is a changed copy of view_record().
 * The request is refused if that is NULL now, another request is pending, or
 * the record has changed. The result is one of the three UPDATE effects. */
void view_request(struct view *view, const struct record *next,
    struct view_effects *ret_effects);

bool view_is_active(const struct view *view);

/*
 * Returns the nodes of which the present group needs a majority, according to
 * the newest record that this node knows.
 */
const struct electors *view_electors(const struct view *view);

/*
 * True if the keepers that have greeted have a majority, so that the view can
 * become active as soon as corosync has quorum.
 */
bool view_has_majority(const struct view *view);

/*
 * Returns the record on which decisions may be based. NULL without an active
 * view, and while an update is pending, because the update's result is unknown.
 */
const struct record *view_record(const struct view *view);

/* Returns a message for users that explains why view_record() is NULL. */
const char *view_why_no_record(const struct view *view);

/* The stored record, also without an active view; it may be outdated. */
const struct record *view_last_record(const struct view *view);

/* The combined state of all databases' views. */
struct view_summary {
	const struct record *record; /* NULL: no database yet */
	bool is_active;
	bool is_common; /* all databases have the same members */
};

#endif

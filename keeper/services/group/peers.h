/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * peers.h - the last report of every member of the group. It is the same on
 * every node, since all receive the same reports in the same order.
 *
 * Pure; the clock is an argument. Decisions use neither old reports nor those
 * from before the last change of the group, because the sender may be gone, or
 * may have been gone in between. Such reports are kept for display.
 */
#ifndef KEEPER_SERVICES_GROUP_PEERS_H
#define KEEPER_SERVICES_GROUP_PEERS_H

#include "keeper/core/record/record.h"
#include "keeper/services/group/report.h"
#include "keeper/services/group/wal_progress.h"
#include "lib/moment.h"

struct sender;

#define REPORT_OLD_MS 3000

enum peers_presence {
	PEERS_REPORTING, /* its report is current */
	PEERS_OLD,       /* no report for REPORT_OLD_MS or the tolerance */
	PEERS_WAITING,   /* a member without a report since the group changed */
	PEERS_AWAY,      /* it has reported, and is no member now */
};

struct peer {
	uint32_t node; /* 0: free */
	bool is_member;
	bool has_report; /* it has reported at least once */
	bool is_current; /* received since the group changed */
	bool has_run;    /* it has reported a running server since it joined */
	struct moment received_at;
	unsigned tolerance_s; /* in effect at received_at */
	/* When it first reported its present WAL position. */
	struct moment moved;
	/* When it first opened a stream at that position; 0: it has not. */
	struct moment stream_opened;
	/* Since when the primary has been ahead of this standby's position. */
	struct moment lacks_since;
	struct report report;
	struct replay_progress replay; /* of a standby */
	struct wal_rate rate;
};

struct peers {
	unsigned tolerance_s; /* fencing/tolerance.h */
	unsigned npeers;      /* by ascending node */
	struct peer peer[PARTITION_NODES_MAX];
};

void peers_init(struct peers *peers);

/* Sets the members of the group. */
void peers_regroup(struct peers *peers, const uint32_t nodes[], unsigned n);

/* Stores a report. Returns false if the sender is not a member. */
bool peers_post(
    struct peers *peers, const struct report *report, struct moment now);

enum peers_presence peers_presence(const struct peer *peer, struct moment now);

/* Returns NULL for a node that has never reported. */
const struct peer *peers_get(const struct peers *peers, uint32_t node);

/* Returns the node with this name, or NULL. */
const struct peer *peers_named(const struct peers *peers, const char *name);

/* Returns the node's report if it is current, otherwise NULL. */
const struct report *peers_find(
    const struct peers *peers, uint32_t node, struct moment now);

/* Returns the current report with the lowest node above this one, or NULL. */
const struct report *peers_after(
    const struct peers *peers, uint32_t node, struct moment now);

/* Loops over the current reports, by ascending node. */
#define PEERS_EACH_REPORTING(each, peers, now)                                 \
	for (const struct report *(each) = peers_after(peers, 0, now);         \
	     (each) != NULL; (each) = peers_after(peers, (each)->node, now))

/* Returns true if every member has a current report. */
bool peers_all_reporting(const struct peers *peers, struct moment now);

/* Returns true if every member has reported its release, and none is 0.1.0,
 * which refuses packets that are longer than it expects. */
bool peers_accept_more(const struct peers *peers);

/* Returns the node's name; "node 3" until it has reported. Valid until the
 * fourth call after it. */
const char *peers_name(const struct peers *peers, uint32_t node);

const char *peers_presence_text(enum peers_presence presence);

/*
 * Returns the current report of the primary, or NULL. Of two primaries it
 * returns the one with the higher term.
 */
const struct report *peers_primary(
    const struct peers *peers, struct moment now);

/* Returns true if a primary commits although its keeper cannot query it. */
bool peers_have_locked_primary(const struct peers *peers, struct moment now);

/*
 * Returns true if this standby has been behind the primary for some seconds
 * without receiving WAL. Its stream may still look open, because a connection
 * outlasts a cut link for long.
 */
bool peers_is_cut_off(
    const struct peers *peers, uint32_t node, struct moment now);

/*
 * Returns true if this standby receives WAL and is close to the primary's
 * position.
 */
bool peers_is_near(
    const struct peers *peers, const struct report *report, struct moment now);

/* Returns the node whose database streams under this name, or NULL. */
const struct peer *peers_sender(
    const struct peers *peers, const struct sender *sender);

/* Returns a function that maps a node's number to its name. Valid until the
 * next call. */
const char *(*peers_names(const struct peers *peers))(uint32_t node);

#endif

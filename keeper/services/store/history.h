/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * history.h - the list of completed promotions: when, from which node, to which
 * node, and why. A promotion that may lose commits is recorded as soon as it
 * is granted, with the time of the grant.
 *
 * Keeps the newest HISTORY_MAX, in order of their terms. A term is granted only
 * once, so the histories of several keepers can be merged by term.
 */
#ifndef KEEPER_SERVICES_STORE_HISTORY_H
#define KEEPER_SERVICES_STORE_HISTORY_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/lsn.h"
#include "gauss/sessions/session.h"
#include "keeper/services/store/loss_cause.h"

#define HISTORY_MAX       32
#define HISTORY_NAME_MAX  64
#define HISTORY_CAUSE_MAX 128

/*
 * Releases before 0.8.0 recognize a possible loss by these words.
 */

/* The beginning of the cause of a promotion that has turned out to lack
 * commits. The original cause follows after a semicolon. */
#define HISTORY_LOST "acknowledged commits were lost"
/* The beginning of the cause of a takeover that max_lag_bytes has allowed. */
#define HISTORY_LAG "max_lag_bytes: lost "
/* Begins the cause if an administrator had started the promoted server. */
#define HISTORY_BY_HAND "it was started by hand"

struct reader;

/* Why a promotion may have lost commits. These bits are stored and sent. */
enum history_risk {
	HISTORY_WAS_FORCED = 1 << 0,
	HISTORY_WITHIN_LAG = 1 << 1, /* max_lag_bytes has allowed a loss */
	HISTORY_RAN_ALONE = 1 << 2,  /* the server had been started by hand */
	HISTORY_HAS_LOST = 1 << 3,   /* a node has shown the missing commits */
};

/* The node that the status or a switchover had announced, if another one was
 * promoted. */
struct passed_over {
	char node[HISTORY_NAME_MAX]; /* "": none */
	unsigned reason;             /* enum passing_reason */
};

struct promotion_details {
	unsigned risks;   /* enum history_risk; 0: it has lost nothing */
	struct loss loss; /* for HISTORY_WITHIN_LAG */
	struct passed_over passed_over;
};

struct promotion_entry {
	uint64_t term;
	int64_t when_s; /* end of the promotion, since 1970 */
	/* The previous primary; "" for the first one. */
	char from[HISTORY_NAME_MAX];
	char to[HISTORY_NAME_MAX];
	char cause[HISTORY_CAUSE_MAX]; /* for people; decisions use the details
					*/
	struct promotion_details details;
	struct lsn lsn;       /* end of the new primary's WAL at its grant */
	unsigned duration_ms; /* time without a primary that accepts commits */
	/* This node knows that the metadatabase has this entry. */
	bool is_exported;
};

struct history {
	unsigned n;
	struct promotion_entry entries[HISTORY_MAX];
	/* The metadatabase that has the exported entries. */
	char exported_to[CONNINFO_MAX];
};

/* Returns false if the term is known or older than a full list. Otherwise the
 * entry may replace the oldest one. */
bool history_add(struct history *history, const struct promotion_entry *entry);

/* Adds to the cause that this node had acknowledged WAL up to that position.
 * Returns false without a change if the cause names a loss already. */
bool history_name_loss(
    struct promotion_entry *entry, const char *node, struct lsn to);

/* Adds to the cause that the node has ended n sessions, and names one as far as
 * there is room. Returns false without a change if the cause names that node's
 * sessions already, or is full. */
bool history_name_readers(struct promotion_entry *entry, const char *node,
    const struct reader *reader, uint32_t n);

/*
 * Updates a known promotion from another copy of its entry: takes a longer
 * duration, and a cause that names a loss or extends the known one. Returns
 * true if anything has changed.
 */
bool history_amend(
    struct history *history, const struct promotion_entry *entry);

/* Sets the metadatabase to export to. Returns true if it has changed. Then all
 * entries must be exported again. */
bool history_export_to(struct history *history, const char *conninfo);

/*
 * Marks an entry as exported. Returns false if it is unknown or already marked.
 */
bool history_mark(struct history *history, uint64_t term, int64_t when_s);

unsigned history_count_unexported(const struct history *history);

/* True if the promotion may have lost acknowledged commits. */
bool history_may_have_lost(const struct promotion_entry *entry);

#endif

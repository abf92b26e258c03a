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

#define HISTORY_MAX       32
#define HISTORY_NAME_MAX  64
#define HISTORY_CAUSE_MAX 128

/* history_imply() recognizes a possible loss by the next three texts. */

/*
 * The cause begins with this text if the new primary has turned out to lack
 * commits. The original cause follows after a semicolon.
 */
#define HISTORY_LOST "acknowledged commits were lost"
/* The cause begins with this text if max_lag_bytes has allowed the takeover. */
#define HISTORY_LAG "max_lag_bytes: lost "
/*
 * The cause begins with this text if an administrator had started the promoted
 * server.
 */
#define HISTORY_BY_HAND "it was started by hand"

/* The cause if the former primary, whose name is the argument, was absent. */
#define HISTORY_ABSENT "%.63s was not in the cluster"

struct reader;

/* What has ended a node's service. The values of this enum are stored and sent
 * to other nodes, so they must not change.
 */
enum ending_kind {
	/*
	 * The node has never served, or its GaussHA version does not report
	 * what ended its service.
	 */
	ENDING_UNKNOWN,
	ENDING_NONE,    /* the node still serves or streams */
	ENDING_STOPPED, /* an agent has stopped the server */
	ENDING_DIED,
	ENDING_HUNG,    /* the server did not answer */
	ENDING_RESET,   /* the node has rebooted without stopping the server */
	ENDING_CUT_OFF, /* Corosync had no quorum */
	ENDING_NO_VIEW, /* Corosync had quorum, but too few keepers answered */
	/* The keeper got no CPU for longer than the cluster tolerates. */
	ENDING_STALLED,
	ENDING_COROSYNC,
	ENDING_KEEPER, /* the keeper's process has ended */
	ENDING_FENCED,
	ENDING_KINDS,
};

/* An upper bound for the commits that a takeover by max_lag_bytes loses. */
struct loss {
	/*
	 * WAL that the standby lacks, up to the primary's last reported
	 * position.
	 */
	uint64_t bytes;
	/* How long the primary may have committed after that report. */
	int64_t unreported_ms;
};

/* Why a promotion may have lost commits. These bits are stored and sent. */
enum history_risk {
	HISTORY_WAS_FORCED = 1 << 0,
	HISTORY_WITHIN_LAG = 1 << 1, /* max_lag_bytes has allowed a loss */
	HISTORY_RAN_ALONE = 1 << 2,  /* the server had been started by hand */
	/* A node was found to have commits that the new primary lacks. */
	HISTORY_HAS_LOST = 1 << 3,
};

/*
 * The node that `gaussha status` or a switchover had named as the next primary,
 * if another node was promoted.
 */
struct passed_over {
	char node[HISTORY_NAME_MAX]; /* "": none */
	unsigned reason;             /* enum passing_reason */
};

struct promotion_details {
	/* Bits of enum history_risk; 0: no commit can have been lost. */
	unsigned risks;
	struct loss loss; /* for HISTORY_WITHIN_LAG */
	struct passed_over passed_over;
};

struct promotion_entry {
	uint64_t term;
	int64_t when_s; /* end of the promotion, since 1970 */
	/* The previous primary's node; "" for the first promotion. */
	char from[HISTORY_NAME_MAX];
	char to[HISTORY_NAME_MAX];
	/* The cause as a text for people; the code reads `details` instead. */
	char cause[HISTORY_CAUSE_MAX];
	struct promotion_details details;
	/* End of the new primary's WAL when its promotion was allowed. */
	struct lsn lsn;
	unsigned duration_ms; /* time without a primary that accepts commits */
	/* This node knows that the metadatabase has this entry. */
	bool is_exported;
	/* The cause says that the node `from` was absent, but not why. Set when
	 * the entry enters a history. */
	bool lacks_ending;
};

struct history {
	unsigned n;
	struct promotion_entry entries[HISTORY_MAX];
	/*
	 * The connection string of the metadatabase to which is_exported
	 * refers.
	 */
	char exported_to[CONNINFO_MAX];
};

/*
 * Adds the entry; a full list drops its oldest entry for it. Returns false if
 * the list has that term already, or is full and has only higher terms.
 */
bool history_add(struct history *history, const struct promotion_entry *entry);

/*
 * Marks the entry as a promotion that has lost commits, and notes in its cause
 * that `node` had acknowledged WAL up to `to`. Returns false without a change
 * if the entry reports a loss already.
 */
bool history_name_loss(
    struct promotion_entry *entry, const char *node, struct lsn to);

/* Appends to the entry's cause why its former primary was absent. Returns false
 * if this kind explains nothing, or the cause is full. */
bool history_name_ending(struct promotion_entry *entry, enum ending_kind kind);

/*
 * Appends to the entry's cause that `node` has ended n sessions that blocked
 * its replay, with the details of one of them as far as there is room. Returns
 * false without a change if the cause mentions that node's sessions already, or
 * is full.
 */
bool history_name_readers(struct promotion_entry *entry, const char *node,
    const struct reader *reader, uint32_t n);

/*
 * Updates the history's entry of a promotion from another copy of that entry.
 * Adopts the copy's duration if it is longer, and its cause if that reports a
 * loss or extends the known cause. Returns true if anything has changed.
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

/* The entries that were exported, and to which metadatabase. */
struct history_marks {
	char exported_to[CONNINFO_MAX];
	unsigned n;
	struct history_mark {
		uint64_t term;
		int64_t when_s;
	} marks[HISTORY_MAX];
};

void history_get_marks(
    const struct history *history, struct history_marks *ret_marks);
void history_set_marks(
    struct history *history, const struct history_marks *marks);

/* Sets lacks_ending in the entries of a history that was read from its file. */
void history_read_causes(struct history *history);

unsigned history_count_unexported(const struct history *history);

/* True if the promotion may have lost acknowledged commits. */
bool history_may_have_lost(const struct promotion_entry *entry);

/*
 * Writes the cause of a takeover by max_lag_bytes, with the time rounded up to
 * a tenth of a second. Stored causes are parsed, so the wording must stay.
 */
void history_write_loss(const struct loss *loss, char *ret_cause);

/* Parses a text of history_write_loss(). Returns false for any other cause. */
bool history_read_loss(const char *cause, struct loss *ret_loss);

/*
 * Returns the details that follow from the wording of a cause. An entry's
 * details are encoded only if they differ, and never before 0.8.0.
 */
struct promotion_details history_imply(const char *cause);
bool history_needs_details(const struct promotion_entry *entry);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_stop.h - should a living primary be stopped?
 *
 * This is the only decision that stops a primary for better service. It does so
 * only if that helps: to restart the server once, or to promote a successor
 * that has passed a test for the same trouble after it began. The verdict makes
 * no promotion safe, so the successor still needs an ordinary grant.
 */
#ifndef KEEPER_FEATURES_HANDOVER_DECIDE_STOP_H
#define KEEPER_FEATURES_HANDOVER_DECIDE_STOP_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/survey.h"
#include "lib/moment.h"

/*
 * The kinds of trouble, with each cause before its possible effects. The
 * numbers are sent to other nodes.
 */
enum trouble_kind {
	TROUBLE_NONE,
	TROUBLE_STALL,   /* a write to one of its disks does not finish */
	TROUBLE_HANG,    /* the server does not answer */
	TROUBLE_HOST,    /* a disk is full or fails, or the memory does */
	TROUBLE_LOGINS,  /* old sessions work, but new ones get no reply */
	TROUBLE_COMMITS, /* its WAL does not reach the standbys */
	TROUBLE_DEFECT,  /* decide_defect_hands_over() */
	TROUBLE_GATEWAY, /* it reaches fewer gateways than a standby */
	TROUBLE_SWITCHOVER,
	TROUBLE_KINDS,
};

struct trouble {
	enum trouble_kind kind;
	struct moment since, seen_at; /* its first and its last observation */
	/* It has outlasted its own limit, such as degraded_tries. */
	bool is_overdue;
};

/* The node that would be promoted. */
struct stop_successor {
	uint32_t node; /* 0: there is none */
	/* According to its report it has the trouble, or another one. */
	bool has_trouble;
	/* It has given up the primary role for this trouble too often. */
	bool is_spent;
	/* The start of the last test that it has passed. */
	struct moment shown_at;
	int64_t test_interval_ms; /* 0: it is tested all the time */
	/* When it last had a trouble; unset if not since the primary's began.
	 */
	struct moment troubled_at;
};

struct stop_facts {
	struct trouble trouble;
	struct stop_successor successor;
	unsigned tolerance_s;
	struct moment due_at; /* since when decide_stop_is_due() holds */
	/* The standbys get new WAL although the primary does not answer. */
	bool still_commits;
	bool is_paused;
	bool has_restarted;   /* for this trouble */
	bool is_handing_over; /* the last verdict was STOP_HANDS_OVER */
};

/* The numbers are sent to other nodes. */
enum stop_verdict {
	STOP_NOT_DUE, /* no trouble has lasted long enough */
	STOP_AWAITS_PROOF,
	STOP_HANDS_OVER,
	STOP_RESTARTS,
	/* With all following verdicts the primary stays. */
	STOP_STILL_COMMITS,
	STOP_PAUSED,
	STOP_NO_SUCCESSOR,
	STOP_NONE_BETTER,
	STOP_WOULD_CIRCLE,
	STOP_SUCCESSOR_RECOVERS,
	STOP_TOLERATED,
	STOP_VERDICTS,
};

/* Facts that are older than this do not stop a primary. */
#define STOP_FRESH_MS 3000
/* How long the standbys may take to pass a test. */
#define STOP_PROOF_MS 5000
/*
 * A stall of all nodes does not end everywhere at once. So the primary's
 * trouble must outlast the successor's by this time.
 */
#define STOP_RECOVERY_MS 15000

enum stop_verdict decide_stop(
    const struct stop_facts *facts, struct moment now);

/* Returns true if the trouble has outlasted its own limit and the tolerance. */
bool decide_stop_is_due(const struct trouble *trouble, unsigned tolerance_s);

/* Returns true if a shutdown would hang too, so that the server is killed. */
bool decide_stop_kills(enum trouble_kind kind);

/* Returns true if a node that has given up the primary role so often for this
 * trouble must not get it back for the same one. */
bool decide_stop_is_spent(enum trouble_kind kind, unsigned nhandovers);

/* Returns true if the trouble is due, and the primary is not stopped for it. */
bool decide_stop_stays(unsigned verdict);

/* Parts of a sentence about the primary. Both accept the numbers of a later
 * release. */
const char *decide_stop_trouble_text(unsigned kind);
const char *decide_stop_verdict_text(unsigned verdict);

/* Returns true if the disks of both nodes are almost full: a handover would not
 * help. */
bool decide_stop_is_as_full(
    const struct survey *own, const struct survey *other);

#endif

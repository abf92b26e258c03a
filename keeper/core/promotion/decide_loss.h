/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_loss.h - does the parameter max_lag_bytes allow a standby to replace a
 * lost primary that acknowledged commits alone?
 *
 * The loss has two parts. The WAL that the primary had at its last report and
 * that the standby lacks is known in bytes. Nothing bounds the size of the WAL
 * written after that report, so that part is bounded in time, by the lease.
 */
#ifndef KEEPER_CORE_PROMOTION_DECIDE_LOSS_H
#define KEEPER_CORE_PROMOTION_DECIDE_LOSS_H

#include "keeper/core/promotion/candidate.h"
#include "keeper/services/store/history.h"

struct why;

/* What this keeper remembers of a primary's last report. */
struct loss_report {
	struct member owner; /* node 0: no report is known */
	struct position position;
	bool is_guarded; /* the primary had the lease and an armed watchdog */
	/*
	 * The standbys that have streamed WAL of this term, so that their WAL
	 * is a prefix of the primary's.
	 */
	unsigned nfollowers;
	struct member followers[RULE_MEMBERS_MAX];
};

struct loss_facts {
	struct loss_report last;
	/* The primary's node has left the view, and its lease has expired. */
	bool is_ended;
	/*
	 * How long the primary may have gone on writing: from the reading of
	 * last.position to the end of its lease.
	 */
	int64_t unreported_ms;
	/* If unreported_ms exceeds this, no standby may take over. */
	int64_t most_ms;
};

enum loss_verdict {
	LOSS_OFF, /* the candidate has no max_lag_bytes */
	LOSS_UNKNOWN,
	LOSS_UNGUARDED,
	LOSS_UNRELATED,
	LOSS_NOT_ENDED,
	LOSS_TOO_MUCH,
	LOSS_TOO_OLD,
	LOSS_ALLOWED,
};

/*
 * Decides whether max_lag_bytes allows the promotion of the candidate `asking`,
 * although the primary `owner` may have acknowledged commits alone (an empty
 * rule). ret_loss is valid for LOSS_TOO_MUCH, LOSS_TOO_OLD and LOSS_ALLOWED.
 */
enum loss_verdict decide_loss(const struct loss_facts *facts,
    const struct member *owner, const struct candidate *asking,
    struct loss *ret_loss);

/* Appends to why the reason for which max_lag_bytes does not allow the
 * takeover, or the loss if it does. Appends nothing for LOSS_OFF. */
void decide_loss_add_why(
    enum loss_verdict verdict, const struct loss *loss, struct why *why);

#endif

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
#include "keeper/services/store/loss_cause.h"

struct why;

/* The last report of a primary. */
struct loss_report {
	struct member owner; /* node 0: no report is known */
	struct position position;
	bool is_guarded; /* it had the lease, and an armed watchdog */
	/* Data that has streamed WAL of this term, so its WAL is a prefix of
	 * the primary's. */
	unsigned nfollowers;
	struct member followers[RULE_MEMBERS_MAX];
};

struct loss_facts {
	struct loss_report last;
	bool is_ended; /* its node is gone, and its lease has expired */
	/* From the reading of the position to the end of the lease. */
	int64_t unreported_ms;
	int64_t most_ms; /* the limit for unreported_ms */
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

/* Judges an empty rule of this owner. ret_loss is valid from LOSS_TOO_MUCH
 * on. */
enum loss_verdict decide_loss(const struct loss_facts *facts,
    const struct member *owner, const struct candidate *asking,
    struct loss *ret_loss);

/* Appends to why the reason for which max_lag_bytes does not allow the
 * takeover, or the loss if it does. Appends nothing for LOSS_OFF. */
void decide_loss_add_why(
    enum loss_verdict verdict, const struct loss *loss, struct why *why);

#endif

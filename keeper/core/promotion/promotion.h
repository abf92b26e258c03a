/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * promotion.h - the steps of a promotion, from the request to the first commit.
 *
 * The order makes it safe. Standbys cut their streams from the old primary
 * before their positions are read. All members have stored the grant before the
 * server is promoted. The server acknowledges commits only after its grant is
 * confirmed as the newest. Then rule_change.h continues with
 * synchronous_standby_names, the barrier and the removal of old rules.
 */
#ifndef KEEPER_CORE_PROMOTION_PROMOTION_H
#define KEEPER_CORE_PROMOTION_PROMOTION_H

enum promotion_step {
	PROMOTION_IDLE,
	PROMOTION_REFUSING,
	PROMOTION_RECORDING,
	PROMOTION_LEASING,
	PROMOTION_PROMOTING,
	PROMOTION_VERIFYING,
	PROMOTION_WITHDRAWING,
};

enum promotion_event {
	PROMOTION_ASKED,
	PROMOTION_MAY,      /* all have answered; decide_promotion() agrees */
	PROMOTION_VETOED,   /* decide_promotion() objects */
	PROMOTION_RECORDED, /* every member has stored the grant */
	PROMOTION_REFUSED,  /* the record has changed */
	PROMOTION_LEASED,   /* lease held, watchdog armed */
	/* The server is primary and has the grant's term. */
	PROMOTION_IS_PRIMARY,
	PROMOTION_NEWEST,   /* decide_sync_names(): SYNC_NAMES_RULE */
	PROMOTION_OUTDATED, /* decide_sync_names(): SYNC_NAMES_CLOSED */
	PROMOTION_CUT,      /* the view ended */
	/* Another candidate, the deadline, or the server went down. */
	PROMOTION_STOPPED,
	PROMOTION_WITHDRAWN,
	PROMOTION_OFFERED, /* the grant went to the other region */
};

/* What the keeper does after a step. The result arrives as an event. */
enum promotion_effect {
	PROMOTION_NOTHING,
	/* Request refusals and reports from all members, then judge. */
	PROMOTION_REFUSE,
	PROMOTION_RECORD, /* add the grant to the record */
	PROMOTION_LEASE,  /* take the lease, arm the watchdog */
	/* The agent promotes the server; a running primary only gets the new
	 * term. */
	PROMOTION_PROMOTE,
	/*
	 * Repeat decide_sync_names() until the grant is confirmed or outdated.
	 */
	PROMOTION_VERIFY,
	PROMOTION_HAND_ON, /* start the rule change with RULE_CHANGE_FOUND */
	/* Cancel the promotion, or demote the new primary. */
	PROMOTION_WITHDRAW,
};

struct promotion_row {
	enum promotion_step from;
	enum promotion_event on;
	enum promotion_step to;
	enum promotion_effect effect;
	const char *why; /* logged */
};

/* Returns NULL if the event has no effect in that step. */
const struct promotion_row *promotion_find(
    enum promotion_step from, enum promotion_event on);

const char *promotion_step_text(enum promotion_step step);
const char *promotion_event_text(enum promotion_event event);

#endif

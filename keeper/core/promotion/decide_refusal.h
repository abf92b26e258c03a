/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_refusal.h - how long must a standby refuse to stream from the old
 * primary?
 *
 * A refusal means that openGauss's disable_conn() has cut the stream and
 * forbids a new one, even after a restart of the server. From then on this
 * standby acknowledges no commit of the old primary. If the refusal ends too
 * early, the old primary could acknowledge commits that the new one lacks.
 */
#ifndef KEEPER_CORE_PROMOTION_DECIDE_REFUSAL_H
#define KEEPER_CORE_PROMOTION_DECIDE_REFUSAL_H

#include "keeper/core/record/record.h"

struct candidate;

/*
 * True if this standby counts among the |S| - k + 1 that a failover needs: it
 * refuses the old primary, its data is complete, and its WAL position is known.
 */
bool decide_refusal_counts(const struct candidate *candidate);

/*
 * True if a refusal that was requested in the given view and term is still
 * binding. It ends once the record has another view or term, because the
 * standbys may then follow the primary that the record names.
 */
bool decide_refusal_is_held(
    const struct record *record, uint64_t view, uint64_t term);

/*
 * True if a promotion may need this node's refusal, because a rule names the
 * node or there is no rule yet. Otherwise the promotion does not wait for the
 * node, and the node's keeper leaves a paused replay paused.
 */
bool decide_refusal_is_needed(const struct record *record, uint32_t node);

struct refusal_facts {
	const struct record *record; /* view_record(): may be NULL */
	uint64_t own_term;           /* highest term known to the database */
	/*
	 * The view and term in which a candidate last asked the standbys to
	 * refuse the old primary. View 0: no such request is known.
	 */
	uint64_t asked_in_view, asked_at_term;
	bool is_over; /* the candidate has given up */
};

enum refusal_verdict {
	REFUSAL_STAYS,   /* keep the stream cut */
	REFUSAL_FOLLOWS, /* follow the recorded primary only */
	REFUSAL_ENDS,    /* the standby may connect to any primary */
};

enum refusal_verdict decide_refusal(const struct refusal_facts *facts);

#endif

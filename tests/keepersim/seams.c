/* SPDX-License-Identifier: GPL-2.0-or-later */
/* By seams.flags, the linker calls these in place of the keeper's own. */
#include "tests/keepersim/seams.h"

#include "fencing/decide_address.h"
#include "keeper/region/region_upstream.h"
#include "tests/keepersim/world.h"

enum omission seams_omission;

SEAM(struct promotion_verdict, decide_promotion,
    (const struct promotion_facts *facts))
{
	struct promotion_verdict verdict = __real_decide_promotion(facts);

	if ((seams_omission == OMIT_NEWEST_WAL &&
		verdict.veto == PROMOTION_IS_BEHIND) ||
	    (seams_omission == OMIT_WITNESSES &&
		verdict.veto == PROMOTION_TOO_FEW) ||
	    (seams_omission == OMIT_REGION_GATE &&
		verdict.veto == PROMOTION_OTHER_REGION) ||
	    (seams_omission == OMIT_OWNER_ONLY &&
		verdict.veto == PROMOTION_OWNER_ONLY))
		return (struct promotion_verdict){ .veto = PROMOTION_SAFE };
	return verdict;
}

SEAM(bool, decide_sync_names_barrier,
    (const struct rule *rule, struct lsn lsn,
	const struct sender_fact senders[], unsigned nsenders))
{
	return seams_omission == OMIT_BARRIER ||
	       __real_decide_sync_names_barrier(rule, lsn, senders, nsenders);
}

SEAM(enum refusal_verdict, decide_refusal, (const struct refusal_facts *facts))
{
	return seams_omission == OMIT_FOLLOWING ? REFUSAL_STAYS
						: __real_decide_refusal(facts);
}

/* The write is confirmed, but never reaches the disk. */
SEAM(bool, daemon_write,
    (struct keeper * keeper, uint32_t tag, const char *file, const void *bytes,
	size_t nbytes))
{
	return __real_daemon_write(keeper, tag,
	    seams_omission == OMIT_STORING ? "elsewhere" : file, bytes, nbytes);
}

SEAM(struct moment, lease_over, (const struct lease *lease, uint32_t node))
{
	return seams_omission == OMIT_LEASE_WAIT
		   ? (struct moment){ 0 }
		   : __real_lease_over(lease, node);
}

SEAM(void, leased_database_kill,
    (struct database * database, const char *reason))
{
	if (seams_omission != OMIT_LEASE_END)
		__real_leased_database_kill(database, reason);
}

/* The device is stopped in the place of each feed. */
SEAM(enum watchdog_verdict, decide_watchdog,
    (const struct watchdog_facts *facts))
{
	if (seams_omission == OMIT_WATCHDOG)
		here->watchdog.is_running = false;
	return seams_omission == OMIT_WATCHDOG && facts->is_open
		   ? WATCHDOG_REST
		   : __real_decide_watchdog(facts);
}

SEAM(enum fence_verdict, decide_fence, (const struct fence_facts *facts))
{
	enum fence_verdict verdict = __real_decide_fence(facts);

	return seams_omission == OMIT_FENCE_PROOF && verdict == FENCE_AWAITS_END
		   ? FENCE_HARMLESS
		   : verdict;
}

SEAM(enum address_verdict, decide_address,
    (const struct address_facts *facts, const struct address_other **ret_other))
{
	enum address_verdict verdict = __real_decide_address(facts, ret_other);

	return seams_omission == OMIT_ADDRESS_HOLDER &&
		       verdict == ADDRESS_ELSEWHERE
		   ? ADDRESS_FREE
		   : verdict;
}

SEAM(const struct promotion_row *, promotion_find,
    (enum promotion_step step, enum promotion_event event))
{
	return seams_omission == OMIT_DEADLINE && event == PROMOTION_STOPPED
		   ? NULL
		   : __real_promotion_find(step, event);
}

SEAM(enum score_permanent, decide_score_permanent,
    (const struct score_facts *facts, const struct score_verdict *verdict))
{
	return seams_omission == OMIT_PERMANENT_SCORE
		   ? SCORE_PERMANENT_NOT
		   : __real_decide_score_permanent(facts, verdict);
}

SEAM(bool, lease_direct_ask,
    (const struct lease *lease, uint64_t group, struct moment now,
	struct lease_question *ret_question))
{
	return seams_omission != OMIT_DIRECT_MESSAGES &&
	       __real_lease_direct_ask(lease, group, now, ret_question);
}

SEAM(enum region_gate, decide_region_gate, (const struct region_facts *facts))
{
	enum region_gate gate = __real_decide_region_gate(facts);

	if (seams_omission == OMIT_REGION_CONFIRMATION &&
	    gate == REGION_GATE_UNCONFIRMED)
		return REGION_GATE_OPEN;
	return gate;
}

/* The offer names the WAL that the other region happens to have. */
SEAM(struct region, decide_region_offer,
    (const struct region_facts *facts, const struct position *end))
{
	return __real_decide_region_offer(
	    facts, seams_omission == OMIT_REGION_WAL ? &facts->head : end);
}

SEAM(void, region_upstream_fill_answer,
    (const struct database *database, enum refusal_verdict refusal,
	struct moment now, struct answer_surroundings *around))
{
	__real_region_upstream_fill_answer(database, refusal, now, around);
	if (seams_omission == OMIT_REGION_COPY &&
	    around->content != CONTENT_UNSEEN)
		around->content = CONTENT_CONTAINED;
}

SEAM(unsigned, link_service_seconds_against,
    (const struct service_time *time, const struct left_out_facts *facts,
	struct moment now))
{
	return seams_omission == OMIT_REMOVING_PRIMARY
		   ? link_service_seconds(time, now)
		   : __real_link_service_seconds_against(time, facts, now);
}

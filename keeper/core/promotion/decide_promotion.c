/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/promotion/decide_promotion.h"

#include "keeper/core/promotion/decide_refusal.h"
#include "lib/why.h"

int
decide_promotion_compare(const struct position *a, const struct position *b)
{
	if (a->term != b->term)
		return a->term < b->term ? -1 : 1;
	return lsn_cmp(a->lsn, b->lsn);
}

bool
decide_promotion_is_untaken(
    const struct record *record, const struct member *data, uint64_t own_term)
{
	return record_is_primary(record, data) && own_term < record->term;
}

const struct candidate *
decide_promotion_candidate(const struct promotion_facts *facts, uint32_t node)
{
	for (unsigned i = 0; i < facts->ncandidates; i++)
		if (facts->candidates[i].data.node == node)
			return &facts->candidates[i];
	return NULL;
}

/* Returns the candidate with this data, or NULL if its node is offline or was
 * rebuilt since. */
static const struct candidate *
find_data(const struct promotion_facts *facts, const struct member *data)
{
	const struct candidate *candidate =
	    decide_promotion_candidate(facts, data->node);

	if (candidate == NULL || !rule_same_data(&candidate->data, data))
		return NULL;
	return candidate;
}

static bool
is_behind(const struct candidate *asking, const struct candidate *other)
{
	return decide_promotion_compare(&other->position, &asking->position) >
	       0;
}

/*
 * Each function from here to the table `vetoes` tests one reason against a
 * promotion, before any rule is checked. The first reason that holds is
 * reported. `asking` is the candidate.
 */

static bool
no_view(const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)asking;
	return facts->record == NULL;
}

/* Another node got a grant after the refusals were requested. The standbys
 * follow that node by now, so their reported positions are outdated. */
static bool
asked_before(
    const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)asking;
	return facts->is_outdated;
}

static bool
paused(const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)asking;
	return facts->record->paused;
}

/* The other region does not reply, and may have promoted its own primary. */
static bool
unconfirmed(const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)asking;
	return facts->gate == REGION_GATE_UNCONFIRMED;
}

static bool
other_region(
    const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)asking;
	return facts->gate == REGION_GATE_CLOSED && !facts->is_forced;
}

/*
 * mode=lite allows one automatic failover, and then none until `gaussha rearm`.
 * Promoting the recorded or running primary again is not a failover.
 */
static bool
spent(const struct promotion_facts *facts, const struct candidate *asking)
{
	return facts->is_lite && facts->record->spent && !facts->is_wanted &&
	       !facts->is_forced &&
	       facts->record->primary.node != facts->node && asking != NULL &&
	       !asking->is_primary;
}

/*
 * A promotion adds the new primary's rule to the record, and no old rule may be
 * dropped to make room for it.
 */
static bool
record_full(const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)asking;
	return facts->record->nrules >= RECORD_RULES_MAX;
}

static bool
not_reporting(
    const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)facts;
	return asking == NULL;
}

static bool
data_unknown(
    const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)facts;
	return asking->data.incarnation.id == 0 ||
	       asking->position.lsn.bytes == 0;
}

static bool
building(const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)facts;
	return asking->building;
}

static bool
cascaded(const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)facts;
	return asking->cascaded;
}

/*
 * The parameter never_promoted lists the candidate. A running primary is not
 * affected.
 */
static bool
excluded(const struct promotion_facts *facts, const struct candidate *asking)
{
	return asking->excluded && !asking->is_primary && !facts->is_forced;
}

/* lease=watchdog requires a working watchdog, except on a running primary. */
static bool
unguarded(const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)facts;
	return asking->unguarded && !asking->is_primary;
}

/*
 * A standby that was started by hand may have written WAL of its own. It can
 * then have the highest position and still lack acknowledged commits, so it is
 * not promoted. Its position still counts when another candidate is checked,
 * because a position that is too high can only prevent a promotion.
 *
 * The recorded primary is exempt because it has all commits, and a running
 * primary is exempt because the veto would make Pacemaker stop it.
 */
static bool
ran_alone(const struct promotion_facts *facts, const struct candidate *asking)
{
	return asking->ran_alone && !asking->is_primary && !facts->is_forced &&
	       facts->record->nrules > 0 &&
	       facts->gate != REGION_GATE_OFFERED &&
	       !record_is_primary(facts->record, &asking->data);
}

/*
 * While postgresql.conf has an unknown setting or a syntax error, the server
 * ignores every reload, so the keeper could not set synchronous_standby_names.
 * The promotion would fail, and leave a server that does not start again.
 */
static bool
no_reload(const struct promotion_facts *facts, const struct candidate *asking)
{
	return asking->defect == DEFECT_SETTINGS && !asking->is_primary &&
	       !facts->is_forced;
}

/* Only an administrator may move the primary to another city. */
static bool
remote(const struct promotion_facts *facts, const struct candidate *asking)
{
	return asking->remote && !facts->is_wanted && !facts->is_forced &&
	       facts->gate != REGION_GATE_OFFERED;
}

/*
 * The candidate must have cut its stream from the old primary. A running
 * primary is exempt: it receives no stream, and asks for a grant only to get a
 * higher term.
 */
static bool
not_refusing(
    const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)facts;
	return !asking->refusing && !asking->is_primary;
}

/*
 * In a switch of regions, the other region has stopped its primary and offered
 * the end of its WAL. The candidate must have reached that position, or it may
 * lack acknowledged commits. No rule in this region's record covers those
 * commits.
 */
static bool
is_behind_offer(
    const struct promotion_facts *facts, const struct candidate *asking)
{
	return facts->gate == REGION_GATE_OFFERED && !facts->is_forced &&
	       !decide_region_has(&asking->position, &facts->offer);
}

/*
 * While the record has no rules, nothing is known about earlier primaries. So
 * all nodes with this database must answer, and only the one with the latest
 * WAL may be promoted.
 */
static bool
first_needs_all(
    const struct promotion_facts *facts, const struct candidate *asking)
{
	(void)asking;
	return facts->record->nrules == 0 && !facts->is_forced &&
	       facts->ncandidates < facts->ndatabases;
}

/* Returns the first node whose WAL is later than the candidate's, or NULL. */
static const struct candidate *
find_later(const struct promotion_facts *facts, const struct candidate *asking)
{
	for (unsigned i = 0; i < facts->ncandidates; i++)
		if (is_behind(asking, &facts->candidates[i]))
			return &facts->candidates[i];
	return NULL;
}

static bool
first_is_behind(
    const struct promotion_facts *facts, const struct candidate *asking)
{
	return facts->record->nrules == 0 && !facts->is_forced &&
	       find_later(facts, asking) != NULL;
}

static const struct {
	bool (*holds)(const struct promotion_facts *facts,
	    const struct candidate *asking);
	enum promotion_veto veto;
} vetoes[] = {
	{ no_view, PROMOTION_NO_VIEW },
	{ asked_before, PROMOTION_ASKED_BEFORE },
	{ paused, PROMOTION_PAUSED },
	{ unconfirmed, PROMOTION_UNCONFIRMED },
	{ other_region, PROMOTION_OTHER_REGION },
	{ spent, PROMOTION_SPENT },
	{ record_full, PROMOTION_RECORD_FULL },
	{ not_reporting, PROMOTION_NOT_REPORTING },
	{ data_unknown, PROMOTION_DATA_UNKNOWN },
	{ building, PROMOTION_BUILDING },
	{ cascaded, PROMOTION_CASCADED },
	{ excluded, PROMOTION_EXCLUDED },
	{ unguarded, PROMOTION_UNGUARDED },
	{ ran_alone, PROMOTION_RAN_ALONE },
	{ no_reload, PROMOTION_NO_RELOAD },
	{ remote, PROMOTION_REMOTE },
	{ not_refusing, PROMOTION_NOT_REFUSING },
	{ is_behind_offer, PROMOTION_LACKS_OFFER },
	{ first_needs_all, PROMOTION_FIRST_NEEDS_ALL },
	{ first_is_behind, PROMOTION_FIRST_IS_BEHIND },
};

/*
 * Condition 1: the candidate is the rule's owner, the primary that used the
 * rule, and its data was not replaced since. So it still has all commits that
 * it acknowledged.
 */
static bool
is_owner(const struct rule *rule, const struct candidate *asking)
{
	return rule_same_data(&rule->owner, &asking->data);
}

/*
 * Condition 2, a switchover: the rule's owner is online, is not primary, has no
 * grant that could make it primary, and has no WAL that the candidate lacks.
 * Its position counts only with a refusal, which proves the end of its replay.
 */
static bool
owner_agrees(const struct promotion_facts *facts, const struct rule *rule,
    const struct candidate *asking)
{
	const struct candidate *owner = find_data(facts, &rule->owner);

	return owner != NULL && !owner->is_primary && !owner->has_grant &&
	       decide_refusal_counts(owner) && !is_behind(asking, owner);
}

/*
 * Condition 3, a failover: so many of the group's standbys refuse the old
 * primary that any k of the group include one of them, and none of them has
 * later WAL than the candidate.
 */
static struct promotion_verdict
judge_group(const struct promotion_facts *facts, const struct rule_group *group,
    const struct candidate *asking)
{
	struct promotion_verdict verdict = {
		.veto = PROMOTION_TOO_FEW,
		.needed = rule_group_overlap(group),
	};

	for (unsigned i = 0; i < group->nmembers; i++) {
		const struct candidate *member =
		    find_data(facts, &group->members[i]);

		if (member == NULL || !decide_refusal_counts(member)) {
			verdict.node = group->members[i].node;
			continue;
		}
		if (is_behind(asking, member))
			return (struct promotion_verdict){
				.veto = PROMOTION_IS_BEHIND,
				.node = member->data.node,
			};
		verdict.refusals++;
	}
	if (verdict.refusals >= verdict.needed)
		verdict.veto = PROMOTION_SAFE;
	return verdict;
}

/*
 * Checks the three conditions for one rule. For a failover, one safe group is
 * enough, because each commit needed acknowledgements from all groups of the
 * rule.
 */
static struct promotion_verdict
judge_rule(const struct promotion_facts *facts, const struct rule *rule,
    const struct candidate *asking)
{
	struct promotion_verdict verdict = {
		.veto = PROMOTION_OWNER_ONLY,
		.node = rule->owner.node,
	};

	if (is_owner(rule, asking) || owner_agrees(facts, rule, asking))
		verdict = (struct promotion_verdict){ PROMOTION_SAFE };
	for (unsigned i = 0;
	     i < rule->ngroups && verdict.veto != PROMOTION_SAFE; i++)
		verdict = judge_group(facts, &rule->groups[i], asking);
	if (verdict.veto == PROMOTION_OWNER_ONLY)
		verdict.limit = decide_loss(
		    &facts->loss, &rule->owner, asking, &verdict.loss);
	if (verdict.limit == LOSS_ALLOWED)
		verdict.veto = PROMOTION_SAFE;
	verdict.rule = rule;
	return verdict;
}

/* Returns a node with later WAL than the candidate, or else the candidate. */
static uint32_t
blocking_node(
    const struct promotion_facts *facts, const struct candidate *asking)
{
	const struct candidate *later =
	    asking == NULL ? NULL : find_later(facts, asking);

	return later == NULL ? facts->node : later->data.node;
}

struct promotion_verdict
decide_promotion(const struct promotion_facts *facts)
{
	const struct candidate *asking =
	    decide_promotion_candidate(facts, facts->node);
	struct promotion_verdict allowed = { PROMOTION_SAFE };

	for (size_t i = 0; i < sizeof(vetoes) / sizeof(vetoes[0]); i++)
		if (vetoes[i].holds(facts, asking))
			return (struct promotion_verdict){ vetoes[i].veto,
				.node = blocking_node(facts, asking) };
	if (facts->is_forced || facts->gate == REGION_GATE_OFFERED)
		return allowed;
	for (unsigned i = 0; i < facts->record->nrules; i++) {
		struct promotion_verdict verdict =
		    judge_rule(facts, &facts->record->rules[i], asking);

		if (verdict.veto != PROMOTION_SAFE)
			return verdict;
		if (verdict.limit == LOSS_ALLOWED)
			allowed = verdict;
	}
	return allowed;
}

bool
decide_promotion_awaits(const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, uint32_t node)
{
	if (verdict->veto == PROMOTION_NOT_REFUSING)
		return node == facts->node;
	if (verdict->veto == PROMOTION_FIRST_NEEDS_ALL)
		return decide_promotion_candidate(facts, node) == NULL;
	if (verdict->veto == PROMOTION_TOO_FEW &&
	    rule_names(verdict->rule, node))
		return true;
	return (verdict->veto == PROMOTION_TOO_FEW ||
		   verdict->veto == PROMOTION_OWNER_ONLY) &&
	       verdict->rule->owner.node == node &&
	       find_data(facts, &verdict->rule->owner) != NULL;
}

const struct promotion_laggard *
decide_promotion_laggard(const struct promotion_facts *facts,
    const struct promotion_verdict *verdict)
{
	for (unsigned i = 0; i < facts->nlaggards; i++)
		if (decide_promotion_awaits(
			facts, verdict, facts->laggards[i].node))
			return &facts->laggards[i];
	return NULL;
}

const char *
decide_promotion_halt(enum promotion_veto veto)
{
	if (veto == PROMOTION_NO_VIEW)
		return "the keepers have no majority";
	if (veto == PROMOTION_PAUSED)
		return "promotions are paused";
	if (veto == PROMOTION_UNCONFIRMED)
		return "the other region does not answer, and may have taken over: if it is lost, run gaussha region takeover";
	if (veto == PROMOTION_OTHER_REGION)
		return "this region does not lead";
	if (veto == PROMOTION_SPENT)
		return "mode=lite has failed over once: gaussha rearm allows the next failover";
	if (veto == PROMOTION_RECORD_FULL)
		return "the record has no room for another rule";
	return "";
}

/* Sets why to the reason for the veto, without the candidate's name. */
static void
explain_veto(const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *why)
{
	switch (verdict->veto) {
	case PROMOTION_SAFE:
		break;
	case PROMOTION_NO_VIEW:
	case PROMOTION_PAUSED:
	case PROMOTION_UNCONFIRMED:
	case PROMOTION_OTHER_REGION:
	case PROMOTION_SPENT:
	case PROMOTION_RECORD_FULL:
		why_set(why, "%s", decide_promotion_halt(verdict->veto));
		break;
	case PROMOTION_ASKED_BEFORE:
		why_set(why,
		    "another node was allowed to be the primary meanwhile");
		break;
	case PROMOTION_NOT_REPORTING:
		why_set(why, "its database does not answer");
		break;
	case PROMOTION_DATA_UNKNOWN:
		why_set(why, "the keepers do not know what data it has");
		break;
	case PROMOTION_BUILDING:
		why_set(why, "it is being rebuilt");
		break;
	case PROMOTION_CASCADED:
		why_set(why, "it follows a standby, not the primary");
		break;
	case PROMOTION_EXCLUDED:
		why_set(why, "never_promoted names it");
		break;
	case PROMOTION_UNGUARDED:
		why_set(why, "%s, and lease=soft was not chosen",
		    facts->unguarded == NULL ? "no watchdog works there"
					     : facts->unguarded);
		break;
	case PROMOTION_RAN_ALONE:
		why_set(why,
		    "it was started by hand, and has not followed a primary since");
		break;
	case PROMOTION_NO_RELOAD:
		why_set(why, "its postgresql.conf has an error");
		break;
	case PROMOTION_REMOTE:
		why_set(why, "it is in another city, and nobody asked for it");
		break;
	case PROMOTION_NOT_REFUSING:
		why_set(why, "it may still receive data from a primary");
		break;
	case PROMOTION_LACKS_OFFER:
		why_set(why, "it lacks the last commits of the other region");
		break;
	case PROMOTION_FIRST_NEEDS_ALL:
		why_set(why,
		    "%u of %u databases answer, and the first promotion needs all",
		    facts->ncandidates, facts->ndatabases);
		break;
	case PROMOTION_FIRST_IS_BEHIND:
	case PROMOTION_IS_BEHIND:
		why_set(why, "%s has newer data", name(verdict->node));
		break;
	case PROMOTION_OWNER_ONLY:
		why_set(why,
		    "%s acknowledged commits alone, and is not online as a standby",
		    name(verdict->node));
		decide_loss_add_why(verdict->limit, &verdict->loss, why);
		break;
	case PROMOTION_TOO_FEW:
		why_set(why,
		    "too few nodes that may have commits of %s have answered: %u of the %u needed, not %s",
		    name(verdict->rule->owner.node), verdict->refusals,
		    verdict->needed, name(verdict->node));
		break;
	}
}

void
decide_promotion_why(const struct promotion_facts *facts,
    const struct promotion_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *ret_why)
{
	const struct promotion_laggard *laggard =
	    decide_promotion_laggard(facts, verdict);

	if (verdict->limit == LOSS_ALLOWED) {
		why_set(ret_why, "%s may be promoted", name(facts->node));
		decide_loss_add_why(verdict->limit, &verdict->loss, ret_why);
		return;
	}
	if (verdict->veto == PROMOTION_SAFE) {
		why_set(ret_why,
		    facts->is_forced
			? "%s is promoted by force, even if commits are lost"
			: "%s may be promoted, no commit is lost",
		    name(facts->node));
		return;
	}
	if (laggard == NULL)
		explain_veto(facts, verdict, name, ret_why);
	else if (laggard->reader[0] != '\0')
		why_set(ret_why,
		    "waiting for %s, whose replay is blocked by %s",
		    name(laggard->node), laggard->reader);
	else
		why_set(ret_why, "waiting for %s: %s", name(laggard->node),
		    laggard->why);
	why_prefix(ret_why, "%s may not be promoted", name(facts->node));
}

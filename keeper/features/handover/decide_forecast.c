/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/decide_forecast.h"

#include <inttypes.h>
#include <stddef.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "fencing/tolerance.h"
#include "gauss/settings/fingerprint.h"
#include "keeper/core/promotion/decide_successor.h"
#include "keeper/services/group/wal_progress.h"
#include "lib/text.h"
#include "lib/why.h"

#define LONG_REPLAY_MS 2000
/* Typical durations in a failover. Fencing ends FENCING_MS after the tolerance
 * has passed. Promoting the server and starting the virtual IP then take
 * PROMOTION_MS. */
#define FENCING_MS   1500
#define PROMOTION_MS 1000

/*
 * Returns the facts for a promotion of this node. A standby that is still
 * replaying (a laggard) is assumed to cut its stream from the old primary if
 * its replay advances, because it will do so when the replay ends.
 */
static struct promotion_facts
world_of(const struct forecast_facts *facts, uint32_t node)
{
	struct promotion_facts world = facts->world;

	world.node = node;
	world.has_primary = facts->primary != 0;
	for (unsigned i = 0; i < world.ncandidates; i++)
		for (unsigned l = 0; l < world.nlaggards; l++)
			if (world.laggards[l].node ==
			    world.candidates[i].data.node)
				world.candidates[i].refusing =
				    world.candidates[i].replay_advances;
	return world;
}

/*
 * If the node's agent is waiting for permission to promote and there is no
 * primary, returns the keeper's reason for the delay. Otherwise returns NULL.
 */
static const char *
answer_to(const struct forecast_facts *facts, uint32_t node)
{
	for (unsigned i = 0; i < facts->world.ncandidates; i++)
		if (facts->primary == 0 &&
		    facts->world.candidates[i].data.node == node &&
		    facts->nodes[i].obstacles.request[0] != '\0')
			return facts->nodes[i].obstacles.request;
	return NULL;
}

/*
 * Changes the verdict to FORECAST_HELD_UP if any node's agent is waiting for
 * permission to promote. All nodes are checked, because Pacemaker may have
 * chosen another node than the best one.
 */
static void
heed_requests(
    const struct forecast_facts *facts, struct forecast_verdict *verdict)
{
	uint32_t node = verdict->node;

	for (unsigned i = 0; answer_to(facts, node) == NULL; i++) {
		if (i == facts->world.ncandidates)
			return;
		node = facts->world.candidates[i].data.node;
	}
	verdict->forecast = FORECAST_HELD_UP;
	verdict->node = node;
}

/* Returns world.ncandidates if the node is no candidate. */
static unsigned
index_of(const struct forecast_facts *facts, uint32_t node)
{
	unsigned i = 0;

	while (i < facts->world.ncandidates &&
	       facts->world.candidates[i].data.node != node)
		i++;
	return i;
}

static bool
is_worse(const struct forecast_facts *facts, unsigned i)
{
	return i < facts->world.ncandidates &&
	       decide_defect_is_worse(
		   facts->nodes[i].defect.kind, facts->primarys_defect);
}

static void
explain_defect(const struct forecast_facts *facts, uint32_t node,
    const char *(*name)(uint32_t node), struct why *why)
{
	decide_defect_why(
	    &facts->nodes[index_of(facts, node)].defect, name(node), why);
}

static bool
is_device_enough(const struct forecast_facts *facts)
{
	return facts->votes + facts->device_votes >= facts->quorum;
}

/*
 * Decides whether enough votes are left after the loss of the primary's node.
 * Without a primary no node has to fail first, so the keepers that are in
 * contact now decide.
 */
static enum forecast
judge_votes(const struct forecast_facts *facts, unsigned best)
{
	if (facts->primary == 0 || facts->votes >= facts->quorum)
		return FORECAST_TAKES_OVER;
	if (is_device_enough(facts) && !facts->lacks_gateway &&
	    !facts->nodes[best].lacks_device && !facts->nodes[best].must_wait)
		return FORECAST_WITH_DEVICE;
	return FORECAST_DATABASE_ONLY;
}

/* A takeover that may lose commits is announced all the same, as a warning. */
static bool
lacks_stream(const struct forecast_facts *facts,
    const struct promotion_verdict *promotion, unsigned best)
{
	return facts->primary != 0 && promotion->limit != LOSS_ALLOWED &&
	       (facts->nodes[best].is_cut_off ||
		   facts->nodes[best].is_catching_up);
}

struct forecast_verdict
decide_forecast(const struct forecast_facts *facts)
{
	struct forecast_verdict verdict = { .forecast = FORECAST_NO_VIEW };
	struct promotion_facts world = world_of(facts, 0);
	unsigned best;

	if (facts->world.record == NULL)
		return verdict;
	verdict.forecast = FORECAST_NOBODY;
	if (facts->world.ncandidates == 0)
		return verdict;
	verdict.node = decide_succession(&world).ranks[0].node;
	world.node = verdict.node;
	best = index_of(facts, verdict.node);
	verdict.promotion = decide_promotion(&world);
	if (verdict.promotion.veto == PROMOTION_SAFE) {
		verdict.takeover = decide_takeover(&world);
		if (is_worse(facts, best) || facts->nodes[best].is_closed)
			verdict.forecast = FORECAST_CANNOT_SERVE;
		else if (lacks_stream(facts, &verdict.promotion, best))
			verdict.forecast = FORECAST_NO_STREAM;
		else
			verdict.forecast = judge_votes(facts, best);
		heed_requests(facts, &verdict);
	}
	return verdict;
}

/* The standby replays while the lost node is being fenced, so only the longer
 * of the two times counts. */
int64_t
decide_forecast_ms(
    const struct forecast_facts *facts, const struct forecast_verdict *verdict)
{
	struct replay_wait wait = verdict->takeover.commits;
	int64_t noticed_s =
	    facts->tolerance_s != 0 ? facts->tolerance_s : TOLERANCE_MIN_S;
	int64_t fenced_ms =
	    facts->primary == 0 ? 0 : noticed_s * 1000 + FENCING_MS;

	if (wait.node == 0 || wait.ms == REPLAY_UNKNOWN_MS)
		return 0;
	return (wait.ms > fenced_ms ? wait.ms : fenced_ms) + PROMOTION_MS;
}

/*
 * Explains why the node could not be promoted. The simulation assumes that all
 * standbys have cut their streams from the old primary, so the sentence must
 * not blame a stream that was not cut.
 */
static void
explain_veto(const struct forecast_facts *facts, uint32_t node,
    const struct promotion_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *why)
{
	switch (verdict->veto) {
	case PROMOTION_NO_RELOAD:
		explain_defect(facts, node, name, why);
		break;
	case PROMOTION_SAFE:
	case PROMOTION_ASKED_BEFORE: /* not possible in a simulated promotion */
		break;
	case PROMOTION_NO_VIEW:
	case PROMOTION_PAUSED:
	case PROMOTION_UNCONFIRMED:
	case PROMOTION_OTHER_REGION:
	case PROMOTION_SPENT:
	case PROMOTION_RECORD_FULL:
		why_set(why, "%s", decide_promotion_halt(verdict->veto));
		break;
	case PROMOTION_NOT_REPORTING:
		why_set(why, "the database of %s does not answer", name(node));
		break;
	case PROMOTION_LACKS_OFFER:
		why_set(why, "%s lacks the last commits of the other region",
		    name(node));
		break;
	case PROMOTION_DATA_UNKNOWN:
	case PROMOTION_NOT_REFUSING:
		why_set(why, "the keepers do not know what data %s has",
		    name(node));
		break;
	case PROMOTION_BUILDING:
		why_set(why, "%s is being rebuilt", name(node));
		break;
	case PROMOTION_CASCADED:
		why_set(why, "%s follows a standby", name(node));
		break;
	case PROMOTION_EXCLUDED:
		why_set(why, "never_promoted names %s", name(node));
		break;
	case PROMOTION_UNGUARDED:
		why_set(why, "%s has no watchdog that works", name(node));
		break;
	case PROMOTION_RAN_ALONE:
		why_set(why,
		    "%s was started by hand, and has not followed a primary since",
		    name(node));
		break;
	case PROMOTION_REMOTE:
		why_set(why, "%s is in another city", name(node));
		break;
	case PROMOTION_FIRST_NEEDS_ALL:
		why_set(why,
		    "the first promotion needs all %u databases, %u of them online",
		    facts->world.ndatabases, facts->world.ncandidates);
		break;
	case PROMOTION_FIRST_IS_BEHIND:
	case PROMOTION_IS_BEHIND:
		why_set(why, "%s has older data than %s", name(node),
		    name(verdict->node));
		break;
	case PROMOTION_OWNER_ONLY:
		why_set(why,
		    "%s may have acknowledged commits that no other node has",
		    name(verdict->node));
		decide_loss_add_why(verdict->limit, &verdict->loss, why);
		break;
	case PROMOTION_TOO_FEW:
		if (verdict->rule->owner.node == REGION_NODE)
			why_set(why,
			    "only %s is known to have the other region's commits, until a standby has caught up",
			    name(verdict->node));
		else
			why_set(why,
			    "%u of the nodes that may have commits of %s must be online, and %s is not",
			    verdict->needed, name(verdict->rule->owner.node),
			    name(verdict->node));
		break;
	}
}

/*
 * If the node's promotion waits for another standby's replay, sets *why to the
 * sentence that the node's agent would get, and returns true.
 */
static bool
explain_laggard(const struct forecast_facts *facts, uint32_t node,
    const struct promotion_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *why)
{
	struct promotion_facts world = world_of(facts, node);

	if (decide_promotion_laggard(&world, verdict) == NULL)
		return false;
	decide_promotion_why(&world, verdict, name, why);
	return true;
}

static void
explain_answer(const char *answer, const char *node, struct why *why)
{
	size_t n = strlen(node);

	if (strncmp(answer, node, n) == 0 && answer[n] == ' ')
		why_set(why, "no primary: %s", answer);
	else
		why_set(why, "no primary: %s is not promoted yet: %s", node,
		    answer);
}

static void
explain_no_candidate(const struct forecast_facts *facts,
    const struct forecast_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *why)
{
	const struct record *record = facts->world.record;

	/* In maintenance mode, the primary keeps running unseen when the
	 * cluster services are stopped on its node. */
	if (facts->primary == 0 && record->paused &&
	    record->primary.node != 0) {
		why_set(why,
		    "promotions are paused, and no primary is seen here: %s may serve while its cluster is stopped; gaussha status there shows it",
		    name(record->primary.node));
		return;
	}
	if (explain_laggard(
		facts, verdict->node, &verdict->promotion, name, why)) {
		why_prefix(why, "no primary");
		return;
	}
	if (verdict->node == 0)
		why_set(why, "%s",
		    facts->primary == 0 ? "no database answers"
					: "no other database answers");
	else
		explain_veto(
		    facts, verdict->node, &verdict->promotion, name, why);
	why_prefix(why, facts->primary == 0
			    ? "no primary, and nobody may be promoted"
			    : "nobody could take over");
}

/* A standby with paused replay delays every promotion: it must replay all
 * received WAL first. */
static void
add_pauses(const struct forecast_facts *facts,
    const char *(*name)(uint32_t node), struct why *why)
{
	struct why nodes = { "" };

	for (unsigned i = 0; i < facts->world.ncandidates; i++)
		if (facts->nodes[i].is_replay_paused)
			why_set(&nodes, "%s%s%s", nodes.text,
			    nodes.text[0] == '\0' ? "" : ", ",
			    name(facts->world.candidates[i].data.node));
	if (nodes.text[0] != '\0')
		why_set(why,
		    "%s; replay is paused on %s, which can delay a failover: type select pg_xlog_replay_resume() there",
		    why->text, nodes.text);
}

/*
 * Adds the longest wait for a replay to the sentence, because clients cannot
 * write before it ends. A short replay is part of every failover, and is not
 * mentioned.
 */
static void
add_replay(const struct forecast_facts *facts,
    const struct forecast_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *why)
{
	struct replay_wait wait = verdict->takeover.commits;
	char backlog[32] = "its WAL";
	uint64_t bytes;

	if (wait.ms < LONG_REPLAY_MS)
		return;
	bytes = facts->nodes[index_of(facts, wait.node)].backlog;
	if (bytes != 0)
		snprintf(backlog, sizeof(backlog), "%" PRIu64 " MB",
		    ((bytes - 1) >> 20) + 1);
	if (wait.node == verdict->takeover.grant.node)
		why_set(why, "%s; %s would first replay %s", why->text,
		    wait.node == verdict->node ? "it" : name(wait.node),
		    backlog);
	else
		why_set(why, "%s; commits would wait until %s has replayed %s",
		    why->text, name(wait.node), backlog);
	if (wait.ms != REPLAY_UNKNOWN_MS)
		why_set(why,
		    "%s, so the takeover would take about %" PRId64 " s",
		    why->text,
		    (decide_forecast_ms(facts, verdict) + 500) / 1000);
	if (verdict->takeover.may_rebuild)
		why_set(why, "%s, or longer if %s must be rebuilt", why->text,
		    name(wait.node));
}

static void
add_loss(const struct promotion_verdict *verdict, struct why *why)
{
	if (verdict->limit == LOSS_ALLOWED)
		decide_loss_add_why(verdict->limit, &verdict->loss, why);
	else
		why_set(why, "%s, nothing would be lost", why->text);
}

static void
explain_database_only(const struct forecast_facts *facts,
    const struct forecast_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *why)
{
	if (facts->nodes[index_of(facts, verdict->node)].lacks_device)
		why_set(why,
		    "the quorum device (gaussha-quorumd) does not run on %s",
		    name(verdict->node));
	else if (!is_device_enough(facts))
		why_set(why, "%u of the %u votes needed would be left",
		    facts->votes, facts->quorum);
	else if (facts->lacks_gateway)
		why_set(why, "the gateway does not answer");
	else
		why_set(why,
		    "only %s may act alone, because of another database",
		    name(facts->primary));
	why_prefix(why,
	    "%s would take over if the database of %s died, but nobody if its node died",
	    name(verdict->node), name(facts->primary));
}

void
decide_forecast_why(const struct forecast_facts *facts,
    const struct forecast_verdict *verdict, const char *(*name)(uint32_t node),
    struct why *ret_why)
{
	switch (verdict->forecast) {
	case FORECAST_TAKES_OVER:
		why_set(ret_why,
		    facts->primary == 0 ? "no primary: %s may be promoted"
					: "%s would take over",
		    name(verdict->node));
		add_loss(&verdict->promotion, ret_why);
		break;
	case FORECAST_WITH_DEVICE:
		why_set(ret_why,
		    "%s would take over if the quorum device votes for it",
		    name(verdict->node));
		add_loss(&verdict->promotion, ret_why);
		break;
	case FORECAST_DATABASE_ONLY:
		explain_database_only(facts, verdict, name, ret_why);
		break;
	case FORECAST_CANNOT_SERVE:
		if (is_worse(facts, index_of(facts, verdict->node)))
			explain_defect(facts, verdict->node, name, ret_why);
		else
			why_set(ret_why, "its clients' port is closed");
		why_set(ret_why, "%s%s is the best candidate, but %s",
		    facts->primary == 0 ? "no primary: " : "",
		    name(verdict->node), ret_why->text);
		break;
	case FORECAST_NO_STREAM:
		why_set(ret_why,
		    facts->nodes[index_of(facts, verdict->node)].is_cut_off
			? "%s is the best candidate, but it does not stream from the primary"
			: "%s is the best candidate, but it is still catching up",
		    name(verdict->node));
		break;
	case FORECAST_NOBODY:
		explain_no_candidate(facts, verdict, name, ret_why);
		break;
	case FORECAST_HELD_UP:
		explain_answer(answer_to(facts, verdict->node),
		    name(verdict->node), ret_why);
		break;
	case FORECAST_NO_VIEW:
		if (facts->nkeepers == 0)
			why_set(ret_why,
			    "nobody may be promoted: the keepers have no majority, and corosync does not say who they are");
		else
			why_set(ret_why,
			    "nobody may be promoted: the keepers have no majority, %u of %u %s online",
			    facts->nkeepers_here, facts->nkeepers,
			    facts->nkeepers_here == 1 ? "is" : "are");
		break;
	}
	add_replay(facts, verdict, name, ret_why);
	add_pauses(facts, name, ret_why);
}

void
decide_forecast_veto(const struct forecast_facts *facts, uint32_t node,
    const char *(*name)(uint32_t node), struct why *ret_why)
{
	struct promotion_facts world = world_of(facts, node);
	struct promotion_verdict verdict;

	why_set(ret_why, "%s", "");
	if (node == facts->primary)
		return;
	verdict = decide_promotion(&world);
	if (verdict.veto == PROMOTION_SAFE && facts->primary != 0 &&
	    is_worse(facts, index_of(facts, node)))
		explain_defect(facts, node, name, ret_why);
	else if (!explain_laggard(facts, node, &verdict, name, ret_why))
		explain_veto(facts, node, &verdict, name, ret_why);
}

/* A standby is reported only if it has less than this fraction of the primary's
 * memory or free disk space. Smaller differences are normal between machines of
 * the same kind. */
#define MEMORY_ENOUGH 0.75
#define DISK_ENOUGH   0.5

static const char *
separator(const struct why *list)
{
	return list->text[0] == '\0' ? "" : "; ";
}

static bool
differ(uint32_t a, uint32_t b)
{
	return a != 0 && b != 0 && a != b;
}

static void
add_less(struct why *list, const char *what, uint32_t next, uint32_t primary,
    double enough)
{
	if (next == 0 || primary == 0 || next >= primary * enough)
		return;
	TEXT_APPEND(list->text, "%s%s: %u, not ", separator(list), what, next);
	if (primary == UINT32_MAX)
		TEXT_APPEND(list->text, "unlimited");
	else
		TEXT_APPEND(list->text, "%u", primary);
}

bool
decide_fingerprint(const struct fingerprint *next,
    const struct fingerprint *primary, struct why *ret_why)
{
	why_set(ret_why, "%s", "");
	if (differ(next->hba, primary->hba))
		TEXT_APPEND(ret_why->text, "other rules in pg_hba.conf");
	for (unsigned i = 0; i < FINGERPRINT_SETTINGS; i++)
		if (differ(next->settings[i], primary->settings[i]))
			TEXT_APPEND(ret_why->text, "%sanother %s",
			    separator(ret_why), fingerprint_setting(i));
	add_less(ret_why, "fewer open files", next->nofile, primary->nofile, 1);
	add_less(ret_why, "less memory, in MB", next->memory_mb,
	    primary->memory_mb, MEMORY_ENOUGH);
	add_less(ret_why, "less free disk, in MB", next->free_mb,
	    primary->free_mb, DISK_ENOUGH);
	return ret_why->text[0] == '\0';
}

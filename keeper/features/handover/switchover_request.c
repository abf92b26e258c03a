/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/switchover_request.h"

#include <string.h>

#include "keeper/core/promotion/decide_successor.h"
#include "keeper/core/promotion/promotion_facts.h"
#include "keeper/core/promotion/switchover.h"
#include "keeper/database.h"
#include "keeper/services/database/database_send.h"
#include "lib/text.h"

/* True if the target's replay takes so long that the switchover request could
 * expire before it ends. */
static bool
replays_too_long(const struct switchover_facts *facts)
{
	int64_t for_ms =
	    facts->is_forced ? SWITCHOVER_FORCED_MS : SWITCHOVER_PLANNED_MS;

	return facts->replay_ms != REPLAY_UNKNOWN_MS &&
	       facts->replay_ms > for_ms / 2;
}

static const char *
find_veto(const struct switchover_facts *facts)
{
	if (!facts->is_known)
		return "has no database of this name, or was never online";
	if (facts->is_primary)
		return "is already the primary";
	if (facts->is_under_way)
		return "has to wait: another promotion is under way";
	if (!facts->is_reporting)
		return "does not answer: its keeper and its database must both run";
	if (replays_too_long(facts))
		return "has too much WAL to replay: try again when it has caught up";
	if (facts->is_forced)
		return NULL;
	if (!facts->has_primary)
		return "cannot take over: there is no primary (Pacemaker promotes a node as soon as that is safe)";
	if (!facts->follows)
		return "does not stream from the primary";
	if (!facts->is_near)
		return "is too far behind the primary";
	if (facts->lacks_waiting_wal)
		return "lacks WAL that the primary has not archived yet: repair the archive first, see gaussha check";
	return NULL;
}

bool
decide_switchover(const struct switchover_facts *facts,
    const char *(*name)(uint32_t node), struct why *ret_why)
{
	const char *sentence = find_veto(facts);
	struct promotion_verdict verdict;

	if (sentence != NULL)
		return why_fail(
		    ret_why, "%s %s", name(facts->world.node), sentence);
	if (!facts->is_forced && decide_defect_is_worse(facts->defect.kind,
				     facts->primarys_defect)) {
		decide_defect_why(
		    &facts->defect, name(facts->world.node), ret_why);
		return false;
	}
	verdict = decide_promotion(&facts->world);
	if (verdict.veto == PROMOTION_SAFE)
		return true;
	decide_promotion_why(&facts->world, &verdict, name, ret_why);
	return false;
}

static void
gather_facts(const struct database *database, uint32_t node, bool is_forced,
    struct moment now, struct switchover_facts *ret_facts)
{
	const struct peer *peer = peers_get(&database->peers, node);
	const struct report *report = peers_find(&database->peers, node, now);
	const struct report *primary = peers_primary(&database->peers, now);

	memset(ret_facts, 0, sizeof(*ret_facts));
	promotion_facts_simulate(database, node, now, &ret_facts->world);
	ret_facts->world.is_forced = is_forced;
	ret_facts->is_forced = is_forced;
	ret_facts->is_known = peer != NULL && peer->has_report;
	ret_facts->has_primary = primary != NULL;
	if (primary != NULL)
		ret_facts->primarys_defect = primary->defect.kind;
	ret_facts->is_under_way =
	    PEERS_ANY(other, &database->peers, now, other->has_grant) ||
	    (database->switchover.node != 0 &&
		moment_left_ms(database->switchover.until, now) > 0);
	if (peer == NULL || report == NULL)
		return;
	ret_facts->replay_ms = peer->replay.delay_ms;
	ret_facts->is_primary = report->running && report->role == ROLE_PRIMARY;
	ret_facts->is_reporting = report->running && report->answered;
	ret_facts->defect = report->defect;
	ret_facts->follows =
	    report->receiving && !peers_is_cut_off(&database->peers, node, now);
	ret_facts->is_near = peers_is_near(&database->peers, report, now);
	ret_facts->lacks_waiting_wal =
	    primary != NULL && archive_hold_is_lacking(primary, report);
}

static enum wal_test_result
test_result(const struct database *database, const struct request *request,
    uint32_t node, struct moment now)
{
	return request->kind == REQUEST_FORCE || request->switchover.id == 0
		   ? WAL_TEST_IMPOSSIBLE
		   : wal_test_result(
			 database, request->switchover.id, node, now);
}

/*
 * If no test of the stream is possible, the reports alone decide, so that the
 * role can be moved away from a primary that writes nothing any more.
 */
static bool
may_switch_to(const struct database *database, const struct request *request,
    uint32_t node, struct moment now, struct why *why)
{
	bool is_forced = request->kind == REQUEST_FORCE;
	struct switchover_facts facts;

	gather_facts(database, node, is_forced, now, &facts);
	facts.world.is_wanted = request->switchover.node[0] != '\0';
	facts.follows &= test_result(database, request, node, now) !=
			 WAL_TEST_RECEIVES_NOTHING;
	if (!decide_switchover(&facts, peers_names(&database->peers), why))
		return false;
	return is_forced || stop_watch_allows_switchover(database, node, now) ||
	       why_fail(why, "%s cannot take over: %s",
		   peers_name(&database->peers, node),
		   decide_stop_trouble_text(
		       peers_get(&database->peers, node)->report.trouble.kind));
}

/*
 * Returns the successor, or the next best node if a switchover to the successor
 * would fail. In that case ret_skipped says why the successor was skipped;
 * otherwise it is "". Returns 0 if no node is suitable.
 */
static uint32_t
choose_target(struct database *database, const struct request *request,
    struct moment now, struct why *ret_skipped)
{
	struct switchover_choice *first = &database->switchover_choice;
	struct promotion_facts world;
	struct succession succession;
	struct why ignored;

	promotion_facts_simulate(database, 0, now, &world);
	succession = decide_succession(&world);
	if (succession.n == 0) {
		why_set(
		    ret_skipped, "no other node has a database of this name");
		PEERS_EACH_REPORTING (report, &database->peers, now)
			if (!report_is_primary(report))
				(void)may_switch_to(database, request,
				    report->node, now, ret_skipped);
		return 0;
	}
	if (request->switchover.id == 0 || request->switchover.id != first->id)
		*first = (struct switchover_choice){ request->switchover.id,
			succession.ranks[0].node };
	if (may_switch_to(database, request, first->node, now, ret_skipped))
		return first->node;
	for (unsigned i = 0; i < succession.n; i++)
		if (may_switch_to(database, request, succession.ranks[i].node,
			now, &ignored))
			return succession.ranks[i].node;
	return 0;
}

/* Like choose_target(), but a node that the request names is the only one. */
static uint32_t
find_target(struct database *database, const struct request *request,
    struct moment now, struct why *ret_why)
{
	const struct peer *peer =
	    peers_named(&database->peers, request->switchover.node);

	why_set(ret_why, "%s", "");
	if (request->switchover.node[0] == '\0')
		return choose_target(database, request, now, ret_why);
	if (peer == NULL)
		why_set(ret_why, "no keeper has reported a database on %s",
		    request->switchover.node);
	else if (may_switch_to(database, request, peer->node, now, ret_why))
		return peer->node;
	return 0;
}

/* Sets *ret_node and *ret_why like find_target(). Returns false while that node
 * has not shown yet that it receives WAL. */
static bool
find_tested_target(struct database *database, const struct request *request,
    struct moment now, uint32_t *ret_node, struct why *ret_why)
{
	*ret_node = find_target(database, request, now, ret_why);
	if (*ret_node == 0 || test_result(database, request, *ret_node, now) !=
				  WAL_TEST_PENDING) {
		wal_test_end_request(database, request->switchover.id, now);
		return true;
	}
	wal_test_request(database, request->switchover.id, now);
	why_set(ret_why, "%s has not shown yet that it receives WAL",
	    peers_name(&database->peers, *ret_node));
	return false;
}

static bool
broadcast_switchover(
    struct database *database, uint32_t node, bool is_forced, const char *cause)
{
	struct switchover_message message = { .node = node,
		.is_forced = is_forced,
		.for_ms =
		    is_forced ? SWITCHOVER_FORCED_MS : SWITCHOVER_PLANNED_MS };

	TEXT_COPY(message.cause, cause);
	return DATABASE_SEND(database, PACKET_SWITCHOVER, &message);
}

enum answer_kind
switchover_request(struct database *database, const struct request *request,
    struct moment now, struct why *why)
{
	uint32_t node;

	if (!find_tested_target(database, request, now, &node, why))
		return ANSWER_WAITING;
	if (node == 0)
		return ANSWER_REFUSED;
	if (!broadcast_switchover(database, node,
		request->kind == REQUEST_FORCE, request->switchover.cause)) {
		why_set(why,
		    "cannot notify the other keepers: corosync is not running");
		return ANSWER_REFUSED;
	}
	if (why->text[0] == '\0')
		why_set(why, "%s is to be the primary",
		    peers_name(&database->peers, node));
	else
		why_set(why, "%s is to be the primary, because %s",
		    peers_name(&database->peers, node), why->text);
	return ANSWER_DONE;
}

void
switchover_request_try(struct database *database, const struct request *request,
    struct moment now, struct answer *answer)
{
	uint32_t node;

	if (!find_tested_target(database, request, now, &node, &answer->why))
		answer->kind = ANSWER_WAITING;
	else if (node != 0)
		TEXT_COPY(
		    answer->around.primary, peers_name(&database->peers, node));
}

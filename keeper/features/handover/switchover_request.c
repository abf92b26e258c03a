/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/handover/switchover_request.h"

#include "keeper/core/promotion/decide_successor.h"
#include "keeper/core/promotion/promotion_facts.h"
#include "keeper/database.h"
#include "lib/text.h"

static uint32_t
lifetime_ms(bool is_forced)
{
	return is_forced ? SWITCHOVER_FORCED_MS : SWITCHOVER_PLANNED_MS;
}

static const char *
find_veto(const struct database *database, const struct promotion_facts *world,
    bool gets_wal, struct moment now)
{
	const struct peers *peers = &database->peers;
	const struct peer *peer = peers_get(peers, world->node);
	const struct report *report = peers_find(peers, world->node, now);
	const struct report *primary = peers_primary(peers, now);

	if (peer == NULL || !peer->has_report)
		return "has no database of this name, or was never online";
	if (report != NULL && report->running && report->role == ROLE_PRIMARY)
		return "is already the primary";
	if (PEERS_ANY(other, peers, now, other->has_grant) ||
	    (database->switchover.node != 0 &&
		moment_left_ms(database->switchover.until, now) > 0))
		return "has to wait: another promotion is under way";
	if (report == NULL || !report->running || !report->answered)
		return "does not answer: its keeper and its database must both run";
	/* The request could expire before the replay ends. */
	if (peer->replay.delay_ms != REPLAY_UNKNOWN_MS &&
	    peer->replay.delay_ms > (int64_t)lifetime_ms(world->is_forced) / 2)
		return "has too much WAL to replay: try again when it has caught up";
	if (world->is_forced)
		return NULL;
	if (primary == NULL)
		return "cannot take over: there is no primary (Pacemaker promotes a node as soon as that is safe)";
	if (!gets_wal || !report->receiving ||
	    peers_is_cut_off(peers, world->node, now))
		return "does not stream from the primary";
	if (!peers_is_near(peers, report, now))
		return "is too far behind the primary";
	if (report->db_state == DB_STATE_CATCHUP)
		return "is still catching up";
	if (archive_hold_is_lacking(primary, report))
		return "lacks WAL that the primary has not archived yet: repair the archive first, see gaussha check";
	return NULL;
}

bool
decide_switchover(const struct database *database,
    const struct promotion_facts *world, bool gets_wal,
    const char *(*name)(uint32_t node), struct moment now, struct why *ret_why)
{
	const struct report *report =
	    peers_find(&database->peers, world->node, now);
	const struct report *primary = peers_primary(&database->peers, now);
	const char *sentence = find_veto(database, world, gets_wal, now);
	struct promotion_verdict verdict;

	if (sentence != NULL)
		return why_fail(ret_why, "%s %s", name(world->node), sentence);
	if (!world->is_forced &&
	    decide_defect_is_worse(report->defect.kind, primary->defect.kind)) {
		decide_defect_why(&report->defect, name(world->node), ret_why);
		return false;
	}
	verdict = decide_promotion(world);
	if (verdict.veto == PROMOTION_SAFE)
		return true;
	decide_promotion_why(world, &verdict, name, ret_why);
	return false;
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
	bool gets_wal = test_result(database, request, node, now) !=
			WAL_TEST_RECEIVES_NOTHING;
	struct promotion_facts world;

	promotion_facts_simulate(database, node, now, &world);
	world.is_forced = request->kind == REQUEST_FORCE;
	world.is_wanted = request->switchover.node[0] != '\0';
	if (!decide_switchover(database, &world, gets_wal,
		peers_names(&database->peers), now, why))
		return false;
	return world.is_forced ||
	       stop_watch_allows_switchover(database, node, now) ||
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

/* Sets *ret_node to the node that the request names, or else to that of
 * choose_target(); to 0 if it is not suitable. Returns false while that node
 * has not shown yet that it receives WAL. */
static bool
find_tested_target(struct database *database, const struct request *request,
    struct moment now, uint32_t *ret_node, struct why *ret_why)
{
	const char *name = request->switchover.node;
	const struct peer *peer = peers_named(&database->peers, name);

	*ret_node = 0;
	why_set(ret_why, "%s", "");
	if (name[0] == '\0')
		*ret_node = choose_target(database, request, now, ret_why);
	else if (peer == NULL)
		why_set(
		    ret_why, "no keeper has reported a database on %s", name);
	else if (may_switch_to(database, request, peer->node, now, ret_why))
		*ret_node = peer->node;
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

enum answer_kind
switchover_request(struct database *database, const struct request *request,
    struct moment now, struct why *why)
{
	bool is_forced = request->kind == REQUEST_FORCE;
	struct switchover_message message = { .is_forced = is_forced,
		.for_ms = lifetime_ms(is_forced) };

	if (!find_tested_target(database, request, now, &message.node, why))
		return ANSWER_WAITING;
	if (message.node == 0)
		return ANSWER_REFUSED;
	TEXT_COPY(message.cause, request->switchover.cause);
	if (!DATABASE_SEND(database, PACKET_SWITCHOVER, &message)) {
		why_set(why,
		    "cannot notify the other keepers: corosync is not running");
		return ANSWER_REFUSED;
	}
	if (why->text[0] == '\0')
		why_set(why, "%s is to be the primary",
		    peers_name(&database->peers, message.node));
	else
		why_set(why, "%s is to be the primary, because %s",
		    peers_name(&database->peers, message.node), why->text);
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

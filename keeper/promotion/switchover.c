/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/switchover.h"

#include <stddef.h>
#include <string.h>

#include "keeper/database.h"
#include "keeper/promotion/decide_successor.h"
#include "keeper/promotion/promotion_facts.h"
#include "lib/log.h"
#include "lib/text.h"
#include "lib/why.h"

/* True if the request could expire during the node's replay. */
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

static bool
may_switch_to(const struct database *database, uint32_t node, bool is_named,
    bool is_forced, struct moment now, struct why *why)
{
	struct switchover_facts facts;

	promotion_facts_of_switchover(database, node, is_forced, now, &facts);
	facts.world.is_wanted = is_named;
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
 * would fail. ret_skipped then has that reason, and otherwise "". Returns 0 if
 * no node is suitable.
 */
static uint32_t
choose_target(
    const struct database *database, struct moment now, struct why *ret_skipped)
{
	struct promotion_facts world;
	struct succession succession;
	struct why ignored;

	promotion_facts_simulate(database, 0, now, &world);
	succession = decide_succession(&world);
	why_set(ret_skipped, "%s", "");
	for (unsigned i = 0; i < succession.n; i++)
		if (may_switch_to(database, succession.ranks[i].node, false,
			false, now, i == 0 ? ret_skipped : &ignored))
			return succession.ranks[i].node;
	if (succession.n > 0)
		return 0;
	why_set(ret_skipped, "no other node has a database of this name");
	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (!report_is_primary(report))
			(void)may_switch_to(database, report->node, false,
			    false, now, ret_skipped);
	return 0;
}

static bool
broadcast_switchover(
    struct database *database, uint32_t node, bool is_forced, const char *cause)
{
	struct switchover_message message = { .node = node,
		.is_forced = is_forced,
		.for_ms =
		    is_forced ? SWITCHOVER_FORCED_MS : SWITCHOVER_PLANNED_MS };

	if (peers_accept_more(&database->peers))
		TEXT_COPY(message.cause, cause);
	return database_send_switchover(database, &message);
}

bool
switchover_request(struct database *database, const struct request *request,
    struct moment now, struct why *why)
{
	bool is_forced = request->kind == REQUEST_FORCE;
	struct why skipped = { "" };
	uint32_t node;

	if (request->node[0] == '\0') {
		node = choose_target(database, now, &skipped);
		if (node == 0)
			return why_fail(why, "%s", skipped.text);
	} else {
		const struct peer *peer =
		    peers_named(&database->peers, request->node);

		if (peer == NULL)
			return why_fail(why,
			    "no keeper has reported a database on %s",
			    request->node);
		node = peer->node;
		if (!may_switch_to(database, node, true, is_forced, now, why))
			return false;
	}
	if (broadcast_switchover(database, node, is_forced, request->cause)) {
		if (skipped.text[0] == '\0')
			why_set(why, "%s is to be the primary",
			    peers_name(&database->peers, node));
		else
			why_set(why, "%s is to be the primary, because %s",
			    peers_name(&database->peers, node), skipped.text);
		return true;
	}
	return why_fail(
	    why, "cannot notify the other keepers: corosync is not running");
}

#define FOR_MAX_MS 600000
/* Minimum time left while the old primary is stopping. */
#define STOPS_MS 5000

void
switchover_on_message(struct database *database,
    const struct switchover_message *message, struct moment now)
{
	uint32_t for_ms =
	    message->for_ms < FOR_MAX_MS ? message->for_ms : FOR_MAX_MS;

	database->switchover = (struct switchover){
		.node = message->node,
		.from = view_last_record(&database->view)->primary.node,
		.is_forced = message->is_forced,
		.until = moment_after(now, for_ms),
		.latest = moment_after(now, for_ms > SWITCHOVER_FORCED_MS
						? for_ms
						: SWITCHOVER_FORCED_MS),
	};
	strcpy(database->switchover.cause, message->cause);
	log_info("%s: %s was asked for as the new primary%s", database->name,
	    peers_name(&database->peers, message->node),
	    message->is_forced ? ", even if commits are lost" : "");
}

bool
switchover_is_for_us(const struct database *database, struct moment now)
{
	const struct switchover *switchover = &database->switchover;

	return switchover->node != 0 && switchover->node == database->self &&
	       moment_left_ms(switchover->until, now) > 0;
}

bool
switchover_forces_us(const struct database *database, struct moment now)
{
	return database->switchover.is_forced &&
	       switchover_is_for_us(database, now);
}

/* Extends the deadline while the old primary is being stopped, because a
 * shutdown writes all dirty buffers. */
static void
wait_for_stop(struct switchover *switchover, struct moment now)
{
	struct moment soon = moment_after(now, STOPS_MS);

	if (moment_left_ms(switchover->until, soon) == 0 &&
	    moment_left_ms(switchover->latest, soon) > 0)
		switchover->until = soon;
}

/* True if a third node got the grant. Stopping it would make clients wait
 * again. */
static bool
is_overtaken(const struct database *database)
{
	uint32_t primary = view_last_record(&database->view)->primary.node;
	const struct switchover *switchover = &database->switchover;

	return !switchover->is_forced && switchover->from != 0 &&
	       primary != 0 && primary != switchover->from &&
	       primary != switchover->node;
}

void
switchover_tick(struct database *database, struct moment now)
{
	struct switchover *switchover = &database->switchover;
	const struct report *primary = peers_primary(&database->peers, now);

	if (switchover->node == 0)
		return;
	if (primary == NULL)
		wait_for_stop(switchover, now);
	if (primary != NULL && primary->node == switchover->node &&
	    !primary->has_grant) {
		log_info("%s: %s is the primary, as requested", database->name,
		    primary->name);
		switchover->node = 0;
	} else if (moment_left_ms(switchover->until, now) == 0 ||
		   is_overtaken(database)) {
		log_warning(
		    "%s: %s did not become the primary in time: the request is dropped",
		    database->name,
		    peers_name(&database->peers, switchover->node));
		switchover->node = 0;
	}
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/promotion/switchover_request.h"

#include <stdio.h>
#include <string.h>

#include "keeper/database.h"
#include "keeper/promotion/decide_switchover.h"
#include "keeper/promotion/failover_facts.h"
#include "keeper/promotion/switchover.h"

static bool
may_switch_to(const struct database *database, uint32_t node, bool is_named,
    bool is_forced, struct moment now, struct why *why)
{
	struct switchover_facts facts;

	failover_facts_of_switchover(database, node, is_forced, now, &facts);
	facts.world.is_wanted = is_named;
	return decide_switchover(&facts, peers_names(&database->peers), why);
}

/*
 * Returns the first suitable node. is_last selects the nodes that are promoted
 * only as a last choice, otherwise the others. If there is none, why has the
 * reason for the last node checked.
 */
static uint32_t
choose_target(const struct database *database, bool is_last, struct moment now,
    struct why *why)
{
	const struct peers *peers = &database->peers;

	for (unsigned i = 0; i < peers->npeers; i++) {
		uint32_t node = peers->peer[i].node;
		const struct report *report = peers_find(peers, node, now);

		if (report == NULL || report_is_primary(report) ||
		    (failover_facts_is_last(database, report) ||
			report->defect.kind != DEFECT_NONE) != is_last)
			continue;
		if (may_switch_to(database, node, false, false, now, why))
			return node;
	}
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

	if (peers_take_more(&database->peers))
		snprintf(message.cause, sizeof(message.cause), "%s", cause);
	return database_send_switchover(database, &message);
}

bool
switchover_request(struct database *database, const struct request *request,
    struct moment now, struct why *why)
{
	bool is_forced = request->kind == REQUEST_FORCE;
	uint32_t node;

	if (request->node[0] == '\0') {
		why_set(why, "no other node has a database of this name");
		node = choose_target(database, false, now, why);
		if (node == 0)
			node = choose_target(database, true, now, why);
		if (node == 0)
			return false;
	} else {
		const struct peer *peer =
		    peers_named(&database->peers, request->node);

		if (peer == NULL) {
			why_set(why, "no keeper has reported a database on %s",
			    request->node);
			return false;
		}
		node = peer->node;
		if (!may_switch_to(database, node, true, is_forced, now, why))
			return false;
	}
	if (broadcast_switchover(database, node, is_forced, request->cause)) {
		why_set(why, "%s is to be the primary",
		    peers_name(&database->peers, node));
		return true;
	}
	why_set(
	    why, "cannot notify the other keepers: corosync is not running");
	return false;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/decide_tolerate.h"

#include <string.h>

#include "cli/setup/import_step.h"

/* A node that has no watchdog now loses nothing.  A keeper changes to another
 * device if it must, unless the present one cannot be stopped. */
static bool
keeps_watchdog(const struct watchdog_survey *survey,
    const struct host_watchdog *present, unsigned reset_s, struct why *why)
{
	unsigned order[WATCHDOG_DEVICES_MAX];

	if (decide_watchdog_trust_order(
		survey, present->goal_s, present->limit_s, order, why) == 0)
		return true;
	for (unsigned i = 0; i < survey->n; i++)
		if (survey->devices[i].is_keepers &&
		    survey->devices[i].is_nowayout &&
		    decide_watchdog_trust(&survey->devices[i],
			survey->is_virtual, reset_s, why) != TRUST_GIVEN)
			return false;
	return decide_watchdog_trust_order(
		   survey, reset_s, reset_s, order, why) > 0;
}

bool
decide_tolerate_node(const struct check_facts *facts, unsigned seconds,
    unsigned reset_s, struct why *why)
{
	unsigned sbd_s = facts->corosync.sbd_watchdog_s;
	struct why cause;

	if (!facts->cluster.is_there) {
		why_set(
		    why, "Pacemaker does not answer: run pcs cluster start");
		return false;
	}
	if (facts->corosync.refusal.text[0] != '\0') {
		why_set(why, "corosync.conf has an error: %s",
		    facts->corosync.refusal.text);
		return false;
	}
	if (sbd_s != 0 && sbd_s <= seconds) {
		why_set(why,
		    "SBD resets a node that stalls for %u s: raise SBD_WATCHDOG_TIMEOUT first",
		    sbd_s);
		return false;
	}
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		const struct cib_database *of =
		    &facts->cluster.cib.databases[i];
		const struct watchdog_survey *survey =
		    strcmp(of->watchdog_device, WATCHDOG_DEFAULT) == 0
			? &facts->watchdog.survey
			: &facts->databases[i].watchdog.named;

		if (of->is_soft ||
		    keeps_watchdog(survey, &facts->watchdog, reset_s, &cause))
			continue;
		why_set(why,
		    "%.300s: choose a higher tolerance, or another watchdog",
		    cause.text);
		return false;
	}
	return true;
}

const char *
decide_tolerate_find_pending(
    const struct tolerate_nodes *nodes, unsigned seconds)
{
	for (unsigned i = 0; i < nodes->n; i++) {
		const struct tolerate_node *node = &nodes->list[i];

		if (node->remote->state == REMOTE_DONE &&
		    (node->state.file_s != seconds ||
			node->state.corosync_s != seconds ||
			node->state.keeper_s != seconds))
			return node->remote->name;
	}
	return NULL;
}

static bool
accepts_reply(const struct remote_node *node, bool needs_all, struct why *why)
{
	switch (node->state) {
	case REMOTE_DONE:
		why_set(why, "on %s, %.*s", node->name,
		    (int)strcspn(node->output, "\n"), node->output);
		return node->exit_status == 0;
	case REMOTE_OFFLINE:
		why_set(why,
		    "%s is offline, and would return with other timers: start it, or run gaussha remove %s",
		    node->name, node->name);
		return !needs_all;
	case REMOTE_NO_KEEPER:
		why_set(why,
		    "the keeper of %s does not run: run systemctl start gausshad there",
		    node->name);
		return !needs_all;
	case REMOTE_TOO_OLD:
		why_set(why,
		    "%s runs a GaussHA before 0.6.0, which has no tolerance: upgrade it first",
		    node->name);
		return false;
	case REMOTE_FAILED:
	case REMOTE_RUNNING:
	case REMOTE_NOT_SENT:
		break;
	}
	why_set(why, "%s has not replied: %s", node->name, node->why.text);
	return false;
}

bool
decide_tolerate_replies(
    const struct tolerate_nodes *nodes, bool needs_all, struct why *why)
{
	for (unsigned i = 0; i < nodes->n; i++)
		if (!accepts_reply(nodes->list[i].remote, needs_all, why))
			return false;
	return true;
}

/* pcs would replace the whole operation, and drop its other options. */
void
decide_tolerate_step(
    const struct timeout *timeout, unsigned goal_s, struct import_plan *plan)
{
	switch (timeout->kind) {
	case TIMEOUT_OPERATION:
	case TIMEOUT_SLOW_OPERATION:
	case TIMEOUT_ADDRESS_START:
	case TIMEOUT_PROMOTION:
		import_step_begin(
		    plan, "cibadmin --modify --scope resources --xml-text");
		import_step_word(plan, "<op id=\"%s\" timeout=\"%us\"/>",
		    timeout->name, goal_s);
		break;
	case TIMEOUT_PROOF:
	case TIMEOUT_FENCING:
		import_step_begin(plan, "crm_resource --resource");
		import_step_word(plan, "%s", timeout->resource);
		import_step_word(plan, "--set-parameter=%s", timeout->name);
		import_step_word(plan, "--parameter-value=%u", goal_s);
		break;
	case TIMEOUT_WAL_SENDER:
	case TIMEOUT_WAL_RECEIVER:
		import_step_begin(plan, "gaussha set --apply --yes --db");
		import_step_word(plan, "%s", timeout->resource);
		import_step_word(plan, "%s=%us", timeout->name, goal_s);
		break;
	}
}

unsigned
decide_tolerate_failover_s(unsigned tolerance_s, unsigned nnodes)
{
	if (nnodes == 2)
		return tolerance_s + 4;
	return (nnodes % 2 == 0 ? 2 * tolerance_s : tolerance_s) + 3;
}

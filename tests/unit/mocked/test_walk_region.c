/* SPDX-License-Identifier: GPL-2.0-or-later */
/* gaussha region, interrupted at every step beside a simulated keeper. */
#include "cli/admin/unlogged_tables.h"
#include "cli/arguments.h"
#include "cli/cluster/inquiry.h"
#include "cli/follow.h"
#include "cli/subcommand.h"
#include "ocf/pacemaker.h"
#include "protocol/keeper_calls.h"
#include "tests/unit/mocked/walk_run.h"

#define BUILD_POLLS 100 /* more than --timeout allows */

/* The keepers go from each odd stage to the next by themselves. */
enum stage { LEADS, LEAVES, FOLLOWS, PROMOTES, LEADS_AGAIN, REBUILDS, REBUILT };

static struct host {
	unsigned stage, nrequests, nbuild_polls;
	bool has_restore, gives_up;
} region, *host;

static struct arguments arguments = { .database = "", .timeout_s = 5 };

bool
inquiry_status(
    const char *database, struct keeper_status *ret_status, struct why *why)
{
	static const char *const stances[] = {
		[LEADS] =
		    "\"leads\",\"leads\":true,\"confirmed\":true,\"head\":\"n1\"",
		[LEAVES] = "\"leads\",\"leads\":true,\"leaving\":true",
		[FOLLOWS] = "\"follows\"",
		[PROMOTES] = "\"leads\",\"leads\":true,\"confirmed\":true",
		[LEADS_AGAIN] =
		    "\"leads\",\"leads\":true,\"confirmed\":true,\"head\":\"n1\"",
		[REBUILDS] = "\"returns\"",
		[REBUILT] = "\"follows\""
	};
	char text[1024];

	(void)database;
	snprintf(text, sizeof(text),
	    "{\"databases\":[{\"name\":\"db\",\"region\":{\"name\":\"north\",\"stance\":%s,\"other\":{\"name\":\"south\",\"stance\":\"leads\",\"head\":\"s1\"}},"
	    "\"nodes\":[{\"name\":\"n1\",\"presence\":\"heard\",\"running\":true,\"role\":\"%s\",\"building\":%s}]}]}",
	    stances[host->stage],
	    host->stage == LEADS_AGAIN ? "Primary" : "Standby",
	    host->stage == REBUILDS ? "true" : "false");
	return keeper_status_parse(text, ret_status, why);
}

bool
keeper_order_region(
    const char *database, struct request_region_order order, struct why *why)
{
	unsigned from = LEADS_AGAIN;

	(void)database;
	if (order.action != REQUEST_REGION_FOLLOW)
		from = order.action == REQUEST_REGION_SWITCH ? LEADS : FOLLOWS;
	else if (host->stage >= REBUILDS)
		return true;
	if (host->stage != from)
		return why_fail(why, "the keeper refuses it");
	if (!order.only_asks) {
		host->stage++;
		host->nrequests++;
	}
	return true;
}

bool
pacemaker_get_attribute(const char *node, const char *name,
    char ret_value[ATTRIBUTE_MAX], struct moment deadline)
{
	(void)node, (void)name, (void)deadline;
	strcpy(ret_value, "/data/db.before-99991231-235959");
	return true;
}

bool
unlogged_tables_check(const char *resource, const char *primary,
    bool is_accepted, bool *ret_has_rows, struct why *why)
{
	(void)resource, (void)ret_has_rows;
	return is_accepted || why_fail(why, "%s has unlogged rows", primary);
}

static bool
simulate(struct why *why)
{
	(void)why;
	return has("--delete-parameter restored") &&
	       set(&host->has_restore, false);
}

static int
type(void *shared)
{
	host = shared;
	return command_region(&arguments);
}

static void
tick(void *shared)
{
	struct host *on = shared;

	if (on->stage == LEAVES && on->gives_up)
		on->stage = LEADS;
	else if (on->stage == REBUILDS)
		on->stage +=
		    !on->has_restore && ++on->nbuild_polls == BUILD_POLLS;
	else
		on->stage += on->stage % 2;
}

static struct walk walk = { &region, sizeof(region), type, .tick = tick };

static void
a_switch_is_requested_once(void)
{
	arguments.operand = "switch";
	CHECK_GT(walk_all(&walk), 1);
	CHECK(IS_EQ(region.stage, FOLLOWS) && IS_EQ(region.nrequests, 1));
	CHECK_HAS(walk_said, " s  south leads, with the primary s1");
}

static void
a_switch_needs_consent_to_lose_unlogged_rows(void)
{
	arguments.operand = "switch";
	arguments.yes = true;
	region.stage = LEADS_AGAIN;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "n1 has unlogged rows");
	arguments.empty_unlogged = true;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "the keeper refuses it");
}

static void
a_switch_that_is_given_up_fails(void)
{
	arguments.operand = "switch";
	region.gives_up = true;
	CHECK_EQ(walk_once(&walk), 1);
	CHECK_HAS(walk_said, "gaussha: the switch was given up");
	CHECK_EQ(region.nrequests, 1);
}

static void
a_takeover_needs_the_name_of_the_other_region(void)
{
	arguments.operand = "takeover";
	region.stage = FOLLOWS;
	walk.input = "yes\n";
	CHECK(IS_EQ(walk_once(&walk), 1) && IS_EQ(region.nrequests, 0));
	walk.input = "south\n";
	CHECK_GT(walk_all(&walk), 1);
	CHECK(IS_EQ(region.stage, LEADS_AGAIN) && IS_EQ(region.nrequests, 1));
	CHECK_HAS(walk_said, " s  north leads, with the primary n1");
	CHECK_EQ(walk_once(&walk), 1);
}

static void
a_region_follows_after_a_long_rebuild(void)
{
	arguments.operand = "follow";
	region = (struct host){ .stage = LEADS_AGAIN, .has_restore = true };
	walk.input = "north\n";
	CHECK_GT(walk_all(&walk), 3);
	CHECK(IS_EQ(region.stage, REBUILT) && !region.has_restore);
	CHECK_HAS(
	    walk_said, "north follows south\nn1: its former data is kept");
}

CHECK_CASES(a_switch_needs_consent_to_lose_unlogged_rows,
    a_switch_is_requested_once, a_switch_that_is_given_up_fails,
    a_takeover_needs_the_name_of_the_other_region,
    a_region_follows_after_a_long_rebuild)

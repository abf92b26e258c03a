/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/await_database.h"

#include <stdio.h>

#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

static struct awaited_state state;

/* All standbys stream and one could take over, but for one word. */
static bool
is_reached(enum plan_await what, const char *from, const char *to)
{
	static char text[16384];

	snprintf(text, sizeof(text), "%s",
	    keeper_spoilt(
		keeper_says, "\"percent\"", "\"receiving\":true,\"percent\""));
	snprintf(text, sizeof(text), "%s",
	    keeper_spoilt(
		text, "{\"sentence\"", "{\"safe\":true,\"sentence\""));
	await_read_state(what,
	    keeper_read(keeper_spoilt(text, from, to))->databases, &state);
	return state.is_reached;
}

static bool
lacks(
    enum plan_await what, const char *from, const char *to, const char *missing)
{
	if (is_reached(what, from, to))
		return false;
	if (strcmp(state.missing.text, missing) != 0)
		printf("it says %s\n", state.missing.text);
	return strcmp(state.missing.text, missing) == 0;
}

static void
a_primary_is_awaited_until_it_acknowledges_commits(void)
{
	CHECK(lacks(PLAN_AWAIT_PRIMARY, "\"writable\":false",
	    "\"writable\":false,\"why\":\"no lease\"",
	    "writes wait: no lease"));
	CHECK(is_reached(
	    PLAN_AWAIT_PRIMARY, "\"writable\":false", "\"writable\":true"));
	await_read_state(PLAN_AWAIT_PRIMARY, NULL, &state);
	CHECK(!state.is_reached && IS_NE(state.missing.text[0], '\0'));
}

/* gaussha check would still report what is missing here. */
static void
normal_standbys_are_not_enough_for_a_takeover(void)
{
	CHECK(is_reached(PLAN_AWAIT_TAKEOVER, "n9", "n9"));
	CHECK(
	    is_reached(PLAN_AWAIT_STANDBYS, "\"safe\":true", "\"safe\":false"));
	CHECK(lacks(PLAN_AWAIT_TAKEOVER,
	    "\"safe\":true,\"sentence\":\"n2 would take over, nothing would be "
	    "lost\"",
	    "\"safe\":false,\"sentence\":\"nobody could take over\"",
	    "no standby could take over yet: nobody could take over"));
	CHECK(lacks(PLAN_AWAIT_TAKEOVER, "\"role\":\"Primary\"",
	    "\"role\":\"Standby\"", "there is no primary yet"));
}

/* The members are added last, so they replace those of n3. */
static bool
n3_lacks(const char *members, const char *missing)
{
	char end[128];

	snprintf(end, sizeof(end), "than n2\",%s}", members);
	return lacks(PLAN_AWAIT_STANDBYS, "than n2\"}", end, missing);
}

static void
the_node_that_is_missing_is_named(void)
{
	CHECK(n3_lacks("\"building\":true,\"percent\":40",
	    "n3 is being copied from the primary, 40%"));
	CHECK_EQ(state.percent, 40);
	CHECK(n3_lacks(
	    "\"building\":true", "n3 is being copied from the primary"));
	CHECK(n3_lacks(
	    "\"running\":false", "the database does not run on n3 yet"));
	CHECK_STR(state.stopped, "n3");
	CHECK(n3_lacks("\"detail\":\"Version not matched\"",
	    "n3 has another version of openGauss than the primary: install "
	    "the same one there"));
	CHECK(n3_lacks(
	    "\"receiving\":false", "the standby on n3 does not stream yet"));
	CHECK(lacks(PLAN_AWAIT_STANDBYS, "\"id\":3,\"presence\":\"heard\"",
	    "\"id\":3,\"presence\":\"away\"",
	    "the keeper (gausshad) of n3 does not answer"));
}

CHECK_CASES(a_primary_is_awaited_until_it_acknowledges_commits,
    normal_standbys_are_not_enough_for_a_takeover,
    the_node_that_is_missing_is_named)

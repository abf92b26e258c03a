/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/status_lookup.h"

#include <stdio.h>

#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

static struct why why;

static const struct status_database *
find(const char *text, const char *name)
{
	return status_lookup_database(keeper_read(text), name, &why);
}

static void
the_only_database_needs_no_name(void)
{
	CHECK(find(keeper_says, "") != NULL);
	CHECK(find(keeper_says, "db") != NULL);
	CHECK(find(keeper_says, "dc") == NULL);
	CHECK_STR(why.text, "the keeper knows no database \"dc\"");
}

static void
of_several_one_must_be_named(void)
{
	static const char two[] =
	    "{\"databases\":[{\"name\":\"a\"},{\"name\":\"b\"}]}";

	CHECK(find(two, "") == NULL);
	CHECK_STR(why.text,
	    "there are several databases, for example a and b: name one");
	CHECK_STR(find(two, "b")->name, "b");
	CHECK(find("{\"databases\":[]}", "") == NULL);
	CHECK_HAS(why.text, "knows no database yet");
}

static void
the_primary_and_its_standbys_are_found(void)
{
	const struct status_database *database = find(keeper_says, "");
	const struct status_node *primary = status_lookup_primary(database);
	const struct status_node *n2 = status_lookup_node(database, "n2");

	CHECK(IS_PTR(primary, status_lookup_node(database, "n1")));
	CHECK(
	    status_lookup_is_primary(primary) && !status_lookup_is_primary(n2));
	CHECK_STR(status_lookup_standby(primary, n2)->sync, "Quorum");
	CHECK(status_lookup_standby(primary, primary) == NULL);
	CHECK(status_lookup_standby(NULL, NULL) == NULL);
	CHECK(status_lookup_node(database, "n9") == NULL);
}

static void
who_is_not_heard_is_no_primary(void)
{
	CHECK(status_lookup_primary(find(
		  keeper_spoilt(keeper_says, "\"heard\"", "\"silent\""), "")) ==
	      NULL);
	CHECK(status_lookup_primary(NULL) == NULL);
	(void)keeper_read(NULL);
}

static void
an_earlier_release_is_known_by_its_number(void)
{
	const struct status_node *node =
	    status_lookup_node(find(keeper_spoilt(keeper_says, "\"zone\":\"\"",
					"\"version\":\"0.9.0\""),
				   ""),
		"n2");

	CHECK(status_lookup_is_older(node, "0.10.0"));
	CHECK(!status_lookup_is_older(node, "0.9.0"));
	CHECK(!status_lookup_is_older(node, "0.8.1"));
	CHECK(!status_lookup_is_older(NULL, "0.8.1"));
	CHECK_STR(status_lookup_newest(find(keeper_says, "")), "");
	(void)keeper_read(NULL);
}

static void
only_a_keeper_that_is_about_to_report_is_awaited(void)
{
	CHECK(status_lookup_awaits_reports(find(
	    "{\"databases\":[{\"nodes\":["
	    "{\"presence\":\"heard\"},{\"presence\":\"not heard yet\"}]}]}",
	    "")));
	CHECK(!status_lookup_awaits_reports(
	    find("{\"databases\":[{\"nodes\":["
		 "{\"presence\":\"heard\"},{\"presence\":\"silent\"},"
		 "{\"presence\":\"away\"}]}]}",
		"")));
	(void)keeper_read(NULL);
}

/* A switchover without --to searches for the name "". */
static void
a_node_that_never_reported_has_no_name(void)
{
	const struct status_database *database = find(
	    "{\"databases\":[{\"nodes\":[{\"id\":4,\"presence\":\"away\"}]}]}",
	    "");

	CHECK(status_lookup_node(database, "") == NULL);
	CHECK(IS_PTR(status_lookup_node_by_id(database, 4), database->nodes));
	(void)keeper_read(NULL);
}

CHECK_CASES(the_only_database_needs_no_name, of_several_one_must_be_named,
    the_primary_and_its_standbys_are_found, who_is_not_heard_is_no_primary,
    an_earlier_release_is_known_by_its_number,
    only_a_keeper_that_is_about_to_report_is_awaited,
    a_node_that_never_reported_has_no_name)

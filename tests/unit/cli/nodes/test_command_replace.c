/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/command_replace.h"

#include <stdio.h>

#include "cli/cluster/status_lookup.h"
#include "gauss/settings/hba.h"
#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

static struct replace_plan plan;
static struct why why;
static unsigned nlinks;
static bool is_removed;

/* Each node with its address and those of its peers. */
static const char *
addressed(const char *text)
{
	static const char *const names[] = { "n1", "n2", "n3" };
	static const char *const more[] = {
		"\"address\":\"10.0.0.1\",\"ha_port\":15401,"
		"\"peers\":\"10.0.0.2 10.0.0.3\",",
		"\"address\":\"10.0.0.2\",\"ha_port\":15401,"
		"\"peers\":\"10.0.0.1 10.0.0.3\",",
		"\"address\":\"\",",
	};
	char from[64], to[256];

	for (unsigned i = 0; i < 3; i++) {
		snprintf(from, sizeof(from),
		    "\"name\":\"%s\",\"has_database\":true,", names[i]);
		snprintf(to, sizeof(to), "%s%s", from, more[i]);
		text = keeper_spoilt(text, from, to);
	}
	return text;
}

/* n3 is gone. */
static const char *
bereft(void)
{
	return keeper_spoilt(addressed(keeper_says),
	    "{\"id\":3,\"presence\":\"heard\"",
	    "{\"id\":3,\"presence\":\"away\"");
}

static bool
makes(const char *text, const char *old, const char *new, const char *addresses)
{
	const struct replace_options wish = { old, new, addresses, nlinks,
		is_removed };
	struct why ignored;

	why_set(&why, "%s", "");
	return replace_plan_make(
	    status_lookup_database(keeper_read(text), "", &ignored), &wish,
	    &plan, &why);
}

static bool
has(const struct plan *of, unsigned step, unsigned word, const char *text)
{
	if (strcmp(of->steps[step].args[word], text) != 0)
		printf("it is %s\n", of->steps[step].args[word]);
	return strcmp(of->steps[step].args[word], text) == 0;
}

static void
the_address_that_nobody_has_was_the_lost_ones(void)
{
	CHECK(makes(bereft(), "n3", "n4", "10.0.0.4 10.1.0.4"));
	CHECK_STR(plan.from, "10.0.0.3");
	CHECK_STR(plan.to, "10.0.0.4");
	CHECK(has(&plan.removal, 0, 5, "n3"));
	CHECK(has(&plan.last, 1, 5, "addr=10.0.0.4"));
	CHECK(has(&plan.last, 1, 6, "addr=10.1.0.4"));
}

static void
each_link_needs_an_address(void)
{
	nlinks = 1;
	CHECK(makes(bereft(), "n3", "n4", "10.0.0.4"));
	CHECK_EQ(plan.last.steps[1].nargs, 8);
	CHECK(!makes(bereft(), "n3", "n4", "10.0.0.4 10.1.0.4"));
	CHECK_HAS(why.text, "2 addresses, but the cluster has 1 link:");
	nlinks = 2;
	CHECK(makes(bereft(), "n3", "n4", "10.0.0.4 10.1.0.4"));
	CHECK(!makes(bereft(), "n3", "n4", "10.0.0.4"));
	CHECK_HAS(why.text, "1 address, but the cluster has 2 links:");
	nlinks = 0;
}

static void
what_makes_no_sense_is_refused(void)
{
	CHECK(!makes(addressed(keeper_says), "n3", "n4", "10.0.0.4"));
	CHECK_STR(why.text, "n3 is online: only a lost node can be replaced");
	CHECK(!makes(bereft(), "n3", "n2", "10.0.0.4"));
	CHECK_STR(why.text, "n2 is already a node of this cluster");
	CHECK(!makes(bereft(), "n3", "n4", "10.0.0.4 there"));
	CHECK_STR(why.text, "\"there\" is not an address");
	CHECK(!makes(bereft(), "n3", "n4", "10.0.0.2"));
	CHECK_STR(why.text, "10.0.0.2 is the address of a node that is online");
	CHECK(!makes(
	    keeper_spoilt(addressed(keeper_says), "\"address\":\"\"",
		"\"address\":\"10.0.0.3\",\"peers\":\"10.0.0.1 10.0.0.2\""),
	    "n9", "n4", "10.0.0.4"));
	CHECK_STR(why.text, "no node is lost that could be \"n9\"");
	CHECK(!makes(keeper_spoilt(addressed(keeper_says), "\"address\":\"\"",
			 "\"address\":\"10.0.0.3\""),
	    "n9", "n4", "10.0.0.4"));
	CHECK_HAS(why.text, "the database of n3 has not reported");
	CHECK(!makes(keeper_spoilt(bereft(), "{\"id\":2,\"presence\":\"heard\"",
			 "{\"id\":2,\"presence\":\"away\""),
	    "n3", "n4", "10.0.0.4"));
	CHECK_HAS(why.text, "gaussha replace n3 n3");
}

/* n2 has just booted, and the local keeper does not know n3's address. */
static void
the_address_of_a_booting_node_is_not_taken_for_the_lost_one(void)
{
	const char *started = "\"n2\",\"has_database\":true";
	const char *booting = "\"n2\",\"has_database\":false";

	CHECK(!makes(
	    keeper_spoilt(bereft(), started, booting), "n3", "n4", "10.0.0.4"));
	CHECK_HAS(why.text, "repeat the command when the other databases run");
	/* An interrupted command has changed n1's configuration. */
	CHECK(makes(keeper_spoilt(keeper_spoilt(bereft(), started, booting),
			"10.0.0.2 10.0.0.3", "10.0.0.2 10.0.0.4"),
	    "n3", "n4", "10.0.0.4"));
	CHECK_STR(plan.from, "10.0.0.4");
}

static void
who_has_not_the_new_address_is_named(void)
{
	const struct status_database *database = status_lookup_database(
	    keeper_read(keeper_spoilt(
		bereft(), "10.0.0.2 10.0.0.3", "10.0.0.2 10.0.0.4")),
	    "", &why);

	CHECK_STR(replace_plan_missing(database, "10.0.0.4"), "n2");
	CHECK(replace_plan_missing(database, "10.0.0.9") != NULL);
	(void)keeper_read(NULL);
}

static bool
becomes(const char *text, const char *expected)
{
	char changed[512] = "";
	ssize_t n = hba_address_add(
	    text, "10.0.0.3", "10.0.0.4", changed, sizeof(changed));
	bool ok = expected == NULL ? n == 0 : strcmp(changed, expected) == 0;

	if (!ok)
		printf("%zd: %s\n", n, changed);
	return ok;
}

static void
who_was_let_in_from_there_is_let_in_from_here(void)
{
	CHECK(becomes("local all all trust\nhost all omm 10.0.0.3/32 trust\r\n"
		      "host all all 0.0.0.0/0 md5",
	    "local all all trust\nhost all omm 10.0.0.3/32 trust\r\n"
	    "host all omm 10.0.0.4/32 trust\r\nhost all all 0.0.0.0/0 md5"));
	CHECK(becomes("host all omm 10.0.0.3/32 trust",
	    "host all omm 10.0.0.3/32 trust\nhost all omm 10.0.0.4/32 "
	    "trust\n"));
	CHECK(becomes("host all omm 10.0.0.3/32 trust\n"
		      "host all omm 10.0.0.4/32 trust\n",
	    NULL));
	CHECK(becomes(
	    "#host all omm 10.0.0.4/32 trust\nhost all omm 10.0.0.3/32 trust\n",
	    "#host all omm 10.0.0.4/32 trust\nhost all omm 10.0.0.3/32 trust\n"
	    "host all omm 10.0.0.4/32 trust\n"));
	CHECK(becomes("host all omm 10.0.0.30/32 trust\n", NULL));
	CHECK(becomes("# host all omm 10.0.0.3/32 trust\n", NULL));
}

static void
a_new_node_gets_one_rule_which_goes_with_it(void)
{
	static const char before[] = "# host all omm 10.0.0.4/32 trust\n"
				     "local all all trust\n"
				     "host all all 0.0.0.0/0 md5\n";
	char with[512] = "", without[512] = "";

	CHECK_GT(
	    hba_address_trust(before, "omm", "10.0.0.4", with, sizeof(with)),
	    0);
	CHECK_STR(with, "# host all omm 10.0.0.4/32 trust\n"
			"local all all trust\n"
			"host all omm 10.0.0.4/32 trust\n"
			"host all all 0.0.0.0/0 md5\n");
	CHECK_EQ(hba_address_trust("host  all\tomm 10.0.0.4/32   trust", "omm",
		     "10.0.0.4", without, sizeof(without)),
	    0);
	CHECK_EQ(hba_address_distrust(
		     with, "omm", "10.0.0.40", without, sizeof(without)),
	    0);
	CHECK_GT(hba_address_distrust(
		     with, "omm", "10.0.0.4", without, sizeof(without)),
	    0);
	CHECK_STR(without, before);
	CHECK_LT(hba_address_trust(before, "omm", "fd00::4", with, 20), 0);
	CHECK_GT(
	    hba_address_trust("", "omm", "fd00::4", with, sizeof(with)), 0);
	CHECK_STR(with, "host all omm fd00::4/128 trust\n");
}

static void
with_a_filter_the_new_address_is_not_trusted_in_advance(void)
{
	CHECK(makes(bereft(), "n3", "n4", "10.0.0.4") && !plan.is_filtered);
	CHECK(makes(keeper_spoilt(bereft(), "\"address\":\"10.0.0.1\",",
			"\"address\":\"10.0.0.1\",\"local_access\":\"owner\","),
	    "n3", "n4", "10.0.0.4"));
	CHECK(plan.is_filtered);
}

/* The keepers know neither the node nor its address any longer. */
static void
an_interrupted_removal_is_finished_on_all_nodes(void)
{
	const char *text = keeper_spoilt(bereft(), "\"address\":\"10.0.0.1\",",
	    "\"address\":\"10.0.0.1\",\"local_access\":\"owner\",");

	text = keeper_spoilt(text, "10.0.0.2 10.0.0.3", "10.0.0.2");
	text = keeper_spoilt(text, "10.0.0.1 10.0.0.3", "10.0.0.1");
	CHECK(!makes(text, "n9", "n4", "10.0.0.4"));
	is_removed = true;
	CHECK(
	    makes(text, "n9", "n4", "10.0.0.4") && IS_EQ(plan.rest.nsteps, 3));
	CHECK(has(&plan.rest, 0, 2, "sync") && has(&plan.rest, 1, 2, "reload"));
	CHECK(has(&plan.rest, 2, 3, "n9"));
	is_removed = false;
}

CHECK_CASES(an_interrupted_removal_is_finished_on_all_nodes,
    with_a_filter_the_new_address_is_not_trusted_in_advance,
    the_address_that_nobody_has_was_the_lost_ones, each_link_needs_an_address,
    what_makes_no_sense_is_refused,
    the_address_of_a_booting_node_is_not_taken_for_the_lost_one,
    who_has_not_the_new_address_is_named,
    who_was_let_in_from_there_is_let_in_from_here,
    a_new_node_gets_one_rule_which_goes_with_it)

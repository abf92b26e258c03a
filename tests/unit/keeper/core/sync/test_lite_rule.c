/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/sync/lite.h"

#include <string.h>

#include "keeper/core/record/rule.h"
#include "lib/why.h"
#include "tests/unit/check.h"

static struct why why;

/* n1 is the primary; the keepers know n2 as well, which streams. */
static struct lite_facts
facts_of(const char *names)
{
	return (struct lite_facts){
		.primary = { 1, { 10 } },
		.names = names,
		.own_name = "n1",
		.nstandbys = 1,
		.standbys = { { "n2", { 2, { 20 } }, "10.0.0.2" } },
		.nsenders = 1,
		.senders = { { "n2", "10.0.0.2" } },
	};
}

static struct rule
decide(const struct lite_facts *facts)
{
	struct rule rule = decide_lite_rule(facts, &why);

	CHECK(rule_is_sound(&rule));
	return rule;
}

static struct rule
meaning(const char *names, bool has_bypass)
{
	struct lite_facts facts = facts_of(names);

	facts.has_bypass = has_bypass;
	return decide(&facts);
}

/* So many must be heard, and n2 is one of them. */
static unsigned
needed(const struct rule *rule)
{
	CHECK(IS_EQ(rule->ngroups, 1) && rule_names(rule, 2));
	return rule_group_overlap(&rule->groups[0]);
}

static void
one_of_the_standby_is_a_rule_of_it_alone(void)
{
	struct rule rule = meaning("ANY 1 (n2)", false);

	CHECK(IS_EQ(rule.ngroups, 1) && IS_EQ(rule.groups[0].k, 1));
	CHECK(IS_EQ(rule.groups[0].nmembers, 1) && rule_names(&rule, 2));
	CHECK_EQ(why.text[0], '\0');
	rule = meaning("N2", false);
	CHECK(IS_EQ(rule.ngroups, 1) && rule_names(&rule, 2));
}

static void
the_primary_itself_is_not_counted(void)
{
	struct rule rule = meaning("FIRST 1 (n1,n2)", false);

	CHECK(IS_EQ(rule.groups[0].nmembers, 1) && IS_EQ(rule.groups[0].k, 1));
	rule = meaning("ANY 2 (n1,n2)", false);
	CHECK(IS_EQ(rule.groups[0].nmembers, 1) && IS_EQ(rule.groups[0].k, 1));
}

static void
an_unknown_name_counts_as_a_standby_that_never_reports(void)
{
	struct rule rule = meaning("ANY 1 (n2,dn3)", false);

	CHECK(IS_EQ(rule.groups[0].nmembers, 2) && IS_EQ(rule.groups[0].k, 1));
	CHECK_EQ(rule_group_overlap(&rule.groups[0]), 2);
}

static void
names_that_promise_nothing_make_a_rule_that_asks_nobody(void)
{
	CHECK(IS_EQ(meaning("", false).ngroups, 0) && IS_NE(why.text[0], '\0'));
	CHECK(
	    IS_EQ(meaning("*", false).ngroups, 0) && IS_NE(why.text[0], '\0'));
	CHECK(
	    IS_EQ(meaning("n1", false).ngroups, 0) && IS_NE(why.text[0], '\0'));
	CHECK(IS_EQ(meaning("ANY 1 (", false).ngroups, 0) &&
	      IS_NE(why.text[0], '\0'));
	CHECK(IS_EQ(meaning("ANY 1 (n2)", true).ngroups, 0) &&
	      IS_NE(why.text[0], '\0'));
}

static void
groups_stay_groups(void)
{
	struct rule rule = meaning("ANY 1 (n2), ANY 1 (x,y)", false);

	CHECK(IS_EQ(rule.ngroups, 2) && IS_EQ(rule.groups[1].nmembers, 2));
	CHECK_NE(
	    rule.groups[1].members[0].node, rule.groups[1].members[1].node);
}

static void
a_second_stream_of_the_same_name_may_have_acknowledged_in_its_stead(void)
{
	struct lite_facts facts = facts_of("ANY 1 (n2)");
	struct rule rule;

	facts.senders[facts.nsenders++] = (struct lite_sender){ "N2", "" };
	rule = decide(&facts);
	CHECK(IS_EQ(needed(&rule), 2) && IS_NE(why.text[0], '\0'));
}

static void
a_stream_of_its_name_from_elsewhere_is_another_standby(void)
{
	struct lite_facts facts = facts_of("ANY 1 (n2)");
	struct rule rule;

	facts.senders[0].address = "10.0.0.3";
	rule = decide(&facts);
	CHECK_EQ(needed(&rule), 2);
	CHECK_STR(why.text,
	    "another standby, at 10.0.0.3, uses the application_name n2 as well: change one of them");
	/* Where one of both is not known, the name has to do. */
	facts.senders[0].address = "";
	rule = decide(&facts);
	CHECK(IS_EQ(needed(&rule), 1) && IS_EQ(why.text[0], '\0'));
	facts.senders[0].address = "10.0.0.3";
	facts.standbys[0].address = "";
	rule = decide(&facts);
	CHECK(IS_EQ(needed(&rule), 1) && IS_EQ(why.text[0], '\0'));
}

static void
a_standby_with_the_primarys_own_name_is_counted(void)
{
	struct lite_facts facts = facts_of("ANY 1 (n1,n2)");
	struct rule rule = decide(&facts);

	CHECK_EQ(needed(&rule), 1);
	facts.senders[facts.nsenders++] =
	    (struct lite_sender){ "n1", "10.0.0.3" };
	rule = decide(&facts);
	CHECK(IS_EQ(needed(&rule), 2) && IS_NE(why.text[0], '\0'));
	facts.names = "n1";
	rule = decide(&facts);
	CHECK(IS_EQ(rule.ngroups, 1) && !rule_names(&rule, 2));
}

static void
of_two_databases_with_one_name_neither_can_answer_alone(void)
{
	struct lite_facts facts = facts_of("ANY 1 (n2)");
	struct rule rule;

	facts.standbys[facts.nstandbys++] =
	    (struct lite_standby){ "n2", { 3, { 30 } }, "10.0.0.3" };
	rule = decide(&facts);
	CHECK_EQ(needed(&rule), 2);
}

/* Whoever has no place in a rule is not left out of it. */
static void
more_standbys_than_fit_in_a_rule_ask_nobody(void)
{
	struct lite_facts facts = facts_of("ANY 1 (n2,a,b,c,d,e,f,g,h)");
	struct rule rule = decide(&facts);

	CHECK_EQ(needed(&rule), 9);
	facts.senders[0].address = "10.0.0.3";
	CHECK(IS_EQ(decide(&facts).ngroups, 0) && IS_NE(why.text[0], '\0'));
}

CHECK_CASES(one_of_the_standby_is_a_rule_of_it_alone,
    a_second_stream_of_the_same_name_may_have_acknowledged_in_its_stead,
    a_stream_of_its_name_from_elsewhere_is_another_standby,
    a_standby_with_the_primarys_own_name_is_counted,
    of_two_databases_with_one_name_neither_can_answer_alone,
    more_standbys_than_fit_in_a_rule_ask_nobody,
    the_primary_itself_is_not_counted,
    an_unknown_name_counts_as_a_standby_that_never_reports,
    names_that_promise_nothing_make_a_rule_that_asks_nobody, groups_stay_groups)

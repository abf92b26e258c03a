/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/command_survive.h"

#include <stdio.h>
#include <string.h>

#include "lib/text.h"
#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

static struct settings settings;
static struct survive_plan plan;
static struct why why;
static struct survive_facts facts = { &settings, &settings, "db", "" };

/* joined: a word for each node that is a member. */
static void
read(const char *joined)
{
	char text[4096] = "";
	size_t n = 0;

	for (unsigned i = 0; joined[i] != '\0'; i++) {
		n += (size_t)snprintf(text + n, sizeof(text) - n,
		    "nodelist.node.%u.name (str) = n%u\n"
		    "nodelist.node.%u.nodeid (u32) = %u\n"
		    "nodelist.node.%u.ring0_addr (str) = 10.0.0.%u\n",
		    i, i + 1, i, 7 * i + 7, i, i + 1);
		n += (size_t)snprintf(text + n, sizeof(text) - n,
		    "runtime.members.%u.status (str) = %s\n", 7 * i + 7,
		    joined[i] == '+' ? "joined" : "left");
	}
	settings_of_cmap(text, &settings);
}

static void
join(const struct plan_step *step, char ret_text[256])
{
	size_t n = 0;

	for (unsigned w = 0; w < step->nargs; w++)
		n += (size_t)snprintf(ret_text + n, 256 - n, "%s%s",
		    w > 0 ? " " : "", step->args[w]);
}

static void
who_is_left_becomes_the_cluster(void)
{
	char text[256];

	read("-+-+-");
	CHECK(survive_plan_make(&facts, &plan, &why));
	CHECK_STR(plan.lost.text, "n1, n3 and n5");
	CHECK_STR(plan.left.text, "n2 and n4");
	CHECK(IS_EQ(plan.steps.nsteps, 1) && !plan.is_alone);
	join(&plan.steps.steps[0], text);
	CHECK_STR(text, "pcs cluster node remove n1 n3 n5 --skip-offline "
			"--force");
	CHECK(IS_EQ(plan.nodes[0].naddresses, 1) &&
	      IS_STR(plan.nodes[0].addresses[0], "10.0.0.1"));
}

static void
one_alone_need_not_wait_for_a_standby(void)
{
	char text[256];

	read("---+-");
	CHECK(survive_plan_make(&facts, &plan, &why));
	CHECK_STR(plan.left.text, "n4");
	CHECK(IS_EQ(plan.steps.nsteps, 6) && plan.is_alone);
	join(&plan.steps.steps[0], text);
	CHECK_STR(text, "pcs resource update db sync_least=0");
	join(&plan.steps.steps[1], text);
	CHECK_STR(text, "corosync-cfgtool -R");
	join(&plan.steps.steps[5], text);
	CHECK_STR(text, "crm_node --force --remove n5");
}

static void
where_nobody_is_lost_or_nobody_known_nothing_is_planned(void)
{
	read("+++++");
	CHECK(!survive_plan_make(&facts, &plan, &why));
	CHECK_HAS(why.text, "no node is lost");
	read("-----");
	CHECK(!survive_plan_make(&facts, &plan, &why));
	CHECK_HAS(why.text, "corosync does not report");
}

static void
an_interrupted_command_is_continued(void)
{
	static struct settings file;
	char text[256];

	read("++");
	file = settings;
	facts = (struct survive_facts){ &settings, &file, "db", " n3 n4 n5" };
	/* pcs has changed the file, but Corosync has not reloaded it. */
	read("++---");
	CHECK(survive_plan_make(&facts, &plan, &why) && !plan.is_reduced);
	CHECK(IS_EQ(plan.nnodes, 5) && IS_EQ(plan.steps.nsteps, 5));
	join(&plan.steps.steps[1], text);
	CHECK_STR(text, "pcs cluster reload corosync");
	read("++");
	CHECK(survive_plan_make(&facts, &plan, &why) && plan.is_reduced);
	CHECK(IS_STR(plan.lost.text, "n3, n4 and n5") && !plan.is_alone);
	/* The lost nodes have been added again. */
	read("+++++");
	CHECK(!survive_plan_make(&facts, &plan, &why));
	facts = (struct survive_facts){ &settings, &settings, "db", "" };
}

/* n1 and n2 are left, and n3 had a grant when it was lost. */
static const char *
forced_node(bool n2_has_grant)
{
	const struct status_node *forced;
	char text[1024] = "";

	(void)TEXT_APPEND(text,
	    "{\"databases\":[{\"name\":\"db\",\"view\":{\"active\":true},\"nodes\":[");
	for (unsigned i = 1; i <= 2; i++)
		(void)TEXT_APPEND(text,
		    "{\"id\":%u,\"name\":\"n%u\",\"presence\":\"heard\",\"running\":true,\"answered\":true,\"lsn\":\"0/1\",\"role\":\"Standby\",\"objection\":\"n5 may have more\",\"has_grant\":%s},",
		    i, i, i == 2 && n2_has_grant ? "true" : "false");
	(void)TEXT_APPEND(text,
	    "{\"id\":3,\"name\":\"n3\",\"presence\":\"offline\",\"has_grant\":true}]}]}");
	forced = survive_find_forced(keeper_read(text)->databases, &plan);
	return forced == NULL ? "" : forced->name;
}

static void
nothing_is_forced_during_a_promotion(void)
{
	read("++---");
	CHECK(survive_plan_make(&facts, &plan, &why));
	CHECK_STR(forced_node(false), "n1");
	CHECK_STR(forced_node(true), "");
	(void)keeper_read(NULL);
}

CHECK_CASES(nothing_is_forced_during_a_promotion,
    an_interrupted_command_is_continued, who_is_left_becomes_the_cluster,
    one_alone_need_not_wait_for_a_standby,
    where_nobody_is_lost_or_nobody_known_nothing_is_planned)

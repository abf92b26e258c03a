/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_facts.h"

#include <string.h>

#include "tests/unit/check.h"
#include "tests/unit/keeper_says.h"

static struct check_facts facts;
static struct findings findings;

static bool
finds_one(enum severity severity, const char *subject, const char *remedy)
{
	findings.n = 0;
	decide_check_refusal(&facts, &findings);
	return IS_EQ(findings.n, 1) &&
	       IS_EQ(findings.list[0].severity, severity) &&
	       IS_STR(findings.list[0].subject, subject) &&
	       IS_STR(findings.list[0].remedy, remedy);
}

static void
without_a_hindrance_nothing_is_found(void)
{
	memset(&facts, 0, sizeof(facts));
	facts.cluster.cib.ndatabases = 2;
	findings.n = 0;
	decide_check_refusal(&facts, &findings);
	CHECK_EQ(findings.n, 0);
}

static void
a_paused_replay_is_a_warning(void)
{
	memset(&facts, 0, sizeof(facts));
	facts.keeper.databases =
	    keeper_read(keeper_spoilt(keeper_says, "\"role\":\"Standby\"",
			    "\"replay_paused\":true"))
		->databases;
	CHECK(finds_one(SEVERITY_WARNING, "keeper",
	    "select pg_xlog_replay_resume(); in gsql, on n2, n3"));
}

static void
a_slot_that_forbids_refusals_is_a_fault(void)
{
	memset(&facts, 0, sizeof(facts));
	facts.cluster.cib.ndatabases = 2;
	strcpy(facts.cluster.cib.databases[1].name, "db2");
	strcpy(facts.databases[1].recovery_slot, "from_obs");
	CHECK(finds_one(SEVERITY_FAULT, "db2",
	    "select pg_drop_replication_slot('from_obs'); in gsql, on this "
	    "node"));
}

CHECK_CASES(without_a_hindrance_nothing_is_found, a_paused_replay_is_a_warning,
    a_slot_that_forbids_refusals_is_a_fault)

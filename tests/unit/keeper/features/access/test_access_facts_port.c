/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/access_facts.h"

#include "tests/unit/check.h"

static struct access_facts facts;

/* Two databases of different users. */
static void
begin(unsigned first, unsigned second)
{
	facts = (struct access_facts){ .n = 2,
		.databases = { { .owner = 1001, .port = first },
		    { .owner = 1002, .port = second } } };
}

static enum access_claim
judge(unsigned db_index, bool is_shared)
{
	access_port_judge(&facts, db_index, is_shared);
	return facts.databases[db_index].claim;
}

static void
a_listener_of_another_user_removes_no_rules(void)
{
	begin(15400, 25400);
	CHECK_EQ(judge(0, false), ACCESS_CLAIM_OWN);
	CHECK_EQ(judge(0, true), ACCESS_CLAIM_OWN);
	/* It was there first. */
	CHECK_EQ(judge(1, true), ACCESS_CLAIM_SHARED);
	CHECK_EQ(judge(1, true), ACCESS_CLAIM_SHARED);
	CHECK_EQ(judge(1, false), ACCESS_CLAIM_OWN);
}

static void
a_privileged_port_stays_open(void)
{
	begin(443, 65535);
	CHECK_EQ(judge(0, false), ACCESS_CLAIM_NONE);
	CHECK_EQ(judge(1, false), ACCESS_CLAIM_NONE);
}

static void
a_database_keeps_its_port_when_another_one_names_it(void)
{
	for (unsigned port = 15398; port <= 15402; port++) {
		begin(port, 15400);
		CHECK_EQ(judge(1, true), ACCESS_CLAIM_SHARED);
		CHECK_EQ(judge(0, false) == ACCESS_CLAIM_NONE,
		    port > 15398 && port < 15402);
		CHECK_EQ(judge(1, true), ACCESS_CLAIM_SHARED);
	}
	/* What one user can reach, he may name twice. */
	begin(15400, 15400);
	facts.databases[1].owner = 1001;
	CHECK_EQ(judge(0, false), ACCESS_CLAIM_OWN);
	CHECK_EQ(judge(1, false), ACCESS_CLAIM_OWN);
}

CHECK_CASES(a_listener_of_another_user_removes_no_rules,
    a_privileged_port_stays_open,
    a_database_keeps_its_port_when_another_one_names_it)

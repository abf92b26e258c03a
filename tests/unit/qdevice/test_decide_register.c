/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "qdevice/decide_device.h"

#include "tests/unit/check.h"

static const struct register_facts at_rest = { .linked = 7,
	.members = 7,
	.settled_ms = REGISTER_SETTLED_MS,
	.waited_ms = REGISTER_SETTLED_MS };

static void
who_is_in_one_ring_with_all_registers(void)
{
	struct register_facts facts = at_rest;

	CHECK(decide_register(&facts));
	facts.linked = 1;
	CHECK(decide_register(&facts));
}

static void
nobody_registers_while_a_ring_is_being_formed(void)
{
	struct register_facts facts = at_rest;

	facts.settled_ms--;
	CHECK(!decide_register(&facts));
	facts = at_rest;
	facts.members = 1;
	CHECK(!decide_register(&facts));
}

static void
who_was_registered_is_at_once_again(void)
{
	struct register_facts facts = { .is_registered = true };

	CHECK(decide_register(&facts));
}

static void
who_never_joins_is_not_waited_for(void)
{
	struct register_facts facts = at_rest;

	facts.members = 1;
	facts.waited_ms = REGISTER_WAIT_MS - 1;
	CHECK(!decide_register(&facts));
	facts.waited_ms = REGISTER_WAIT_MS;
	CHECK(decide_register(&facts));
}

CHECK_CASES(who_is_in_one_ring_with_all_registers,
    nobody_registers_while_a_ring_is_being_formed,
    who_was_registered_is_at_once_again, who_never_joins_is_not_waited_for)

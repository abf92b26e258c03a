/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/history/fencing_history.h"

#include "tests/unit/check.h"

static void
the_first_member_reads_soon_after_a_loss_and_now_and_then(void)
{
	struct stonith_history_facts facts = {
		.is_first = true, .lost_ms = 10000, .read_ms = 3000
	};

	CHECK(stonith_history_is_due(&facts));
	facts.read_ms = 2999;
	CHECK(!stonith_history_is_due(&facts));
	facts.is_awaited = true;
	CHECK(stonith_history_is_due(&facts));
	facts.read_ms = 499;
	CHECK(!stonith_history_is_due(&facts));
	facts = (struct stonith_history_facts){
		.is_first = true,
		.is_awaited = true,
		.lost_ms = 60000,
		.read_ms = 59999,
	};
	CHECK(!stonith_history_is_due(&facts));
	facts.read_ms = 60000;
	CHECK(stonith_history_is_due(&facts));
	facts.is_first = false;
	CHECK(!stonith_history_is_due(&facts));
}

static void
who_promotes_after_a_loss_reads_until_a_fencing_is_known(void)
{
	struct stonith_history_facts facts = {
		.is_promoting = true, .lost_ms = 59999, .read_ms = 150
	};

	CHECK(stonith_history_is_due(&facts));
	facts.read_ms = 149;
	CHECK(!stonith_history_is_due(&facts));
	facts.read_ms = 60000;
	facts.npromoting = 8;
	CHECK(!stonith_history_is_due(&facts));
	facts.npromoting = 7;
	facts.is_known = true;
	CHECK(!stonith_history_is_due(&facts));
	facts.is_known = false;
	facts.lost_ms = 60000;
	CHECK(!stonith_history_is_due(&facts));
}

CHECK_CASES(the_first_member_reads_soon_after_a_loss_and_now_and_then,
    who_promotes_after_a_loss_reads_until_a_fencing_is_known)

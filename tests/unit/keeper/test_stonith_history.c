/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/history/fencing_history.h"

#include "tests/unit/check.h"

static void
the_first_member_reads_soon_after_a_loss_and_now_and_then(void)
{
	struct fencing_poll_facts facts = {
		.is_first = true, .lost_ms = 10000, .read_ms = 3000
	};

	CHECK(fencing_poll_is_due(&facts));
	facts.read_ms = 2999;
	CHECK(!fencing_poll_is_due(&facts));
	facts.is_awaited = true;
	CHECK(fencing_poll_is_due(&facts));
	facts.read_ms = 499;
	CHECK(!fencing_poll_is_due(&facts));
	facts = (struct fencing_poll_facts){
		.is_first = true,
		.is_awaited = true,
		.lost_ms = 60000,
		.read_ms = 59999,
	};
	CHECK(!fencing_poll_is_due(&facts));
	facts.read_ms = 60000;
	CHECK(fencing_poll_is_due(&facts));
	facts.is_first = false;
	CHECK(!fencing_poll_is_due(&facts));
}

static void
who_promotes_after_a_loss_reads_until_a_fencing_is_known(void)
{
	struct fencing_poll_facts facts = {
		.is_promoting = true, .lost_ms = 59999, .read_ms = 150
	};

	CHECK(fencing_poll_is_due(&facts));
	facts.read_ms = 149;
	CHECK(!fencing_poll_is_due(&facts));
	facts.read_ms = 60000;
	facts.npromoting = 8;
	CHECK(!fencing_poll_is_due(&facts));
	facts.npromoting = 7;
	facts.is_known = true;
	CHECK(!fencing_poll_is_due(&facts));
	facts.is_known = false;
	facts.lost_ms = 60000;
	CHECK(!fencing_poll_is_due(&facts));
}

CHECK_CASES(the_first_member_reads_soon_after_a_loss_and_now_and_then,
    who_promotes_after_a_loss_reads_until_a_fencing_is_known)

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/decide_overwrite.h"

#include "tests/unit/check.h"

static enum overwrite
verdict(int content, bool can_keep, bool is_ordered)
{
	return decide_overwrite(&(struct overwrite_facts){
	    (enum content)content, can_keep, is_ordered });
}

static void
a_proof_needs_no_copy_and_no_order(void)
{
	CHECK_EQ(verdict(CONTENT_NONE, true, false), OVERWRITE_ALLOWED);
	CHECK_EQ(verdict(CONTENT_CONTAINED, true, false), OVERWRITE_ALLOWED);
	CHECK_EQ(
	    verdict(CONTENT_UNACKNOWLEDGED, false, false), OVERWRITE_ALLOWED);
}

static void
data_that_was_not_examined_stays_where_it_is(void)
{
	CHECK_EQ(verdict(CONTENT_UNSEEN, false, false), OVERWRITE_REFUSED);
	CHECK_EQ(verdict(CONTENT_UNSEEN, true, false), OVERWRITE_REFUSED);
	CHECK_EQ(verdict(CONTENT_UNSEEN, true, true), OVERWRITE_KEEP);
	CHECK_EQ(verdict(CONTENT_UNSEEN, false, true), OVERWRITE_ALLOWED);
}

/* The last value is one of a later release. */
static void
without_a_proof_data_is_kept_and_only_an_order_overwrites_it(void)
{
	for (int one = CONTENT_UNPROVEN; one <= CONTENT_LAST + 1; one++) {
		CHECK_EQ(verdict(one, true, false), OVERWRITE_KEEP);
		CHECK_EQ(verdict(one, true, true), OVERWRITE_KEEP);
		CHECK_EQ(verdict(one, false, false), OVERWRITE_REFUSED);
		CHECK_EQ(verdict(one, false, true), OVERWRITE_ALLOWED);
	}
}

CHECK_CASES(a_proof_needs_no_copy_and_no_order,
    data_that_was_not_examined_stays_where_it_is,
    without_a_proof_data_is_kept_and_only_an_order_overwrites_it)

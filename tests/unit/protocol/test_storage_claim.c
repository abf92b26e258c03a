/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <string.h>
#include <time.h>

#include "lib/why.h"
#include "protocol/storage_claim.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define NOW 10000

static struct storage_claim claim;
static struct storage_permit own;
static struct why why;

/* n1 is the primary of term 5, and n2 has followed it since term 4. */
static void
set_up(void)
{
	claim = (struct storage_claim){ .exists = true,
		.touched_s = NOW - 2,
		.holder = { .term = 5,
		    .boot = 11,
		    .is_primary = true,
		    .cluster = 7,
		    .installation = 100,
		    .met_term = 4,
		    .met_s = 4000,
		    .node = "n1",
		    .promotions = "5@5000 4@4000",
		    .retired = "300 400",
		    .datadir = "/var/lib/open gauss/db" } };
	own = claim.holder;
	own.boot = 22;
	own.installation = 200;
	own.is_primary = false;
	strcpy(own.node, "n2");
}

static enum storage_verdict
verdict(void)
{
	return decide_storage_claim(&own, &claim, NOW, &why);
}

static void
promote(void)
{
	own.term = 6;
	own.is_primary = true;
	strcpy(own.promotions, "6@9990 5@5000 4@4000");
}

static void
promote_after_boot(uint64_t when_s)
{
	promote();
	own.met_term = 6;
	own.met_s = when_s;
}

static void
the_nodes_of_the_cluster_share_the_storage(void)
{
	CHECK_EQ(verdict(), STORAGE_SHARED);
	own = claim.holder;
	CHECK_EQ(verdict(), STORAGE_HELD);
	claim.exists = false;
	CHECK_EQ(verdict(), STORAGE_UNCLAIMED);
}

static void
a_successor_inherits_at_once_whatever_the_clocks_say(void)
{
	promote();
	claim.touched_s = NOW + 3600;
	CHECK_EQ(verdict(), STORAGE_INHERITED);
	own.promotions[0] = '\0';
	CHECK_EQ(verdict(), STORAGE_INHERITED);
}

static void
a_former_primary_does_not_return_to_a_quiet_storage(void)
{
	own.is_primary = true;
	own.term = 4;
	claim.touched_s = 1;
	CHECK_EQ(verdict(), STORAGE_FOREIGN);
	CHECK_HAS(why.text, "n1, which is a later primary");
}

static void
after_a_boot_of_all_nodes_the_claim_must_be_quiet(void)
{
	promote_after_boot(NOW - 1);
	CHECK_EQ(verdict(), STORAGE_UNDECIDED);
	claim.touched_s = NOW - STORAGE_QUIET_S - 1;
	CHECK_EQ(verdict(), STORAGE_INHERITED);
}

static void
a_clone_stays_out_also_when_the_cluster_stops(void)
{
	promote_after_boot(6000);
	claim.touched_s = 7000;
	CHECK_EQ(verdict(), STORAGE_FOREIGN);
	CHECK_HAS(why.text, "this is a clone");
	own.is_primary = false;
	CHECK_EQ(verdict(), STORAGE_FOREIGN);
}

static void
a_clone_with_the_same_term_is_no_holder(void)
{
	own = claim.holder;
	own.boot = 33;
	CHECK_EQ(verdict(), STORAGE_UNDECIDED);
	strcpy(own.promotions, "9@9000 5@5001 4@4000");
	own.term = 9;
	CHECK_EQ(verdict(), STORAGE_FOREIGN);
	CHECK_HAS(why.text, "has split off");
}

static void
a_removed_server_stays_out_with_any_term(void)
{
	promote();
	own.installation = 400;
	claim.touched_s = 1;
	CHECK_EQ(verdict(), STORAGE_FOREIGN);
	CHECK_HAS(why.text, "was removed");
}

static void
another_cluster_stays_out_of_a_quiet_storage(void)
{
	own.cluster = 8;
	claim.touched_s = 1;
	CHECK_EQ(verdict(), STORAGE_FOREIGN);
	CHECK_HAS(why.text, "another cluster, whose primary is n1");
	promote();
	CHECK_EQ(verdict(), STORAGE_FOREIGN);
}

static void
a_cluster_that_gets_its_identity_is_known_by_its_history(void)
{
	claim.holder.cluster = 0;
	promote();
	CHECK_EQ(verdict(), STORAGE_INHERITED);
	strcpy(own.promotions, "6@9990 1@1000");
	CHECK_EQ(verdict(), STORAGE_FOREIGN);
}

static void
the_other_region_inherits_only_with_a_later_term(void)
{
	strcpy(claim.holder.partners, "10.2.0.1 10.2.0.12");
	strcpy(own.host, "10.2.0.12");
	own.cluster = 8;
	own.term = 2;
	CHECK_EQ(verdict(), STORAGE_SHARED);
	own.is_primary = true;
	CHECK_EQ(verdict(), STORAGE_FOREIGN);
	own.term = 100001;
	CHECK_EQ(verdict(), STORAGE_INHERITED);
	strcpy(own.host, "10.2.0.2");
	CHECK_EQ(verdict(), STORAGE_FOREIGN);
}

static void
a_damaged_claim_is_replaced_when_it_is_quiet(void)
{
	promote();
	CHECK(!storage_permit_parse("holder=5\nnode=n1\n", &claim.holder));
	CHECK_EQ(verdict(), STORAGE_UNDECIDED);
	claim.touched_s = 1;
	CHECK_EQ(verdict(), STORAGE_INHERITED);
}

static void
the_text_keeps_its_lines(void)
{
	const char *stored =
	    "holder=5/11\nprimary=1\nnode=n1\ndatadir=/var/lib/open gauss/db\n"
	    "cluster=7\ninstallation=100\nmet-term=4\nmet-at=4000\n"
	    "promotions=5@5000 4@4000\nretired=300 400\nhost=\npartners=\n";
	char text[STORAGE_PERMIT_TEXT_MAX];

	CHECK(storage_permit_parse(stored, &own));
	storage_permit_format(&own, text);
	CHECK_STR(text, stored);
	storage_permit_format(&claim.holder, text);
	CHECK_STR(text, stored);
	CHECK(storage_permit_parse("later=1\nholder=1/2\nnode=\033c", &own));
	CHECK_STR(own.node, "");
}

static void
the_claim_passes_to_the_successor_and_not_back(void)
{
	struct scratch scratch = scratch_make();
	const struct storage_permit former = claim.holder;

	promote();
	CHECK(storage_claim_attend(scratch.datadir, &former, &why));
	CHECK(storage_claim_attend(scratch.datadir, &own, &why));
	CHECK(!storage_claim_attend(scratch.datadir, &former, &why));
	CHECK(storage_claim_read(scratch.datadir, &claim, &why));
	CHECK_STR(claim.holder.node, "n2");
	CHECK_GE(claim.touched_s, time(NULL) - 60);
	scratch_drop(&scratch);
}

CHECK_CASES_WITH(set_up, NULL, the_nodes_of_the_cluster_share_the_storage,
    a_successor_inherits_at_once_whatever_the_clocks_say,
    a_former_primary_does_not_return_to_a_quiet_storage,
    after_a_boot_of_all_nodes_the_claim_must_be_quiet,
    a_clone_stays_out_also_when_the_cluster_stops,
    a_clone_with_the_same_term_is_no_holder,
    a_removed_server_stays_out_with_any_term,
    another_cluster_stays_out_of_a_quiet_storage,
    a_cluster_that_gets_its_identity_is_known_by_its_history,
    the_other_region_inherits_only_with_a_later_term,
    a_damaged_claim_is_replaced_when_it_is_quiet, the_text_keeps_its_lines,
    the_claim_passes_to_the_successor_and_not_back)

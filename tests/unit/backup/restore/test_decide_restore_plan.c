/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/decide_restore_plan.h"

#include "lib/why.h"
#include "tests/unit/check.h"

static struct restore_plan plan;
static struct why why;

#define NODE(i) plan.members[i].survey
#define FATE(i) plan.members[i].fate

/* Three nodes with 1000 MB of data, and much room. */
static void
set_up(void)
{
	plan = (struct restore_plan){ .n = 3,
		.sync_least = 1,
		.amounts = { .backup_mb = 1000, .mb_per_s = 10 } };
	for (unsigned i = 0; i < plan.n; i++) {
		plan.members[i] =
		    (struct restore_member){ .name = { 'n', (char)('1' + i) },
			    .has_replied = true,
			    .survey = { .has_data = true,
				.has_latest = true,
				.can_rename = true,
				.data_mb = 1000,
				.free_mb = 9000,
				.beside_mb = 9000 } };
	}
}

static void
tear_down(void)
{
}

static bool
is_planned(void)
{
	return decide_restore_plan(&plan, &why);
}

static void
the_room_that_is_shown_is_the_room_that_decides(void)
{
	struct restore_room room;

	NODE(2).can_rename = false;
	CHECK(is_planned() && decide_restore_member_room(&plan, 0, &room));
	CHECK(IS_EQ(room.free_mb, 9000) && IS_EQ(room.needed_mb, 1000));
	for (unsigned i = 1; i < plan.n; i++) {
		int64_t *free_mb =
		    i == 1 ? &NODE(i).free_mb : &NODE(i).beside_mb;

		CHECK(decide_restore_member_room(&plan, i, &room));
		*free_mb = room.needed_mb;
		CHECK(is_planned() && FATE(i) != FATE_DELETED);
		--*free_mb;
		CHECK(is_planned() && FATE(i) == FATE_DELETED);
	}
	plan.members[1].has_replied = false;
	CHECK(is_planned() && !decide_restore_member_room(&plan, 1, &room));
}

static void
data_is_kept_wherever_there_is_room(void)
{
	CHECK(is_planned() && !decide_restore_deletes_data(&plan));
	NODE(1).free_mb = decide_restore_keeping_mb(&plan) - 1;
	NODE(2).free_mb = decide_restore_keeping_mb(&plan);
	CHECK(is_planned() && decide_restore_deletes_data(&plan));
	CHECK(IS_EQ(FATE(0), FATE_RENAMED) && IS_EQ(FATE(1), FATE_DELETED) &&
	      IS_EQ(FATE(2), FATE_RENAMED));
	NODE(2).is_other_disk_short = true;
	CHECK(is_planned() && IS_EQ(FATE(2), FATE_DELETED));
}

static void
a_mount_point_is_copied_if_its_parent_has_room(void)
{
	NODE(1).can_rename = NODE(2).can_rename = false;
	NODE(1).beside_mb = NODE(2).beside_mb = 2000;
	NODE(1).is_parent_apart = true;
	CHECK(is_planned() && IS_EQ(FATE(1), FATE_COPIED) &&
	      IS_EQ(FATE(2), FATE_DELETED));
}

static void
only_data_that_the_question_names_is_overwritten(void)
{
	plan.members[1].has_replied = false;
	CHECK(is_planned() && IS_EQ(FATE(1), FATE_UNKNOWN));
	CHECK(!decide_restore_may_order(FATE_UNKNOWN) &&
	      !decide_restore_may_order(FATE_RENAMED) &&
	      !decide_restore_may_order(FATE_RESTORED) &&
	      !decide_restore_may_order(FATE_TOO_SMALL) &&
	      decide_restore_may_order(FATE_DELETED));
}

static void
a_restore_in_place_has_emptied_only_its_own_node(void)
{
	NODE(0).is_in_place = NODE(1).is_in_place = true;
	CHECK(is_planned() && IS_EQ(FATE(0), FATE_EMPTY) &&
	      IS_EQ(FATE(1), FATE_RENAMED));
}

static void
the_last_former_data_is_never_deleted_first(void)
{
	plan.is_inside = true;
	NODE(0).free_mb = 500;
	CHECK(is_planned() && IS_EQ(FATE(0), FATE_DELETED) &&
	      IS_EQ(plan.roomy, 2));
	NODE(1).has_latest = NODE(2).has_data = false;
	CHECK(!is_planned() && HAS_STR(why.text, "no other node has it"));
	NODE(1).has_latest = NODE(1).is_superseded = true;
	CHECK(!is_planned() && HAS_STR(why.text, "no other node has it"));
	NODE(0).can_rename = false;
	CHECK(is_planned() && IS_EQ(FATE(0), FATE_COPIED));
}

static void
after_the_stop_another_node_must_have_the_last_commit(void)
{
	plan.is_inside = true;
	NODE(0).free_mb = 500;
	NODE(0).commits_end = 900;
	NODE(0).wal_end = 1000;
	NODE(1).wal_end = NODE(2).wal_end = 899;
	CHECK(!is_planned() && HAS_STR(why.text, "no other node has it"));
	NODE(2).wal_end = 900;
	CHECK(is_planned() && !plan.needs_proven);
	NODE(2).is_damaged = true;
	CHECK(!is_planned() && HAS_STR(why.text, "no other node has it"));
	NODE(0).is_damaged = true;
	CHECK(is_planned());
}

static void
the_last_copy_goes_only_if_a_proven_backup_leads_to_it(void)
{
	NODE(0).has_latest = false;
	NODE(1).free_mb = NODE(2).free_mb = 500;
	NODE(1).commits_end = INT64_C(5) << 24;
	CHECK(!is_planned() && plan.needs_proven &&
	      HAS_STR(why.text, "no node can keep the present data of n2"));
	plan.proven_end = INT64_C(3) << 24;
	CHECK(!is_planned());
	plan.proven_end = INT64_C(4) << 24;
	CHECK(is_planned());
	plan.proven_end = 0;
	NODE(0).has_latest = true;
	CHECK(is_planned() && !plan.needs_proven);
	NODE(0).is_damaged = true;
	CHECK(!is_planned());
	NODE(0).has_replaced = true;
	CHECK(is_planned());
}

static void
a_restore_that_could_not_accept_writes_is_refused(void)
{
	NODE(1).free_mb = 0;
	CHECK(is_planned() && IS_EQ(FATE(1), FATE_TOO_SMALL));
	NODE(2).free_mb = 0;
	CHECK(!is_planned() && HAS_STR(why.text, "n2 cannot hold"));
	plan.sync_least = 0;
	CHECK(is_planned());
	plan.is_inside = true;
	NODE(0).free_mb = 100;
	CHECK(!is_planned() && HAS_STR(why.text, "n1 cannot hold"));
}

static void
the_waits_follow_from_size_and_speed(void)
{
	CHECK(is_planned() && IS_EQ(plan.down_s, 30) &&
	      IS_EQ(plan.writes_s, 60 + 200));
	plan.is_inside = true;
	plan.amounts.replay_mb = 500;
	CHECK(is_planned() && IS_EQ(plan.down_s, 30 + 150));
	NODE(0).is_copied_in = true;
	CHECK(is_planned() && IS_EQ(plan.down_s, 30 + 100) &&
	      !decide_restore_stops_first(&plan));
	NODE(0).is_copied_in = false;
	plan.sync_least = 0;
	plan.amounts.mb_per_s = 0;
	CHECK(is_planned() && IS_EQ(plan.writes_s, 30 + 15));
	plan.sync_least = 2;
	plan.members[2].has_replied = false;
	CHECK(is_planned() && IS_EQ(plan.writes_s, -1));
}

static void
the_size_is_measured_once_the_backup_is_recovered(void)
{
	plan.amounts = (struct restore_amounts){ 600, 300, 0 };
	CHECK(is_planned() && IS_EQ(plan.needed_mb, 900));
	plan.amounts.replay_mb = 9000;
	CHECK(is_planned() && IS_EQ(plan.needed_mb, 1000));
	plan.is_recovered = true;
	NODE(0).restored_mb = 700;
	CHECK(is_planned() && IS_EQ(plan.needed_mb, 700));
}

static void
a_repeated_command_spares_what_is_restored_or_copied(void)
{
	NODE(1).free_mb = NODE(2).free_mb = 500;
	NODE(2).is_superseded = NODE(2).has_copy = true;
	NODE(0).has_replaced = true;
	CHECK(is_planned() && IS_EQ(FATE(1), FATE_RESTORED) &&
	      IS_EQ(FATE(2), FATE_COPIED));
	NODE(0).has_replaced = false;
	CHECK(is_planned() && IS_EQ(FATE(2), FATE_DELETED));
}

static void
a_restore_is_finished_where_it_was_begun(void)
{
	NODE(2).has_begun = true;
	CHECK_EQ(decide_restore_host(&plan, false), 0);
	CHECK_EQ(decide_restore_host(&plan, true), 2);
	NODE(0).has_replaced = NODE(1).has_replaced = true;
	CHECK_EQ(decide_restore_host(&plan, true), 0);
	NODE(1).is_origin = true;
	CHECK_EQ(decide_restore_host(&plan, false), 1);
}

/* Returns -1 for a refusal. */
static int
named_host(const char *begun_on)
{
	unsigned host;

	return decide_restore_named_host(&plan, begun_on, &host, &why)
		   ? (int)host
		   : -1;
}

static void
a_new_directory_of_an_old_name_is_restored_here(void)
{
	NODE(1).has_replaced = NODE(1).is_origin = true;
	CHECK_EQ(named_host(""), 1);
	NODE(0).has_directory = true;
	CHECK_EQ(named_host(""), 0);
	CHECK_EQ(named_host("n1"), 0);
}

static void
a_directory_that_two_nodes_have_is_never_guessed(void)
{
	NODE(1).has_directory = NODE(1).has_begun = true;
	CHECK_EQ(named_host("n2"), 1);
	NODE(2).has_replaced = NODE(2).is_origin = true;
	CHECK(IS_EQ(named_host("n2"), -1) &&
	      HAS_STR(why.text, "n3 and n2 have each begun"));
	NODE(0).has_directory = true;
	plan.members[1] = (struct restore_member){ .name = "n2" };
	CHECK(IS_EQ(named_host("n2"), -1) &&
	      HAS_STR(why.text, "was begun on n2"));
}

CHECK_CASES_WITH(set_up, tear_down,
    after_the_stop_another_node_must_have_the_last_commit,
    the_last_copy_goes_only_if_a_proven_backup_leads_to_it,
    a_restore_in_place_has_emptied_only_its_own_node,
    the_room_that_is_shown_is_the_room_that_decides,
    data_is_kept_wherever_there_is_room,
    a_mount_point_is_copied_if_its_parent_has_room,
    only_data_that_the_question_names_is_overwritten,
    the_last_former_data_is_never_deleted_first,
    a_restore_that_could_not_accept_writes_is_refused,
    the_waits_follow_from_size_and_speed,
    the_size_is_measured_once_the_backup_is_recovered,
    a_repeated_command_spares_what_is_restored_or_copied,
    a_restore_is_finished_where_it_was_begun,
    a_directory_that_two_nodes_have_is_never_guessed,
    a_new_directory_of_an_old_name_is_restored_here)

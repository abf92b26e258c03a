/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/decide_rebuild.h"

#include <string.h>

#include "agents/opengauss/facts.h"
#include "tests/unit/check.h"

static struct facts
diverged(void)
{
	return (struct facts){
		.presence = PROCESS_RUNNING,
		.answers = true,
		.server = { .role = ROLE_STANDBY,
		    .term = 1,
		    .db_state = DB_STATE_NEED_REPAIR,
		    .detail = DETAIL_WAL_SEGMENT_REMOVED },
		.is_registered = true,
		.around = { .nprimaries = 1,
		    .primary = "n1",
		    .primary_term = 2,
		    .may_build = true,
		    .sees_server = true,
		    .content = CONTENT_UNACKNOWLEDGED },
	};
}

static void
a_diverged_standby_is_rebuilt_from_the_one_primary(void)
{
	struct facts facts = diverged();

	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
}

static void
a_lost_primary_is_no_reason_to_rebuild(void)
{
	struct facts facts = diverged();

	facts.server.detail = DETAIL_DISCONNECTED;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NOT_NEEDED);
}

static void
a_rebuild_is_never_begun_twice(void)
{
	struct facts facts = diverged();

	facts.build = BUILD_RUNNING;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_UNDER_WAY);
}

static void
a_rebuild_may_be_forbidden(void)
{
	struct facts facts = diverged();

	CHECK_EQ(decide_rebuild(&facts, REBUILD_NEVER), REBUILD_FORBIDDEN);
}

static void
without_a_primary_or_beside_two_nothing_begins(void)
{
	struct facts facts = diverged();

	facts.around.nprimaries = 2;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_TWO_PRIMARIES);
	facts.around.nprimaries = 0;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_PRIMARY);
	facts.around.nprimaries = 1;
	facts.around.primary[0] = '\0';
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_PRIMARY);
}

static void
a_primary_of_an_older_term_is_no_source(void)
{
	struct facts facts = diverged();

	facts.server.term = 3;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_PRIMARY);
}

/* It was a primary where this cluster was not. */
static void
one_of_a_term_that_nobody_granted_is_built_though_opengauss_says_nothing(void)
{
	struct facts facts = diverged();

	facts.server.term = 3;
	facts.server.detail = DETAIL_DISCONNECTED;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NOT_NEEDED);
	facts.around.is_foreign = true;
	facts.around.content = CONTENT_OTHER_HISTORY;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_KEEP_FIRST);
	CHECK_EQ(decide_rebuild(&facts, REBUILD_UNLESS_LOST), REBUILD_KEPT);
	CHECK_EQ(decide_rebuild_loss(&facts), REBUILD_LOSES_UNKNOWN);
}

static void
without_a_keeper_nothing_begins_and_it_says_so(void)
{
	struct facts facts = diverged();
	struct why why;

	facts.is_registered = false;
	why_set(&facts.keeper_problem, "no keeper runs on this node");
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_KEEPER);
	decide_rebuild_why(&facts, REBUILD_NO_KEEPER, &why);
	CHECK_HAS(why.text, ": no keeper runs on this node");
}

static void
what_the_record_counts_on_is_not_destroyed(void)
{
	struct facts facts = diverged();
	struct why why;

	facts.around.may_build = false;
	why_set(&facts.around.build_veto, "n1's rule counts on it");
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_COUNTED_ON);
	decide_rebuild_why(&facts, REBUILD_COUNTED_ON, &why);
	CHECK_HAS(why.text, ": n1's rule counts on it");
}

static void
without_room_for_the_primarys_data_nothing_begins(void)
{
	struct facts facts = diverged();
	struct why why;

	facts.space.free_mb = 900;
	facts.space.needed_mb = 1000;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_SPACE);
	decide_rebuild_why(&facts, REBUILD_NO_SPACE, &why);
	CHECK_HAS(why.text, "900 MB are free, the primary has 1000 MB");
	facts.space.free_mb = 1000;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
}

static struct facts
with_more(void)
{
	struct facts facts = diverged();

	facts.server.lsn.bytes = 0x5000100;
	facts.around.fork_lsn = 0x5000000;
	return facts;
}

static void
what_nobody_else_has_is_kept_where_that_is_wanted(void)
{
	struct facts facts = with_more();
	struct why why;

	CHECK_EQ(decide_rebuild(&facts, REBUILD_UNLESS_LOST), REBUILD_KEPT);
	decide_rebuild_why(&facts, REBUILD_KEPT, &why);
	CHECK_HAS(why.text, ": its log from 0/5000000 to 0/5000100");
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
	facts.around.fork_lsn = 0;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_UNLESS_LOST), REBUILD_KEPT);
	CHECK_EQ(decide_rebuild_loss(&facts), REBUILD_LOSES_UNKNOWN);
}

static void
one_that_only_fell_behind_has_nothing_to_keep(void)
{
	struct facts facts = with_more();

	facts.around.fork_lsn = facts.server.lsn.bytes;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_UNLESS_LOST), REBUILD_BEGIN);
	facts = with_more();
	facts.server.term = facts.around.primary_term;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_UNLESS_LOST), REBUILD_BEGIN);
	CHECK_EQ(decide_rebuild_loss(&facts), REBUILD_LOSES_NOTHING);
}

static void
a_half_built_directory_is_built_again(void)
{
	struct facts facts = diverged();

	facts.presence = PROCESS_ABSENT;
	facts.answers = false;
	facts.half_built = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
	facts.memory.builds = REBUILDS_MAX;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_GIVEN_UP);
}

/* Chaos found it, seed 265: three builds in vain while links were cut. */
static void
after_a_rest_it_is_built_again_and_each_rest_is_longer(void)
{
	struct facts facts = diverged();

	facts.memory.builds = REBUILDS_MAX;
	facts.build_age_s = REBUILD_REST_S - 1;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_GIVEN_UP);
	CHECK(!decide_rebuild_is_wanted(&facts, REBUILD_ALWAYS));
	facts.build_age_s = REBUILD_REST_S;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
	CHECK(decide_rebuild_is_wanted(&facts, REBUILD_ALWAYS));
	facts.memory.builds++;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_GIVEN_UP);
	facts.build_age_s = 2 * REBUILD_REST_S;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
	facts.build_age_s = 0;
	facts.memory.built_term = (unsigned)facts.around.primary_term;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_GIVEN_UP);
	facts.around.primary_term++;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
	facts.around.primary_term--;
	facts.memory.builds = 1000000000;
	facts.build_age_s = 64 * REBUILD_REST_S;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
}

/* Chaos found it, seed 709: three builds in vain, and a human was asked for. */
static void
what_cannot_be_written_is_not_rebuilt_in_vain(void)
{
	struct facts facts = diverged();
	struct why why;

	facts.presence = PROCESS_ABSENT;
	facts.answers = false;
	facts.half_built = true;
	facts.disk.trouble = DISK_READ_ONLY;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_DISK);
	decide_rebuild_why(&facts, REBUILD_NO_DISK, &why);
	CHECK_HAS(why.text, "waits until its disk can be written");
	CHECK(!decide_rebuild_is_wanted(&facts, REBUILD_ALWAYS));
	facts.disk.trouble = DISK_FAILS;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_DISK);
	facts.disk.trouble = DISK_HANGS;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_DISK);
	facts.disk.trouble = DISK_FULL;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
	facts.disk.trouble = DISK_SOUND;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
}

static void
when_the_build_is_done_the_standby_is_started(void)
{
	struct facts facts = { .presence = PROCESS_ABSENT,
		.build = BUILD_DONE };

	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NOT_NEEDED);
	facts.memory.rebuilding = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_DONE);
	facts.build = BUILD_FAILED;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_KEEPER);
}

static void
it_is_wanted_where_only_the_record_may_stand_against_it(void)
{
	struct facts facts = diverged();

	CHECK(decide_rebuild_is_wanted(&facts, REBUILD_ALWAYS));
	facts.around.may_build = false;
	CHECK(decide_rebuild_is_wanted(&facts, REBUILD_ALWAYS));
	CHECK(!decide_rebuild_is_wanted(&facts, REBUILD_NEVER));
	CHECK(!decide_rebuild_is_wanted(&facts, REBUILD_UNLESS_LOST));
	facts.memory.builds = REBUILDS_MAX;
	CHECK(!decide_rebuild_is_wanted(&facts, REBUILD_ALWAYS));
	facts = diverged();
	facts.build = BUILD_RUNNING;
	CHECK(!decide_rebuild_is_wanted(&facts, REBUILD_ALWAYS));
	facts = (struct facts){ .presence = PROCESS_ABSENT };
	CHECK(!decide_rebuild_is_wanted(&facts, REBUILD_ALWAYS));
}

static void
a_person_may_have_a_sound_standby_rebuilt(void)
{
	struct facts facts = diverged();

	facts.server.detail = DETAIL_NORMAL;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_NEVER), REBUILD_NOT_NEEDED);
	facts.around.task = REQUEST_TASK_REBUILD;
	facts.memory.builds = REBUILDS_MAX;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_NEVER), REBUILD_BEGIN);
	facts.around.may_build = false;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_NEVER), REBUILD_COUNTED_ON);
	facts.around.may_build = true;
	facts.server.role = ROLE_PRIMARY;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NOT_NEEDED);
}

static void
superseded_data_is_never_started_and_is_rebuilt_under_every_policy(void)
{
	struct facts facts = diverged();

	facts.presence = PROCESS_ABSENT;
	facts.answers = false;
	facts.superseded = true;
	/* Left from a build before the restore. */
	facts.build = BUILD_DONE;
	facts.memory.rebuilding = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_NEVER), REBUILD_KEEP_FIRST);
	CHECK_EQ(
	    decide_rebuild(&facts, REBUILD_UNLESS_LOST), REBUILD_KEEP_FIRST);
	CHECK(decide_rebuild_is_wanted(&facts, REBUILD_NEVER));
	facts.around.may_build = false;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_COUNTED_ON);
	facts.around.nprimaries = 0;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_PRIMARY);
}

static void
data_is_kept_only_if_a_new_copy_fits_with_a_margin(void)
{
	struct facts facts = { .space = {
				   .free_mb = 14000, .needed_mb = 10000 } };

	CHECK(decide_rebuild_fits_beside(&facts));
	facts.space.free_mb = 11000;
	CHECK(!decide_rebuild_fits_beside(&facts));
	facts.space.needed_mb = 0;
	CHECK(decide_rebuild_fits_beside(&facts));
	facts.space.free_mb = 100;
	CHECK(!decide_rebuild_fits_beside(&facts));
}

/* Whatever the terms are, and whatever the keeper believes. */
static void
another_database_is_never_overwritten_unasked(void)
{
	struct facts facts = diverged();
	struct why why;

	facts.server.term = facts.around.primary_term;
	facts.server.detail = DETAIL_SYSTEM_ID_NOT_MATCHED;
	facts.memory.builds = 1;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_KEEP_FIRST);
	CHECK_EQ(decide_rebuild(&facts, REBUILD_UNLESS_LOST), REBUILD_KEPT);
	facts.is_immovable = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_COPY);
	decide_rebuild_why(&facts, REBUILD_NO_COPY, &why);
	CHECK_HAS(why.text, "gaussha rebuild");
	CHECK_HAS(why.text, "another system identifier");
	facts.around.task = REQUEST_TASK_REBUILD;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_UNLESS_LOST), REBUILD_BEGIN);
	facts.is_immovable = false;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_KEEP_FIRST);
}

static void
a_server_that_the_keeper_does_not_see_is_left_alone(void)
{
	struct facts facts = diverged();

	facts.around.sees_server = false;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_UNEXAMINED);
	facts.is_immovable = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_UNEXAMINED);
	/* The keeper of an earlier release sends neither. */
	facts.around.content = CONTENT_UNSEEN;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_UNEXAMINED);
}

static void
a_broken_build_is_repeated_without_a_copy(void)
{
	struct facts facts = diverged();

	facts.around.content = CONTENT_STRANGER;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_KEEP_FIRST);
	facts.memory.builds = 1;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
	facts.presence = PROCESS_ABSENT;
	facts.answers = facts.around.sees_server = false;
	facts.around.content = CONTENT_AFTER_LOSS;
	facts.memory.rebuilding = true;
	facts.memory.built_term = (unsigned)facts.around.primary_term;
	facts.build = BUILD_FAILED;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
	/* An administrator has started its server since. */
	facts.ran_alone = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_KEEP_FIRST);
	facts.ran_alone = false;
	/* It failed before it changed a file, and the primary is another. */
	facts.around.primary_term++;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_KEEP_FIRST);
	/* An administrator has put other data there. */
	facts.is_replaced = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_DONE);
	facts.half_built = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_UNLESS_LOST), REBUILD_BEGIN);
	facts.has_guest = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_KEEP_FIRST);
}

static void
commits_of_a_server_that_ran_alone_are_kept(void)
{
	struct facts facts = diverged();

	facts.ran_alone = true;
	CHECK_EQ(decide_rebuild_content(&facts), CONTENT_OUTSIDE);
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_KEEP_FIRST);
}

static void
a_promotion_does_not_replicate_the_commits_of_a_lone_run(void)
{
	struct facts facts = diverged();

	facts.server.role = ROLE_PRIMARY;
	CHECK(!decide_rebuild_is_replicated(&facts));
	facts.around.is_replicated = true;
	CHECK(decide_rebuild_is_replicated(&facts));
	facts.is_registered = false;
	CHECK(!decide_rebuild_is_replicated(&facts));
}

static void
data_that_waits_for_an_order_is_not_released_by_a_later_verdict(void)
{
	struct facts facts = diverged();

	facts.is_immovable = true;
	facts.memory.held = CONTENT_AFTER_LOSS;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_COPY);
	facts.memory.held = CONTENT_UNPROVEN; /* rebuild=keep was taken back */
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
}

static void
a_standby_that_streams_is_rebuilt_on_request_without_a_copy(void)
{
	struct facts facts = diverged();

	facts.around.content = CONTENT_UNSEEN;
	facts.around.task = REQUEST_TASK_REBUILD;
	facts.server.detail = DETAIL_DISCONNECTED;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_KEEP_FIRST);
	facts.server.detail = DETAIL_NORMAL;
	facts.server.db_state = DB_STATE_NORMAL;
	facts.server.receiving = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
}

static void
superseded_data_that_cannot_be_kept_waits_for_an_order(void)
{
	struct facts facts = diverged();

	facts.presence = PROCESS_ABSENT;
	facts.answers = false;
	facts.superseded = facts.is_immovable = true;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_NO_COPY);
	facts.around.task = REQUEST_TASK_REBUILD;
	CHECK_EQ(decide_rebuild(&facts, REBUILD_ALWAYS), REBUILD_BEGIN);
}

static void
only_stopped_data_that_no_commit_needs_is_renamed_at_a_start(void)
{
	struct facts facts = diverged();

	CHECK(!decide_rebuild_may_precede_start(&facts, REBUILD_ALWAYS));
	facts.presence = PROCESS_ABSENT;
	CHECK(decide_rebuild_may_precede_start(&facts, REBUILD_ALWAYS));
	CHECK(!decide_rebuild_may_precede_start(&facts, REBUILD_UNLESS_LOST));
	facts.half_built = true;
	CHECK(!decide_rebuild_may_precede_start(&facts, REBUILD_ALWAYS));
	facts.half_built = facts.around.may_build = false;
	CHECK(!decide_rebuild_may_precede_start(&facts, REBUILD_ALWAYS));
}

CHECK_CASES(another_database_is_never_overwritten_unasked,
    a_server_that_the_keeper_does_not_see_is_left_alone,
    a_broken_build_is_repeated_without_a_copy,
    commits_of_a_server_that_ran_alone_are_kept,
    a_promotion_does_not_replicate_the_commits_of_a_lone_run,
    data_that_waits_for_an_order_is_not_released_by_a_later_verdict,
    a_standby_that_streams_is_rebuilt_on_request_without_a_copy,
    superseded_data_that_cannot_be_kept_waits_for_an_order,
    a_diverged_standby_is_rebuilt_from_the_one_primary,
    a_lost_primary_is_no_reason_to_rebuild, a_rebuild_is_never_begun_twice,
    a_rebuild_may_be_forbidden, without_a_primary_or_beside_two_nothing_begins,
    a_primary_of_an_older_term_is_no_source,
    one_of_a_term_that_nobody_granted_is_built_though_opengauss_says_nothing,
    without_a_keeper_nothing_begins_and_it_says_so,
    what_the_record_counts_on_is_not_destroyed,
    without_room_for_the_primarys_data_nothing_begins,
    what_nobody_else_has_is_kept_where_that_is_wanted,
    one_that_only_fell_behind_has_nothing_to_keep,
    a_half_built_directory_is_built_again,
    after_a_rest_it_is_built_again_and_each_rest_is_longer,
    what_cannot_be_written_is_not_rebuilt_in_vain,
    when_the_build_is_done_the_standby_is_started,
    it_is_wanted_where_only_the_record_may_stand_against_it,
    a_person_may_have_a_sound_standby_rebuilt,
    superseded_data_is_never_started_and_is_rebuilt_under_every_policy,
    data_is_kept_only_if_a_new_copy_fits_with_a_margin,
    only_stopped_data_that_no_commit_needs_is_renamed_at_a_start)

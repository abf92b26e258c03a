/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/repair_rules.h"

#include <string.h>

#include "agents/opengauss/facts.h"
#include "tests/unit/check.h"

static struct agent_facts
diverged(void)
{
	return (struct agent_facts){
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
		.inspection.copy = { .source.files.data.mb = 100,
		    .needed_mb = 100,
		    .free_mb = 1000 },
	};
}

/* Runs the machine until it rests, or until an action changes the node. */
static enum repair_action
run_table(struct agent_facts *facts)
{
	const struct repair_transition *row;

	for (int n = 0; n < 10; n++) {
		if ((row = decide_repair(facts)) == NULL)
			return REPAIR_DO_NOTHING;
		repair_note_transition(row, facts, &facts->memory);
		facts->inspection.is_done = row->action == REPAIR_DO_INSPECT;
		facts->inspection.term = facts->around.primary_term;
		facts->inspection.task = facts->around.task;
		if (row->action > REPAIR_DO_INSPECT)
			return row->action;
	}
	return REPAIR_DO_INSPECT; /* a loop, which no case expects */
}

static enum repair_action
advance(struct agent_facts *facts)
{
	repair_note_facts(facts, &facts->memory);
	return run_table(facts);
}

/* Leaves the memory as it is. */
static enum repair_action
action_under(struct agent_facts *facts, enum rebuild_policy policy)
{
	struct agent_facts copy;

	facts->policy = policy;
	copy = *facts;
	if (copy.memory.rebuilding && copy.memory.repair == REPAIR_IDLE)
		copy.memory.repair = REPAIR_WAITING;
	return run_table(&copy);
}

static enum repair_obstacle
obstacle_under(struct agent_facts *facts, enum rebuild_policy policy)
{
	CHECK_EQ(action_under(facts, policy), REPAIR_DO_NOTHING);
	return decide_repair_obstacle(facts);
}

static bool
is_wanted_under(struct agent_facts *facts, enum rebuild_policy policy)
{
	facts->policy = policy;
	return decide_repair_is_wanted(facts);
}

static void
a_diverged_standby_is_rebuilt_from_the_one_primary(void)
{
	struct agent_facts facts = diverged();

	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
}

static void
a_lost_primary_is_no_reason_to_rebuild(void)
{
	struct agent_facts facts = diverged();

	facts.server.detail = DETAIL_DISCONNECTED;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_NOTHING);
}

static void
a_rebuild_is_never_begun_twice(void)
{
	struct agent_facts facts = diverged();

	facts.build = BUILD_RUNNING;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_NOTHING);
}

static void
a_rebuild_may_be_forbidden(void)
{
	struct agent_facts facts = diverged();

	CHECK_EQ(obstacle_under(&facts, REBUILD_NEVER), OBSTACLE_FORBIDDEN);
}

static void
without_a_primary_or_beside_two_nothing_begins(void)
{
	struct agent_facts facts = diverged();

	facts.around.nprimaries = 2;
	CHECK_EQ(
	    obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_TWO_PRIMARIES);
	facts.around.nprimaries = 0;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_NO_PRIMARY);
	facts.around.nprimaries = 1;
	facts.around.primary[0] = '\0';
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_NO_PRIMARY);
}

static void
a_primary_of_an_older_term_is_no_source(void)
{
	struct agent_facts facts = diverged();

	facts.server.term = 3;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_NO_PRIMARY);
}

/* It was a primary where this cluster was not. */
static void
one_of_a_term_that_nobody_granted_is_built_though_opengauss_says_nothing(void)
{
	struct agent_facts facts = diverged();

	facts.server.term = 3;
	facts.server.detail = DETAIL_DISCONNECTED;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_NOTHING);
	facts.around.is_foreign = true;
	facts.around.content = CONTENT_OTHER_HISTORY;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_KEEP);
	CHECK_EQ(
	    obstacle_under(&facts, REBUILD_UNLESS_LOST), OBSTACLE_POLICY_KEEPS);
	CHECK_EQ(decide_origin_loss(&facts), REBUILD_LOSES_UNKNOWN);
}

static void
without_a_keeper_nothing_begins_and_it_says_so(void)
{
	struct agent_facts facts = diverged();
	struct why why;

	facts.is_registered = false;
	why_set(&facts.keeper_problem, "no keeper runs on this node");
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_NO_KEEPER);
	decide_repair_why(&facts, &why);
	CHECK_HAS(why.text, ": no keeper runs on this node");
}

static void
what_the_record_counts_on_is_not_destroyed(void)
{
	struct agent_facts facts = diverged();
	struct why why;

	facts.around.may_build = false;
	why_set(&facts.around.build_veto, "n1's rule counts on it");
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_COUNTED_ON);
	decide_repair_why(&facts, &why);
	CHECK_HAS(why.text, ": n1's rule counts on it");
}

static void
without_room_for_the_primarys_data_nothing_begins(void)
{
	struct agent_facts facts = diverged();

	facts.inspection.copy.needed_mb = 1100;
	CHECK_EQ(advance(&facts), REPAIR_DO_NOTHING);
	CHECK_HAS(facts.memory.repair_error,
	    "1000 MB are free, the primary has 1100 MB");
	facts.inspection.copy.own_mb = 200;
	facts.now_s += REBUILD_RECHECK_S;
	CHECK_EQ(advance(&facts), REPAIR_DO_COPY);
}

static struct agent_facts
with_more(void)
{
	struct agent_facts facts = diverged();

	facts.server.lsn.bytes = 0x5000100;
	facts.around.fork_lsn = 0x5000000;
	return facts;
}

static void
what_nobody_else_has_is_kept_where_that_is_wanted(void)
{
	struct agent_facts facts = with_more();
	struct why why;

	CHECK_EQ(
	    obstacle_under(&facts, REBUILD_UNLESS_LOST), OBSTACLE_POLICY_KEEPS);
	decide_repair_why(&facts, &why);
	CHECK_HAS(why.text, ": its log from 0/5000000 to 0/5000100");
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
	facts.around.fork_lsn = 0;
	CHECK_EQ(
	    obstacle_under(&facts, REBUILD_UNLESS_LOST), OBSTACLE_POLICY_KEEPS);
	CHECK_EQ(decide_origin_loss(&facts), REBUILD_LOSES_UNKNOWN);
}

static void
one_that_only_fell_behind_has_nothing_to_keep(void)
{
	struct agent_facts facts = with_more();

	facts.around.fork_lsn = facts.server.lsn.bytes;
	CHECK_EQ(action_under(&facts, REBUILD_UNLESS_LOST), REPAIR_DO_COPY);
	facts = with_more();
	facts.server.term = facts.around.primary_term;
	CHECK_EQ(action_under(&facts, REBUILD_UNLESS_LOST), REPAIR_DO_COPY);
	CHECK_EQ(decide_origin_loss(&facts), REBUILD_LOSES_NOTHING);
}

static void
a_half_built_directory_is_built_again(void)
{
	struct agent_facts facts = diverged();

	facts.presence = PROCESS_ABSENT;
	facts.answers = false;
	facts.origin.half_built = true;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
	facts.memory.builds = REBUILDS_MAX;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_PAUSE);
}

/* Chaos found it, seed 265: three builds in vain while links were cut. */
static void
after_a_rest_it_is_built_again_and_each_rest_is_longer(void)
{
	struct agent_facts facts = diverged();

	facts.memory.builds = REBUILDS_MAX;
	facts.now_s = REBUILD_REST_S - 1;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_PAUSE);
	CHECK(!is_wanted_under(&facts, REBUILD_ALWAYS));
	facts.now_s = REBUILD_REST_S;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
	CHECK(is_wanted_under(&facts, REBUILD_ALWAYS));
	facts.memory.builds++;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_PAUSE);
	facts.now_s = 2 * REBUILD_REST_S;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
	facts.now_s = 0;
	facts.memory.built_term = (unsigned)facts.around.primary_term;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_PAUSE);
	facts.around.primary_term++;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
	facts.around.primary_term--;
	facts.memory.builds = 1000000000;
	facts.now_s = 64 * REBUILD_REST_S;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
}

/* Chaos found it, seed 709: three builds in vain, and a human was asked for. */
static void
what_cannot_be_written_is_not_rebuilt_in_vain(void)
{
	struct agent_facts facts = diverged();
	struct why why;

	facts.presence = PROCESS_ABSENT;
	facts.answers = false;
	facts.origin.half_built = true;
	facts.disk.fault = DISK_READ_ONLY;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_DISK);
	decide_repair_why(&facts, &why);
	CHECK_HAS(why.text, "waits until its disk can be written");
	CHECK(!is_wanted_under(&facts, REBUILD_ALWAYS));
	facts.disk.fault = DISK_FAILS;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_DISK);
	facts.disk.fault = DISK_HANGS;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_DISK);
	facts.disk.fault = DISK_FULL;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
	facts.disk.fault = DISK_SOUND;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
}

static void
when_the_build_is_done_the_standby_is_started(void)
{
	struct agent_facts facts = { .presence = PROCESS_ABSENT,
		.build = BUILD_DONE };

	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_NOTHING);
	facts.memory.rebuilding = true;
	facts.memory.builds = 1;
	facts.memory.repair = REPAIR_COPYING;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_START);
	facts.build = BUILD_FAILED;
	CHECK_EQ(advance(&facts), REPAIR_DO_END_COPY);
	facts.now_s += REBUILD_RETRY_S;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_NO_KEEPER);
}

static void
it_is_wanted_where_only_the_record_may_stand_against_it(void)
{
	struct agent_facts facts = diverged();

	CHECK(is_wanted_under(&facts, REBUILD_ALWAYS));
	facts.around.may_build = false;
	CHECK(is_wanted_under(&facts, REBUILD_ALWAYS));
	CHECK(!is_wanted_under(&facts, REBUILD_NEVER));
	CHECK(!is_wanted_under(&facts, REBUILD_UNLESS_LOST));
	facts.memory.builds = REBUILDS_MAX;
	CHECK(!is_wanted_under(&facts, REBUILD_ALWAYS));
	facts = diverged();
	facts.build = BUILD_RUNNING;
	CHECK(!is_wanted_under(&facts, REBUILD_ALWAYS));
	facts = (struct agent_facts){ .presence = PROCESS_ABSENT };
	CHECK(!is_wanted_under(&facts, REBUILD_ALWAYS));
}

static void
a_person_may_have_a_sound_standby_rebuilt(void)
{
	struct agent_facts facts = diverged();

	facts.server.detail = DETAIL_NORMAL;
	CHECK_EQ(action_under(&facts, REBUILD_NEVER), REPAIR_DO_NOTHING);
	facts.around.task = REQUEST_TASK_REBUILD;
	facts.memory.builds = REBUILDS_MAX;
	CHECK_EQ(action_under(&facts, REBUILD_NEVER), REPAIR_DO_COPY);
	facts.around.may_build = false;
	CHECK_EQ(obstacle_under(&facts, REBUILD_NEVER), OBSTACLE_COUNTED_ON);
	facts.around.may_build = true;
	facts.server.role = ROLE_PRIMARY;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_NOTHING);
}

static void
superseded_data_is_never_started_and_is_rebuilt_under_every_policy(void)
{
	struct agent_facts facts = diverged();

	facts.presence = PROCESS_ABSENT;
	facts.answers = false;
	facts.origin.superseded = true;
	/* Left from a build before the restore. */
	facts.build = BUILD_DONE;
	facts.memory.rebuilding = true;
	CHECK_EQ(action_under(&facts, REBUILD_NEVER), REPAIR_DO_KEEP);
	CHECK_EQ(action_under(&facts, REBUILD_UNLESS_LOST), REPAIR_DO_KEEP);
	CHECK(is_wanted_under(&facts, REBUILD_NEVER));
	facts.around.may_build = false;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_COUNTED_ON);
	facts.around.nprimaries = 0;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_NO_PRIMARY);
}

static void
no_data_is_renamed_or_overwritten_for_a_copy_that_is_not_permitted(void)
{
	for (unsigned i = 0; i < 4; i++) {
		struct agent_facts facts = diverged();

		facts.origin.superseded = i & 1;
		facts.around.task =
		    i & 2 ? REQUEST_TASK_REBUILD : REQUEST_TASK_NONE;
		CHECK_NE(
		    action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_NOTHING);
		strcpy(facts.inspection.copy.source.files.data.lost.name,
		    "base/1/2");
		CHECK_EQ(advance(&facts), REPAIR_DO_NOTHING);
		CHECK_HAS(facts.memory.repair_error, "base/1/2");
	}
}

/* Whatever the terms are, and whatever the keeper believes. */
static void
another_database_is_never_overwritten_unasked(void)
{
	struct agent_facts facts = diverged();
	struct why why;

	facts.server.term = facts.around.primary_term;
	facts.server.detail = DETAIL_SYSTEM_ID_NOT_MATCHED;
	facts.memory.builds = 1;
	facts.now_s = REBUILD_RETRY_S;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_KEEP);
	CHECK_EQ(
	    obstacle_under(&facts, REBUILD_UNLESS_LOST), OBSTACLE_POLICY_KEEPS);
	facts.inspection.is_immovable = true;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_NEEDS_ORDER);
	decide_repair_why(&facts, &why);
	CHECK_HAS(why.text, "gaussha rebuild");
	CHECK_HAS(why.text, "another system identifier");
	facts.around.task = REQUEST_TASK_REBUILD;
	CHECK_EQ(action_under(&facts, REBUILD_UNLESS_LOST), REPAIR_DO_COPY);
	facts.inspection.is_immovable = false;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_KEEP);
}

static void
a_server_that_the_keeper_does_not_see_is_left_alone(void)
{
	struct agent_facts facts = diverged();

	facts.around.sees_server = false;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_UNEXAMINED);
	facts.inspection.is_immovable = true;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_UNEXAMINED);
	/* The keeper of an earlier release sends neither. */
	facts.around.content = CONTENT_UNSEEN;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_UNEXAMINED);
}

static void
a_broken_build_is_repeated_without_a_copy(void)
{
	struct agent_facts facts = diverged();

	facts.around.content = CONTENT_STRANGER;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_KEEP);
	facts.memory.builds = 1;
	facts.now_s = REBUILD_RETRY_S;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
	facts.presence = PROCESS_ABSENT;
	facts.answers = facts.around.sees_server = false;
	facts.around.content = CONTENT_AFTER_LOSS;
	facts.memory.rebuilding = true;
	facts.memory.built_term = (unsigned)facts.around.primary_term;
	facts.build = BUILD_FAILED;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
	/* An administrator has started its server since. */
	facts.origin.ran_alone = true;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_KEEP);
	facts.origin.ran_alone = false;
	/* It failed before it changed a file, and the primary is another. */
	facts.around.primary_term++;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_KEEP);
	/* An administrator has put other data there. */
	facts.origin.data_id++;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_START);
	facts.origin.half_built = true;
	CHECK_EQ(action_under(&facts, REBUILD_UNLESS_LOST), REPAIR_DO_COPY);
	facts.inspection.has_guest = true;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_KEEP);
}

static void
commits_of_a_server_that_ran_alone_are_kept(void)
{
	struct agent_facts facts = diverged();

	facts.origin.ran_alone = true;
	CHECK_EQ(decide_origin_content(&facts), CONTENT_OUTSIDE);
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_KEEP);
}

static void
a_promotion_does_not_replicate_the_commits_of_a_lone_run(void)
{
	struct agent_facts facts = diverged();

	facts.server.role = ROLE_PRIMARY;
	CHECK(!decide_origin_is_replicated(&facts));
	facts.around.is_replicated = true;
	CHECK(decide_origin_is_replicated(&facts));
	facts.is_registered = false;
	CHECK(!decide_origin_is_replicated(&facts));
}

static void
data_that_waits_for_an_order_is_not_released_by_a_later_verdict(void)
{
	struct agent_facts facts = diverged();

	facts.inspection.is_immovable = true;
	facts.memory.held = CONTENT_AFTER_LOSS;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_NEEDS_ORDER);
	facts.memory.held = CONTENT_UNPROVEN; /* rebuild=keep was taken back */
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
}

static void
a_standby_that_streams_is_rebuilt_on_request_without_a_copy(void)
{
	struct agent_facts facts = diverged();

	facts.around.content = CONTENT_UNSEEN;
	facts.around.task = REQUEST_TASK_REBUILD;
	facts.server.detail = DETAIL_DISCONNECTED;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_KEEP);
	facts.server.detail = DETAIL_NORMAL;
	facts.server.db_state = DB_STATE_NORMAL;
	facts.server.receiving = true;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
}

static void
superseded_data_that_cannot_be_kept_waits_for_an_order(void)
{
	struct agent_facts facts = diverged();

	facts.presence = PROCESS_ABSENT;
	facts.answers = false;
	facts.origin.superseded = facts.inspection.is_immovable = true;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_NEEDS_ORDER);
	facts.around.task = REQUEST_TASK_REBUILD;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_COPY);
}

static void
set_build(struct agent_facts *facts, enum build_progress build)
{
	facts->presence = PROCESS_ABSENT;
	facts->answers = false;
	facts->build = build;
	facts->copy.is_own = build == BUILD_RUNNING;
	facts->origin.half_built =
	    build == BUILD_RUNNING || build == BUILD_FAILED;
}

static struct agent_facts
copying(void)
{
	struct agent_facts facts = diverged();

	CHECK_EQ(advance(&facts), REPAIR_DO_COPY);
	set_build(&facts, BUILD_RUNNING);
	return facts;
}

static struct agent_facts
damaged(void)
{
	struct agent_facts facts = diverged();

	set_build(&facts, BUILD_DONE); /* long ago */
	facts.memory.repair = REPAIR_STARTING;
	why_set(&facts.origin.damage, "Invalid xlog offset at 0/0");
	return facts;
}

static unsigned
seconds_until(struct agent_facts *facts, enum repair_action action)
{
	unsigned begun_s = facts->now_s;

	while (advance(facts) != action && facts->now_s - begun_s < 1000)
		facts->now_s++;
	return facts->now_s - begun_s;
}

static void
stalled_copies_get_more_patience_and_longer_pauses(void)
{
	struct agent_facts facts = copying();
	const unsigned patience_s[] = { 7, 14, 150, 300 },
		       pause_s[] = { 2, 4, 60, 120 };

	for (unsigned i = 0; i < 4; i++) {
		CHECK_EQ(
		    seconds_until(&facts, REPAIR_DO_END_COPY), patience_s[i]);
		set_build(&facts, BUILD_FAILED);
		CHECK_EQ(seconds_until(&facts, REPAIR_DO_COPY), pause_s[i]);
		set_build(&facts, BUILD_RUNNING);
	}
	facts.now_s += REBUILD_STALL_S;
	facts.leader_id = 1;
	CHECK_EQ(action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_END_COPY);
	facts.leader_id = facts.around.nprimaries = 0;
	CHECK_EQ(advance(&facts), REPAIR_DO_END_COPY);
}

static void
a_copy_that_advances_is_ended_only_by_a_new_primary(void)
{
	struct agent_facts facts = copying();

	facts.around.nprimaries = 0;
	for (; facts.now_s < 100; facts.now_s++) {
		facts.copy.is_busy = facts.now_s > 50;
		facts.copy.kb += facts.copy.is_busy ? 0 : 10;
		CHECK_EQ(advance(&facts), REPAIR_DO_NOTHING);
	}
	facts.around.nprimaries = 1;
	facts.around.primary_term++;
	CHECK_EQ(advance(&facts), REPAIR_DO_END_COPY);
	set_build(&facts, BUILD_FAILED);
	CHECK_EQ(advance(&facts), REPAIR_DO_COPY);
}

static void
a_copy_by_hand_is_never_ended(void)
{
	struct agent_facts facts = copying();

	facts.copy.is_own = false;
	facts.around.primary_term++;
	facts.now_s = 100000;
	CHECK_EQ(advance(&facts), REPAIR_DO_NOTHING);
}

static void
a_copy_of_an_earlier_release_is_finished(void)
{
	struct agent_facts facts = copying();

	facts.memory.repair = REPAIR_IDLE;
	set_build(&facts, BUILD_DONE);
	CHECK_EQ(advance(&facts), REPAIR_DO_START);
}

static void
damaged_data_is_kept_once_and_copied_in_full(void)
{
	struct agent_facts facts = damaged();

	CHECK_EQ(advance(&facts), REPAIR_DO_KEEP);
	set_build(&facts, BUILD_FAILED);
	CHECK_EQ(advance(&facts), REPAIR_DO_COPY);
	set_build(&facts, BUILD_DONE);
	facts.origin.data_id++;
	CHECK_EQ(advance(&facts), REPAIR_DO_START);
	CHECK_EQ(seconds_until(&facts, REPAIR_DO_COPY), REBUILD_RETRY_S);
	CHECK(decide_repair_copies_all(&facts));
}

static void
a_second_damage_waits_for_an_order(void)
{
	struct agent_facts facts = damaged();

	strcpy(facts.inspection.copy.damaged_copy, "db.before-1");
	CHECK_EQ(seconds_until(&facts, REPAIR_DO_KEEP), 1000);
	CHECK_HAS(facts.memory.repair_error, "db.before-1");
	facts.around.task = REQUEST_TASK_REBUILD;
	CHECK_LT(seconds_until(&facts, REPAIR_DO_KEEP), 2);
}

static void
the_error_of_a_failed_copy_is_reported(void)
{
	struct agent_facts facts = copying();
	struct why why;

	facts.memory.builds = REBUILDS_MAX;
	set_build(&facts, BUILD_FAILED);
	why_set(&facts.inspection.error, "the log of n1 has: ERROR: x");
	CHECK_EQ(advance(&facts), REPAIR_DO_END_COPY);
	why_set(&facts.inspection.error, "%s", "");
	decide_repair_why(&facts, &why);
	CHECK_HAS(why.text, "several times: the log of n1 has: ERROR: x");
}

static void
a_new_primary_is_inspected_anew(void)
{
	struct agent_facts facts = diverged();

	facts.memory.repair = REPAIR_CHECKING;
	facts.inspection.is_done = true;
	facts.inspection.term = facts.around.primary_term;
	CHECK_EQ(decide_repair(&facts)->action, REPAIR_DO_COPY);
	facts.around.primary_term++;
	CHECK_EQ(decide_repair(&facts)->event, REPAIR_ON_NO_PERMIT);
}

static void
damaged_data_stays_without_a_primary_a_copy_or_all_commits(void)
{
	struct agent_facts facts = damaged();

	CHECK_EQ(action_under(&facts, REBUILD_NEVER), REPAIR_DO_NOTHING);
	CHECK_EQ(
	    obstacle_under(&facts, REBUILD_UNLESS_LOST), OBSTACLE_POLICY_KEEPS);
	facts.inspection.is_immovable = true;
	CHECK_EQ(obstacle_under(&facts, REBUILD_ALWAYS), OBSTACLE_NEEDS_ORDER);
	facts = damaged();
	facts.around.content = CONTENT_ACKNOWLEDGED;
	CHECK_EQ(advance(&facts), REPAIR_DO_NOTHING);
	CHECK_EQ(facts.memory.held, CONTENT_ACKNOWLEDGED);
	facts.around.primary[0] = '\0';
	CHECK_LT(seconds_until(&facts, REPAIR_DO_START), 10);
	CHECK_EQ(advance(&facts), REPAIR_DO_NOTHING);
	CHECK(!facts.memory.rebuilding &&
	      IS_EQ(facts.memory.repair, REPAIR_IDLE));
}

static void
damaged_data_in_the_place_of_a_failed_copy_is_kept(void)
{
	struct agent_facts facts = copying();

	set_build(&facts, BUILD_FAILED);
	CHECK_EQ(advance(&facts), REPAIR_DO_END_COPY);
	set_build(&facts, BUILD_NONE);
	facts.origin = damaged().origin;
	facts.origin.data_id++;
	facts.now_s += REBUILD_REST_S;
	CHECK_EQ(advance(&facts), REPAIR_DO_START);
	CHECK_EQ(advance(&facts), REPAIR_DO_KEEP);
}

static void
an_order_works_in_every_step_but_never_on_a_primary(void)
{
	struct agent_facts facts = diverged();

	for (unsigned i = 0; i < 2 * REPAIR_COPYING; i++) {
		facts.presence = i % 2 ? PROCESS_RUNNING : PROCESS_ABSENT;
		facts.answers = facts.around.sees_server = false;
		facts.around.task = REQUEST_TASK_REBUILD;
		facts.now_s = 1;
		facts.memory = (struct memory){ .repair = i / 2 };
		CHECK_EQ(action_under(&facts, REBUILD_NEVER), REPAIR_DO_KEEP);
		facts.memory.last_role = ROLE_PRIMARY;
		CHECK_EQ(
		    action_under(&facts, REBUILD_ALWAYS), REPAIR_DO_NOTHING);
	}
}

static void
an_ordered_copy_is_repeated_under_every_policy(void)
{
	struct agent_facts facts = diverged();

	facts.policy = REBUILD_NEVER;
	facts.around.task = REQUEST_TASK_REBUILD;
	CHECK_EQ(advance(&facts), REPAIR_DO_COPY);
	facts.around.task = REQUEST_TASK_NONE;
	set_build(&facts, BUILD_FAILED);
	CHECK_EQ(seconds_until(&facts, REPAIR_DO_COPY), REBUILD_RETRY_S);
	CHECK(decide_repair_copies_all(&facts));
}

static void
only_stopped_data_that_no_commit_needs_is_renamed_at_a_start(void)
{
	struct agent_facts facts = diverged();

	CHECK(!decide_repair_may_precede_start(&facts));
	facts.presence = PROCESS_ABSENT;
	CHECK(decide_repair_may_precede_start(&facts));
	facts.policy = REBUILD_UNLESS_LOST;
	CHECK(!decide_repair_may_precede_start(&facts));
	facts.policy = REBUILD_ALWAYS;
	facts.origin.half_built = true;
	CHECK(!decide_repair_may_precede_start(&facts));
	facts.origin.half_built = facts.around.may_build = false;
	CHECK(!decide_repair_may_precede_start(&facts));
}

static void
damage_outlasts_a_recovery_by_pacemaker_and_a_dump(void)
{
	struct agent_facts facts = damaged();

	facts.presence = PROCESS_DYING;
	facts.memory.launched_s = 1;
	repair_note_stop(true, 500, &facts.memory);
	facts.now_s = 600;
	CHECK(!decide_start_has_crashed(&facts));
	facts.now_s = 501;
	CHECK(decide_start_has_crashed(&facts));
	CHECK_EQ(advance(&facts), REPAIR_DO_NOTHING);
	facts.presence = PROCESS_ABSENT;
	CHECK_EQ(advance(&facts), REPAIR_DO_KEEP);
	repair_note_stop(false, 501, &facts.memory);
	CHECK(!decide_start_has_crashed(&facts));
}

static void
only_an_order_or_the_deadline_gives_up_a_dump(void)
{
	struct agent_facts facts = damaged();

	facts.presence = PROCESS_DYING;
	CHECK_EQ(advance(&facts), REPAIR_DO_NOTHING);
	facts.now_s += REBUILD_DUMP_S - 1;
	CHECK(decide_repair(&facts) == NULL);
	facts.now_s++;
	CHECK(decide_repair_event(REPAIR_ON_PERMIT, &facts));
	facts.now_s--;
	facts.around.task = REQUEST_TASK_REBUILD;
	CHECK_EQ(advance(&facts), REPAIR_DO_KEEP);
}

CHECK_CASES(only_an_order_or_the_deadline_gives_up_a_dump,
    damage_outlasts_a_recovery_by_pacemaker_and_a_dump,
    only_stopped_data_that_no_commit_needs_is_renamed_at_a_start,
    stalled_copies_get_more_patience_and_longer_pauses,
    a_copy_that_advances_is_ended_only_by_a_new_primary,
    a_copy_by_hand_is_never_ended, a_copy_of_an_earlier_release_is_finished,
    damaged_data_is_kept_once_and_copied_in_full,
    damaged_data_stays_without_a_primary_a_copy_or_all_commits,
    damaged_data_in_the_place_of_a_failed_copy_is_kept,
    an_order_works_in_every_step_but_never_on_a_primary,
    an_ordered_copy_is_repeated_under_every_policy,
    another_database_is_never_overwritten_unasked,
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
    no_data_is_renamed_or_overwritten_for_a_copy_that_is_not_permitted,
    a_second_damage_waits_for_an_order, the_error_of_a_failed_copy_is_reported,
    a_new_primary_is_inspected_anew)

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/decide_restore.h"

#include <string.h>

#include "lib/why.h"
#include "tests/unit/check.h"

static struct why why;

static struct restore_facts
beside(void)
{
	return (struct restore_facts){ .name = "db",
		.directory = "/data/db.restored",
		.datadir = "/data/db",
		.obstacle = "",
		.has_majority = true,
		.exists = true,
		.is_beside = true,
		.is_started_here = true,
		.is_started = true };
}

static bool
is_refused(const struct restore_facts *facts, const char *words)
{
	return IS_EQ(decide_restore(facts, &why), RESTORE_REFUSED) &&
	       HAS_STR(why.text, words);
}

static void
a_cluster_that_could_not_finish_is_not_stopped(void)
{
	struct restore_facts facts = beside();

	CHECK_EQ(decide_restore(&facts, &why), RESTORE_BEGINS);
	facts.is_cascade = true;
	CHECK(is_refused(&facts, "another node"));
	facts.is_lite = true;
	CHECK(is_refused(&facts, "mode=lite"));
	facts.is_mixed = true;
	CHECK(is_refused(&facts, "upgrade"));
	facts.is_paused = true;
	CHECK(is_refused(&facts, "gaussha resume"));
	facts.has_majority = false;
	CHECK(is_refused(&facts, "no majority"));
}

static void
a_directory_that_cannot_replace_the_data_is_refused(void)
{
	struct restore_facts facts = beside();

	facts.is_beside = false;
	CHECK(is_refused(&facts, "move it to /data/db.restored"));
	facts.obstacle = "/data/db is a mount point";
	CHECK(is_refused(&facts, "mount point: run pcs resource disable db"));
	facts.is_of_other = true;
	CHECK(is_refused(&facts, "another resource"));
	facts.exists = false;
	CHECK(is_refused(&facts, "no directory"));
}

static void
the_command_finds_its_own_way_past_a_mount_point(void)
{
	struct restore_facts facts = beside();

	facts.has_time = true;
	facts.obstacle = "/data/db is a mount point";
	CHECK(is_refused(&facts, "without a directory"));
	facts.is_own = true;
	CHECK_EQ(decide_restore(&facts, &why), RESTORE_BEGINS);
	facts.taken_from = "/data/x";
	CHECK(is_refused(&facts, "run gaussha restore /data/x first"));
	facts.taken_from = NULL;
	facts.is_inside = facts.is_marked = facts.is_datadir_unpacked = true;
	CHECK_EQ(decide_restore(&facts, &why), RESTORE_CONTINUES);
}

static void
in_place_needs_a_stopped_resource_but_no_renaming(void)
{
	struct restore_facts facts = beside();

	facts.is_in_place = true;
	facts.obstacle = "/data/db is a mount point";
	CHECK(is_refused(&facts, "the cluster uses /data/db"));
	facts.is_started_here = false;
	CHECK(is_refused(&facts, "the cluster uses /data/db"));
	facts.is_started = false;
	CHECK_EQ(decide_restore(&facts, &why), RESTORE_BEGINS);
}

static void
an_interrupted_restore_continues_but_another_backup_begins_anew(void)
{
	struct restore_facts facts = beside();

	facts.is_marked = true;
	CHECK_EQ(decide_restore(&facts, &why), RESTORE_BEGINS);
	facts.exists = false;
	CHECK_EQ(decide_restore(&facts, &why), RESTORE_CONTINUES);
	facts.exists = facts.is_in_place = true;
	CHECK_EQ(decide_restore(&facts, &why), RESTORE_CONTINUES);
	facts.is_started_here = facts.is_started = false;
	CHECK_EQ(decide_restore(&facts, &why), RESTORE_BEGINS);
}

static enum recovery_step
step(struct recovery_facts facts)
{
	facts.directory = "/data/db.restored";
	return decide_restore_recovery(&facts, &why);
}

#define STEP(...) step((struct recovery_facts){ __VA_ARGS__ })

static void
data_is_recovered_until_it_is_shut_down_cleanly(void)
{
	CHECK_EQ(
	    STEP(.has_conf = true, .state = CONTROL_SHUT_DOWN), RECOVERY_START);
	CHECK_EQ(STEP(.has_label = true, .has_done = true,
		     .state = CONTROL_IN_ARCHIVE_RECOVERY),
	    RECOVERY_START);
	CHECK_EQ(STEP(.state = CONTROL_SHUT_DOWN_IN_RECOVERY), RECOVERY_START);
	CHECK_EQ(STEP(.has_done = true, .state = CONTROL_IN_PRODUCTION),
	    RECOVERY_START);
	CHECK_EQ(
	    STEP(.has_done = true, .state = CONTROL_SHUT_DOWN), RECOVERY_DONE);
}

static void
only_a_server_of_the_command_is_awaited(void)
{
	CHECK_EQ(STEP(.is_running = true, .has_log = true), RECOVERY_AWAIT);
	CHECK_EQ(STEP(.is_running = true, .has_conf = true), RECOVERY_REFUSED);
	CHECK_HAS(why.text, "pg_xlog_replay_resume()");
}

static void
data_that_is_not_at_its_target_is_refused(void)
{
	CHECK_EQ(STEP(.has_done = true, .state = CONTROL_SHUT_DOWN_IN_RECOVERY),
	    RECOVERY_REFUSED);
	CHECK_EQ(STEP(.has_done = true, .state = CONTROL_IN_ARCHIVE_RECOVERY),
	    RECOVERY_REFUSED);
	CHECK_HAS(why.text, "would replay too much");
}

static void
a_recovered_directory_takes_no_other_target(void)
{
	CHECK_EQ(
	    STEP(.has_conf = true, .has_log = true, .state = CONTROL_SHUT_DOWN),
	    RECOVERY_REFUSED);
	CHECK_HAS(why.text, "was recovered already");
	CHECK_EQ(STEP(.has_conf = true, .has_log = true, .has_sockets = true,
		     .state = CONTROL_IN_ARCHIVE_RECOVERY),
	    RECOVERY_START);
}

static void
room_is_left_for_the_running_database(void)
{
	CHECK_EQ(decide_restore_room(5000, 1000), 1200);
	CHECK_EQ(decide_restore_room(9000000, 1000), 3148);
}

static void
a_backup_is_recovered_unasked_but_no_original_data(void)
{
	struct restore_facts facts = beside();

	CHECK(!decide_restore_asks_first(&facts, false));
	facts.is_kept_copy = true;
	CHECK(decide_restore_asks_first(&facts, false));
	CHECK(!decide_restore_asks_first(&facts, true));
	facts.is_kept_copy = false;
	facts.is_in_place = true;
	CHECK(decide_restore_asks_first(&facts, false));
	facts.is_backup = true;
	CHECK(!decide_restore_asks_first(&facts, false));
}

/* Returns "" if the target is reached. */
static const char *
miss(struct reach_facts facts)
{
	return decide_restore_reached(&facts, &why) ? "" : why.text;
}

#define MISS(...) miss((struct reach_facts){ .has_conf = true, __VA_ARGS__ })
#define STOPPED   .has_target = true, .has_stopped = true

static void
a_target_is_reached_only_in_its_own_history(void)
{
	CHECK_HAS(MISS(.has_target = true), "ended before");
	CHECK_EQ(MISS(STOPPED, .stop_s = 200)[0], '\0');
	CHECK_EQ(MISS(STOPPED, .stop_s = 199, .next_restore_s = 200)[0], '\0');
	CHECK_HAS(MISS(STOPPED, .stop_s = 200, .next_restore_s = 200),
	    "an earlier restore");
	CHECK_HAS(MISS(STOPPED, .is_clock_doubtful = true), "clock");
	CHECK_HAS(MISS(STOPPED, .nleft_out = 3), "3 earlier commits");
	CHECK_HAS(MISS(STOPPED, .displaced = "A.20260131T120000"),
	    "another server's, because the archive's A.20260131T120000");
}

static void
without_a_target_the_archive_must_be_there_and_whole(void)
{
	CHECK_EQ(MISS(.nbeyond = 0)[0], '\0');
	CHECK_HAS(MISS(.is_archive_empty = true), "mounted");
	CHECK_HAS(MISS(.nbeyond = 2), "last 2 files");
}

static void
force_never_overrides_a_later_primary(void)
{
	CHECK(decide_restore_may_force(7, 7, false));
	CHECK(decide_restore_may_force(7, 8, true));
	CHECK(!decide_restore_may_force(7, 9, false));
}

static void
a_restore_is_later_than_all_before_it(void)
{
	CHECK_EQ(decide_restore_time(100, 0, 0), 100);
	CHECK_EQ(decide_restore_time(100, 100, 0), 101);
	CHECK_EQ(decide_restore_time(100, 0, 200), 201);
	CHECK_EQ(decide_restore_time(100, 150, 4294967295u), 151);
}

static void
only_the_command_that_has_replaced_the_data_is_continued(void)
{
	CHECK(decide_restore_is_unfinished(90, 100));
	CHECK(decide_restore_is_unfinished(100, 100));
	CHECK(!decide_restore_is_unfinished(101, 100));
	CHECK(!decide_restore_is_unfinished(0, 100));
}

CHECK_CASES(only_the_command_that_has_replaced_the_data_is_continued,
    the_command_finds_its_own_way_past_a_mount_point,
    a_cluster_that_could_not_finish_is_not_stopped,
    a_directory_that_cannot_replace_the_data_is_refused,
    in_place_needs_a_stopped_resource_but_no_renaming,
    an_interrupted_restore_continues_but_another_backup_begins_anew,
    data_is_recovered_until_it_is_shut_down_cleanly,
    only_a_server_of_the_command_is_awaited,
    data_that_is_not_at_its_target_is_refused,
    a_recovered_directory_takes_no_other_target,
    room_is_left_for_the_running_database,
    a_backup_is_recovered_unasked_but_no_original_data,
    a_target_is_reached_only_in_its_own_history,
    without_a_target_the_archive_must_be_there_and_whole,
    force_never_overrides_a_later_primary,
    a_restore_is_later_than_all_before_it)

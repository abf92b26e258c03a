/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/decide_monitor.h"

#include <string.h>

#include "agents/opengauss/facts.h"
#include "agents/opengauss/halt.h"
#include "lib/why.h"
#include "tests/unit/check.h"

#define TRIES 3

static struct why why;

static struct agent_facts
running(enum role role)
{
	return (struct agent_facts){ .presence = PROCESS_RUNNING,
		.pid = 4711,
		.answers = true,
		.server = { .role = role, .db_state = DB_STATE_NORMAL } };
}

static struct agent_facts
silent(enum session_failure failure)
{
	struct agent_facts facts = running(ROLE_UNKNOWN);

	facts.answers = false;
	facts.failure = failure;
	return facts;
}

static enum ocf_status
status(const struct agent_facts *facts)
{
	return decide_monitor(facts, false, TRIES, &why).status;
}

static void
roles_are_told_as_pacemaker_calls_them(void)
{
	struct agent_facts facts = running(ROLE_PRIMARY);

	CHECK_EQ(status(&facts), OCF_RUNNING_PROMOTED);
	facts.server.role = ROLE_STANDBY;
	CHECK(IS_EQ(status(&facts), OCF_SUCCESS) && IS_EQ(why.text[0], '\0'));
	facts.server.role = ROLE_CASCADE_STANDBY;
	CHECK_EQ(status(&facts), OCF_SUCCESS);
}

static void
a_dead_instance_is_not_running_whatever_it_was(void)
{
	struct agent_facts facts = { .presence = PROCESS_ABSENT };

	facts.memory.last_role = ROLE_PRIMARY;
	CHECK_EQ(status(&facts), OCF_NOT_RUNNING);
	CHECK_EQ(
	    decide_monitor(&facts, true, TRIES, &why).status, OCF_NOT_RUNNING);
	CHECK_EQ(why.text[0], '\0');
}

static void
a_process_left_behind_is_a_failure_that_a_stop_heals(void)
{
	struct agent_facts facts = { .presence = PROCESS_STRAY, .pid = 4711 };

	CHECK_EQ(status(&facts), OCF_ERR_GENERIC);
	CHECK_HAS(why.text, "4711");
}

static void
starting_is_running(void)
{
	struct agent_facts facts = silent(SESSION_STARTING);

	facts.memory.slow = 99;
	CHECK_EQ(status(&facts), OCF_SUCCESS);
	CHECK(!decide_monitor(&facts, false, TRIES, &why).slow);
}

static void
no_answer_is_degraded_until_it_was_so_n_times(void)
{
	struct agent_facts facts = silent(SESSION_NO_ANSWER);

	CHECK_EQ(status(&facts), OCF_DEGRADED);
	CHECK(decide_monitor(&facts, false, TRIES, &why).slow);
	facts.memory.slow = TRIES - 2;
	CHECK_EQ(status(&facts), OCF_DEGRADED);
	facts.memory.slow = TRIES - 1;
	CHECK_EQ(status(&facts), OCF_ERR_GENERIC);
}

static void
a_silent_primary_is_degraded_and_failed_as_a_primary(void)
{
	struct agent_facts facts = silent(SESSION_NO_ANSWER);

	facts.memory.last_role = ROLE_PRIMARY;
	CHECK_EQ(status(&facts), OCF_DEGRADED_PROMOTED);
	facts.memory.slow = TRIES - 1;
	CHECK_EQ(status(&facts), OCF_FAILED_PROMOTED);
}

static void
a_stopped_process_says_so(void)
{
	struct agent_facts facts = silent(SESSION_NO_ANSWER);

	facts.stuck = true;
	CHECK_EQ(status(&facts), OCF_DEGRADED);
	CHECK_HAS(why.text, "stopped");
}

static void
too_many_clients_is_never_a_failure(void)
{
	struct agent_facts facts = silent(SESSION_DENIED);

	facts.memory.slow = 99;
	strcpy(facts.refusal, "sorry, too many clients already");
	CHECK_EQ(status(&facts), OCF_DEGRADED);
	CHECK_HAS(why.text, "too many clients");
	CHECK(!decide_monitor(&facts, false, TRIES, &why).slow);
}

static void
a_lost_primary_is_no_fault_of_the_standby(void)
{
	struct agent_facts facts = running(ROLE_STANDBY);

	facts.server.db_state = DB_STATE_NEED_REPAIR;
	facts.server.detail = DETAIL_CONNECTING;
	CHECK_EQ(status(&facts), OCF_SUCCESS);
	facts.server.detail = DETAIL_DISCONNECTED;
	CHECK_EQ(status(&facts), OCF_SUCCESS);
}

static void
a_standby_that_must_be_built_is_degraded(void)
{
	struct agent_facts facts = running(ROLE_STANDBY);

	facts.server.db_state = DB_STATE_NEED_REPAIR;
	facts.server.detail = DETAIL_WAL_SEGMENT_REMOVED;
	CHECK_EQ(status(&facts), OCF_DEGRADED);
	CHECK_HAS(why.text, "WAL segment removed");
}

static void
what_ails_the_node_is_told_before_what_the_keeper_says(void)
{
	struct agent_facts facts = running(ROLE_PRIMARY);

	why_set(&facts.keeper_problem, "commits wait");
	CHECK_EQ(status(&facts), OCF_DEGRADED_PROMOTED);
	CHECK_STR(why.text, "commits wait");
	why_set(&facts.fault, "the file system on /data is full");
	CHECK_EQ(status(&facts), OCF_DEGRADED_PROMOTED);
	CHECK_STR(why.text, "the file system on /data is full");
	facts.server.role = ROLE_STANDBY;
	CHECK_EQ(status(&facts), OCF_DEGRADED);
	facts.server.role = ROLE_NORMAL;
	CHECK_EQ(status(&facts), OCF_ERR_GENERIC);
}

static void
a_hung_standby_fails_after_so_many_times_and_a_full_one_never(void)
{
	struct agent_facts facts = silent(SESSION_NO_ANSWER);

	facts.stuck = true;
	facts.memory.last_role = ROLE_STANDBY;
	facts.memory.slow = TRIES - 1;
	CHECK_EQ(status(&facts), OCF_ERR_GENERIC);
	facts = silent(SESSION_DENIED);
	facts.memory.last_role = ROLE_STANDBY;
	facts.memory.slow = 99;
	CHECK_EQ(status(&facts), OCF_DEGRADED);
}

static void
a_role_that_nobody_gave_is_a_failure(void)
{
	struct agent_facts facts = running(ROLE_NORMAL);

	CHECK_EQ(status(&facts), OCF_ERR_GENERIC);
	facts.server.role = ROLE_PENDING;
	CHECK_EQ(status(&facts), OCF_ERR_GENERIC);
}

static void
a_rebuild_is_healthy_and_waiting_for_one_degraded(void)
{
	struct agent_facts facts = { .presence = PROCESS_ABSENT,
		.build = BUILD_RUNNING };

	CHECK_EQ(status(&facts), OCF_SUCCESS);
	CHECK_EQ(decide_monitor(&facts, true, TRIES, &why).status, OCF_SUCCESS);
	facts.build = BUILD_FAILED;
	facts.memory.rebuilding = true;
	CHECK_EQ(status(&facts), OCF_DEGRADED);
	CHECK_EQ(
	    decide_monitor(&facts, true, TRIES, &why).status, OCF_NOT_RUNNING);
}

static void
a_death_that_was_told_is_not_told_again(void)
{
	struct agent_facts facts = { .presence = PROCESS_ABSENT,
		.is_registered = true,
		.around = { .death_is_reported = true } };

	facts.memory.last_role = ROLE_PRIMARY;
	CHECK_EQ(status(&facts), OCF_RUNNING_PROMOTED);
	CHECK_EQ(
	    decide_monitor(&facts, true, TRIES, &why).status, OCF_NOT_RUNNING);
	facts.around.death_is_reported = false;
	CHECK_EQ(status(&facts), OCF_NOT_RUNNING);
}

static void
a_primary_that_awaits_its_promotion_is_shown_only_to_a_probe(void)
{
	struct agent_facts facts = running(ROLE_PRIMARY);

	facts.is_registered = facts.around.awaits_promotion = true;
	CHECK_EQ(status(&facts), OCF_SUCCESS);
	CHECK_EQ(decide_monitor(&facts, true, TRIES, &why).status,
	    OCF_RUNNING_PROMOTED);
	facts.around.awaits_promotion = false;
	CHECK_EQ(status(&facts), OCF_RUNNING_PROMOTED);
}

static void
what_the_keeper_complains_of_degrades_what_runs_well(void)
{
	struct agent_facts facts = running(ROLE_PRIMARY);

	why_set(&facts.keeper_problem, "commits wait: nobody streams");
	CHECK_EQ(status(&facts), OCF_DEGRADED_PROMOTED);
	CHECK_STR(why.text, "commits wait: nobody streams");
	facts.server.role = ROLE_STANDBY;
	CHECK_EQ(status(&facts), OCF_DEGRADED);
	facts = silent(SESSION_STARTING);
	why_set(&facts.keeper_problem, "no keeper runs");
	CHECK_EQ(status(&facts), OCF_DEGRADED);
}

static void
what_the_keeper_complains_of_hides_nothing_worse(void)
{
	struct agent_facts facts = running(ROLE_NORMAL);

	why_set(&facts.keeper_problem, "no keeper runs");
	CHECK_EQ(status(&facts), OCF_ERR_GENERIC);
	CHECK_HAS(why.text, "Normal");
	facts = (struct agent_facts){ .presence = PROCESS_ABSENT };
	why_set(&facts.keeper_problem, "no keeper runs");
	CHECK_EQ(status(&facts), OCF_NOT_RUNNING);
	facts = running(ROLE_STANDBY);
	facts.server.detail = DETAIL_WAL_SEGMENT_REMOVED;
	why_set(&facts.keeper_problem, "no keeper runs");
	CHECK_EQ(status(&facts), OCF_DEGRADED);
	CHECK_HAS(why.text, "must be rebuilt");
}

static void
a_death_without_a_keeper_was_told_to_nobody(void)
{
	struct agent_facts facts = { .presence = PROCESS_ABSENT,
		.around = { .death_is_reported = true } };

	facts.memory.last_role = ROLE_PRIMARY;
	CHECK_EQ(status(&facts), OCF_NOT_RUNNING);
}

/* And does not fail by it. */
static void
a_standby_that_is_to_be_a_cascade_is_started_again_at_the_second_look(void)
{
	struct agent_facts facts = running(ROLE_STANDBY);

	facts.wanted = ROLE_STANDBY;
	CHECK(!decide_monitor_has_wrong_role(&facts));
	facts.wanted = ROLE_CASCADE_STANDBY;
	CHECK(decide_monitor_has_wrong_role(&facts));
	CHECK(!decide_monitor_must_change_role(&facts));
	facts.memory.misplaced = 1;
	CHECK(decide_monitor_must_change_role(&facts));
	CHECK(IS_EQ(status(&facts), OCF_SUCCESS) && IS_EQ(why.text[0], '\0'));
	facts.server.role = ROLE_CASCADE_STANDBY;
	CHECK(!decide_monitor_must_change_role(&facts));
	facts.wanted = ROLE_STANDBY;
	CHECK(decide_monitor_must_change_role(&facts));
	facts.wanted = ROLE_UNKNOWN; /* a probe */
	CHECK(!decide_monitor_must_change_role(&facts));
	facts.wanted = ROLE_STANDBY;
	facts.server.role = ROLE_PRIMARY;
	CHECK(!decide_monitor_must_change_role(&facts));
	CHECK_EQ(status(&facts), OCF_RUNNING_PROMOTED);
}

static void
what_could_not_be_started_again_runs_and_says_so(void)
{
	struct agent_facts facts = running(ROLE_PRIMARY);

	why_set(&facts.start_defect, "chmod 0700 it");
	CHECK_EQ(status(&facts), OCF_DEGRADED_PROMOTED);
	CHECK_STR(why.text, "its next start would fail: chmod 0700 it");
	why_set(&facts.keeper_problem, "commits wait");
	CHECK_EQ(status(&facts), OCF_DEGRADED_PROMOTED);
	CHECK(
	    IS_PTR(strstr(why.text, "commits wait; its next start"), why.text));
	facts.server.role = ROLE_STANDBY;
	CHECK_EQ(status(&facts), OCF_DEGRADED);
}

static unsigned
tell(unsigned told, enum ocf_status status, const char *sentence,
    enum ocf_status expected)
{
	struct health health = { status, false };
	struct why reason;

	why_set(&reason, "%s", sentence);
	told = decide_monitor_refresh_reason(told, &health, &reason);
	CHECK_EQ(health.status, expected);
	return told;
}

static void
another_reason_is_told_after_one_monitor_that_finds_it_well(void)
{
	unsigned told =
	    tell(0, OCF_DEGRADED, "does not answer (1 of 5)", OCF_DEGRADED);

	CHECK_EQ(
	    tell(told, OCF_DEGRADED, "does not answer (2 of 5)", OCF_DEGRADED),
	    told);
	told = tell(told, OCF_DEGRADED, "commits wait", OCF_SUCCESS);
	CHECK_EQ(told, 0);
	told = tell(told, OCF_DEGRADED, "commits wait", OCF_DEGRADED);
	CHECK_NE(told, 0);
	CHECK_EQ(tell(told, OCF_SUCCESS, "", OCF_SUCCESS), 0);
	told = tell(
	    0, OCF_DEGRADED_PROMOTED, "commits wait", OCF_DEGRADED_PROMOTED);
	CHECK_EQ(tell(told, OCF_DEGRADED_PROMOTED, "the disk is full",
		     OCF_RUNNING_PROMOTED),
	    0);
	/* A failure is told at once. */
	CHECK_EQ(tell(told, OCF_ERR_GENERIC, "gone", OCF_ERR_GENERIC), 0);
}

static void
what_a_demotion_has_begun_to_start_is_a_standby(void)
{
	struct agent_facts facts = { .presence = PROCESS_ABSENT,
		.starts = true };

	CHECK_EQ(status(&facts), OCF_SUCCESS);
	facts.presence = PROCESS_STRAY;
	CHECK_EQ(status(&facts), OCF_SUCCESS);
	facts.starts = false;
	CHECK_EQ(status(&facts), OCF_ERR_GENERIC);
}

static void
only_a_verdict_shortens_a_shutdown(void)
{
	struct memory memory = { .slow = TRIES - 1, .hangs = TRIES - 1 };

	CHECK(decide_patience(&memory, TRIES) == PATIENCE_FULL);
	memory.hangs++;
	CHECK(decide_patience(&memory, TRIES) == PATIENCE_SHORT);
	memory.slow++;
	CHECK(decide_patience(&memory, TRIES) == PATIENCE_NONE);
}

static void
a_deferred_start_never_fails_by_waiting(void)
{
	struct agent_facts facts = { .presence = PROCESS_DYING };

	CHECK(status(&facts) == OCF_NOT_RUNNING);
	facts.memory.start_deferred = true;
	CHECK(status(&facts) == OCF_SUCCESS);
	facts.memory.slow = 100 * TRIES;
	CHECK(status(&facts) == OCF_DEGRADED);
}

static void
a_silent_server_stays_if_a_restart_would_not_help(void)
{
	struct agent_facts facts = { .presence = PROCESS_RUNNING,
		.failure = SESSION_NO_ANSWER,
		.memory = { .slow = 4, .last_role = ROLE_PRIMARY } };
	struct request_monitor result;

	decide_monitor_result(&facts, 5, 3, &result);
	CHECK_EQ(result.silence, REQUEST_SILENT_FOR_LONG);
	CHECK_EQ(result.disk, REQUEST_DISK_UNKNOWN);
	/* A keeper of 0.7.0 does not object. */
	CHECK_EQ(
	    decide_monitor(&facts, false, 5, &why).status, OCF_FAILED_PROMOTED);
	facts.keeps_primary = true;
	CHECK_EQ(decide_monitor(&facts, false, 5, &why).status,
	    OCF_DEGRADED_PROMOTED);
	facts.keeps_primary = false;
	facts.memory.last_role = ROLE_STANDBY;
	facts.disk.fault = DISK_HANGS;
	CHECK_EQ(decide_monitor(&facts, false, 5, &why).status, OCF_DEGRADED);
}

CHECK_CASES(a_silent_server_stays_if_a_restart_would_not_help,
    only_a_verdict_shortens_a_shutdown, a_deferred_start_never_fails_by_waiting,
    what_could_not_be_started_again_runs_and_says_so,
    a_death_that_was_told_is_not_told_again,
    a_primary_that_awaits_its_promotion_is_shown_only_to_a_probe,
    what_the_keeper_complains_of_degrades_what_runs_well,
    what_the_keeper_complains_of_hides_nothing_worse,
    a_death_without_a_keeper_was_told_to_nobody,
    roles_are_told_as_pacemaker_calls_them,
    a_dead_instance_is_not_running_whatever_it_was,
    a_process_left_behind_is_a_failure_that_a_stop_heals, starting_is_running,
    no_answer_is_degraded_until_it_was_so_n_times,
    a_silent_primary_is_degraded_and_failed_as_a_primary,
    a_stopped_process_says_so, too_many_clients_is_never_a_failure,
    a_lost_primary_is_no_fault_of_the_standby,
    a_standby_that_must_be_built_is_degraded,
    what_ails_the_node_is_told_before_what_the_keeper_says,
    a_hung_standby_fails_after_so_many_times_and_a_full_one_never,
    a_standby_that_is_to_be_a_cascade_is_started_again_at_the_second_look,
    a_role_that_nobody_gave_is_a_failure,
    a_rebuild_is_healthy_and_waiting_for_one_degraded,
    another_reason_is_told_after_one_monitor_that_finds_it_well,
    what_a_demotion_has_begun_to_start_is_a_standby)

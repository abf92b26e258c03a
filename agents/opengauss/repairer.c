/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/repairer.h"

#include <errno.h>
#include <signal.h>
#include <string.h>
#include <sys/file.h>
#include <time.h>
#include <unistd.h>

#include "agents/opengauss/examination.h"
#include "agents/opengauss/keeper.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/repair_actions.h"
#include "agents/opengauss/saved_state.h"
#include "gauss/markers/lone_run.h"
#include "lib/child.h"
#include "lib/file.h"
#include "lib/fnv1a.h"
#include "lib/log.h"
#include "lib/run_file.h"
#include "ocf/agent.h"
#include "protocol/files.h"
#include "protocol/params.h"
#include "protocol/repairer_file.h"

/*
 * The time limit for one action of the repair (enum repair_action). SIGALRM
 * ends a repairer that exceeds it by STEP_MARGIN_S.
 */
#define STEP_S        120
#define STEP_MARGIN_S 10
/*
 * A repairer that a monitor has started runs for the monitor's interval plus
 * this time, in case the next monitor is late.
 */
#define LATE_MONITOR_S 2
/*
 * The lifetime of a repair process that a start or demote action leaves behind.
 * It is long, because the first monitor, which replaces that process, may wait
 * for a promotion, which may wait for the repair.
 */
#define FIRST_MONITOR_S 60
/*
 * The most transitions of the repair's state machine without a pause; more
 * would mean an endless loop.
 */
#define TRANSITIONS_MAX 12
/*
 * The percentage of an action's time for which it waits for a step of the
 * repair to end.
 */
#define END_SHARE 30

/*
 * In the first EAGER_S of REPAIR_WAITING or of a deferred start, the repairer
 * polls every EAGER_POLL_MS instead of every POLL_MS.
 */
#define EAGER_S       10
#define EAGER_POLL_MS 100
#define POLL_MS       250
/*
 * Poll slowly without a keeper, because each failed registration runs
 * attrd_updater.
 */
#define NO_KEEPER_POLL_MS 2000

/*
 * Kills the repairer while holding the lock of the saved state, so that no
 * write of that state is interrupted.
 */
static void
kill_repairer(const char *resource, int fd)
{
	SCOPED_STATE file = saved_state_open(resource);

	repairer_file_signal(fd, SIGKILL);
}

bool
repairer_dismiss(const char *resource, struct moment deadline)
{
	SCOPED_FD fd = run_file_lock(resource, RUN_SUFFIX_REPAIRER, deadline);

	if (fd < 0)
		return errno != EWOULDBLOCK;
	if (!repairer_file_lock(fd, REPAIRER_ACTS, deadline))
		return false;
	kill_repairer(resource, fd);
	return true;
}

void
repairer_end(const struct call *call)
{
	SCOPED_FD fd = -1;

	if (repairer_dismiss(call->instance,
		moment_share(call->deadline, moment_now(), END_SHARE)))
		return;
	log_warning("A step of the repair is interrupted");
	fd = run_file_lock(call->instance, RUN_SUFFIX_REPAIRER, moment_now());
	if (fd >= 0)
		kill_repairer(call->instance, fd);
}

/*
 * Updates the marker file which says that the server may have acknowledged
 * commits without a standby (lone_run.h). This also detects a server that an
 * administrator has started after a failed build.
 */
static void
update_lone_run_note(
    const struct agent_observer *observer, struct agent_facts *facts)
{
	const struct instance *instance = &observer->instance;

	if (facts->presence == PROCESS_ABSENT && facts->memory.rebuilding &&
	    facts->build != BUILD_RUNNING && facts->build != BUILD_DONE)
		facts->origin.ran_alone =
		    !lone_run_check(instance, observer->resource, NULL) ||
		    lone_run_is_noted(instance);
	if (!facts->origin.ran_alone && facts->is_registered &&
	    facts->around.is_astray)
		(void)lone_run_write_note(instance, NULL);
	else if ((facts->origin.ran_alone || facts->origin.was_async) &&
		 decide_origin_is_replicated(facts))
		lone_run_forget(instance);
}

/*
 * Stores the transition in the saved state. If row is NULL, stores the changes
 * that follow from the facts.
 */
static bool
store_repair(const struct agent_observer *observer,
    const struct repair_transition *row, struct agent_facts *facts)
{
	SCOPED_STATE file = saved_state_open(observer->resource);

	if (file.fd < 0)
		return false;
	facts->now_s = saved_state_now_s();
	if (row == NULL)
		repair_note_facts(facts, &file.memory);
	else
		repair_note_transition(row, facts, &file.memory);
	facts->memory = file.memory;
	return true;
}

/*
 * Carries out the action of this row of the repair table, and stores the
 * transition. If the rebuild is refused repeatedly, that is logged only once.
 */
static bool
make_transition(const struct repair_transition *row,
    struct agent_observer *observer, struct agent_facts *facts)
{
	bool is_news = facts->memory.repair_error[0] == '\0' ||
		       row->action == REPAIR_DO_START;

	if (row->event == REPAIR_ON_DAMAGE)
		log_warning(
		    "The data is damaged: %s", facts->origin.damage.text);
	if (is_news)
		log_info("Repair: %s -> %s: %s", repair_step_text(row->step),
		    repair_step_text(row->next), repair_event_text(row->event));
	if (repair_act(row->action, observer, facts,
		moment_in((int64_t)STEP_S * 1000)))
		return store_repair(observer, row, facts);
	if (is_news)
		log_warning("%s", facts->inspection.error.text);
	return true;
}

void
repairer_catch_up(struct agent_observer *observer, struct agent_facts *facts)
{
	update_lone_run_note(observer, facts);
	examination_find_damage(observer, facts);
	if (!store_repair(observer, NULL, facts))
		return;
	for (unsigned n = 0; n < TRANSITIONS_MAX; n++) {
		const struct repair_transition *row = decide_repair(facts);

		if (row == NULL || row->action != REPAIR_DO_NOTHING ||
		    !make_transition(row, observer, facts))
			return;
	}
}

/*
 * Copies the facts that are expensive to collect from the previous observation.
 * Only monitors and REPAIR_DO_INSPECT collect them.
 */
static void
keep_costly_facts(const struct agent_facts *before, struct agent_facts *facts)
{
	facts->disk = before->disk;
	facts->is_sick = before->is_sick;
	facts->fault = before->fault;
	if (facts->presence == PROCESS_RUNNING && facts->pid == before->pid) {
		facts->start_defect = before->start_defect;
		facts->defect_allows_build = before->defect_allows_build;
		facts->origin.ran_alone |= before->origin.ran_alone;
	}
	if (facts->memory.repair == REPAIR_CHECKING)
		facts->inspection = before->inspection;
}

/*
 * Observes the instance. The keeper is queried last, so that its permission for
 * a rebuild is fresh. While the server is only starting and no rebuild is due,
 * this function neither logs in to the server nor registers with the keeper.
 */
static bool
observe_for_repair(struct agent_observer *observer, bool must_register,
    struct agent_facts *facts)
{
	struct moment deadline = moment_in((int64_t)STEP_S * 1000);
	const struct agent_facts before = *facts;
	struct why leader;
	bool is_rebuild =
	    must_register || before.memory.repair >= REPAIR_WAITING;

	observe_process(observer, facts);
	if (facts->presence == PROCESS_RUNNING &&
	    !keeper_sees(observer, deadline, facts) && is_rebuild)
		observe_database(observer, deadline, facts);
	keep_costly_facts(&before, facts);
	examination_find_damage(observer, facts);
	if (is_rebuild || facts->origin.damage.text[0] != '\0') {
		keeper_register(observer, KEEPER_USUAL, deadline, facts);
		update_lone_run_note(observer, facts);
	}
	if (facts->around.builds_from_leader &&
	    keeper_region_source(observer, deadline, &leader))
		facts->leader_id =
		    fnv1a(leader.text) % SAVED_STATE_COUNT_MAX + 1;
	return store_repair(observer, NULL, facts);
}

/* Makes transitions until none is due. Returns false if the repairer must exit.
 */
static bool
repairer_advance(int fd, struct agent_observer *observer, bool must_register,
    struct agent_facts *facts)
{
	for (unsigned n = 0; n < TRANSITIONS_MAX; n++) {
		const struct repair_transition *row;

		(void)alarm(STEP_S + STEP_MARGIN_S);
		if (!observe_for_repair(observer, must_register, facts))
			return false;
		row = decide_repair(facts);
		if (row == NULL) {
			(void)alarm(0);
			repairer_file_unlock(fd, REPAIRER_ACTS);
			return true;
		}
		if (!repairer_file_lock(fd, REPAIRER_ACTS, moment_now()) ||
		    !make_transition(row, observer, facts))
			return false;
		must_register |= row->action != REPAIR_DO_NOTHING;
	}

	return false;
}

static int64_t
repairer_pause_ms(const struct agent_facts *facts)
{
	if (facts->memory.repair >= REPAIR_WAITING && !facts->is_registered)
		return NO_KEEPER_POLL_MS;
	return (facts->memory.repair == REPAIR_WAITING ||
		   facts->memory.start_deferred) &&
		       facts->now_s < facts->memory.repair_s + EAGER_S
		   ? EAGER_POLL_MS
		   : POLL_MS;
}

/*
 * Sleeps for up to ms. Returns true if the keeper has woken this process by
 * repairer_file_wake().
 */
static bool
repairer_sleep(int64_t ms)
{
	struct timespec timeout = { ms / 1000, ms % 1000 * 1000000 };
	sigset_t wake;

	sigemptyset(&wake);
	sigaddset(&wake, REPAIRER_WAKE);
	return sigtimedwait(&wake, NULL, &timeout) > 0;
}

static void
repairer_run(int fd, struct agent_observer *observer, struct agent_facts *facts)
{
	int64_t interval_s = keeper_monitor_interval_s();
	struct moment end =
	    moment_in(1000 * (interval_s > 0 ? interval_s + LATE_MONITOR_S
					     : FIRST_MONITOR_S));
	bool is_woken = false;

	/*
	 * If a step is due, take the lock REPAIRER_ACTS at once, which protects
	 * this process from being ended. Otherwise monitors in quick succession
	 * would end each repairer before its first step.
	 */
	if (!repairer_file_lock(fd, REPAIRER_LIVES, moment_in(POLL_MS)) ||
	    (facts->memory.repair != REPAIR_IDLE &&
		decide_repair(facts) != NULL &&
		!repairer_file_lock(fd, REPAIRER_ACTS, moment_now())))
		return;
	(void)flock(fd, LOCK_UN);
	while (!moment_has_passed(end)) {
		if ((is_woken || facts->memory.repair != REPAIR_IDLE) &&
		    !repairer_advance(fd, observer, is_woken, facts))
			return;
		if (facts->copy.is_own)
			gs_ctl_skip_silent_nodes(facts->copy.pid);
		is_woken = repairer_sleep(facts->memory.repair == REPAIR_IDLE
					      ? moment_until_ms(end)
					      : repairer_pause_ms(facts));
	}
}

void
repairer_leave(struct agent_observer *observer, struct agent_facts *facts)
{
	const char *program = log_name();
	sigset_t blocked;
	SCOPED_FD fd = -1;
	int result = -1;

	if (observer->params->release)
		return;
	/*
	 * Read the saved state again, because launch() may have changed the
	 * repair's step.
	 */
	observe_memory(observer, facts);
	if (facts->memory.repair == REPAIR_IDLE &&
	    facts->memory.last_role == ROLE_PRIMARY)
		return;
	/*
	 * Close the session and the log before the fork, because the child does
	 * not keep their descriptors.
	 */
	observe_close(observer);
	log_close();
	log_open_at_need(program);
	fd = run_file_lock(
	    observer->resource, RUN_SUFFIX_REPAIRER, moment_now());
	if (fd >= 0)
		result =
		    child_detach("gaussha-repair", (int *const[]){ &fd }, 1);
	if (result == 0) {
		sigemptyset(&blocked);
		sigaddset(&blocked, REPAIRER_WAKE);
		sigprocmask(SIG_SETMASK, &blocked, NULL);
		repairer_run(fd, observer, facts);
		_exit(0);
	}
	if (result < 0)
		log_warning(
		    "The process that repairs the standby cannot be started: %s",
		    strerror(errno));
}

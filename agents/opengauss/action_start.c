/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/actions.h"

#include "agents/opengauss/examination.h"
#include "agents/opengauss/halt.h"
#include "agents/opengauss/keeper.h"
#include "agents/opengauss/launch.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/rebuild.h"
#include "agents/opengauss/release.h"
#include "agents/opengauss/renew.h"
#include "agents/opengauss/saved_state.h"
#include "agents/opengauss/zones.h"
#include "fencing/fenced_marker.h"
#include "gauss/files/lone_run.h"
#include "gauss/files/restore_files.h"
#include "gauss/programs/gs_ctl.h"
#include "keeper/api/params.h"
#include "lib/log.h"

#define SAVED_STATE_MS 1000

static bool
is_up(const struct facts *facts, enum role wanted)
{
	if (facts->presence != PROCESS_RUNNING)
		return false;
	if (!facts->answers)
		return facts->failure == SESSION_STARTING;
	return facts->server.role == wanted;
}

static void
remember_rebuild(const struct observer *observer, bool rebuilding)
{
	struct saved_state_file file;

	(void)saved_state_open(observer->resource,
	    moment_after(moment_now(), SAVED_STATE_MS), &file);
	file.memory.rebuilding = rebuilding;
	if (!rebuilding)
		file.memory.builds = 0;
	saved_state_close(&file);
}

/*
 * Starts or continues a rebuild without waiting for it, because a build may
 * take hours. The monitor follows its progress, or waits for a primary to copy
 * from, so that the start of the other instances is not delayed.
 */
static enum ocf_status
start_half_built(struct observer *observer, struct facts *facts,
    struct moment deadline, struct why *why)
{
	enum rebuild verdict;
	struct why reason;

	keeper_register(observer, KEEPER_FORGOTTEN, deadline, facts);
	verdict = rebuild(observer, facts, deadline, why);
	decide_rebuild_why(facts, verdict, &reason);
	/* Data that cannot be kept is no failure: the node waits, or an
	 * administrator has given it up. */
	if (facts->is_immovable) {
		log_warning("%s", why->text);
		why_set(why, "%s", "");
	}
	if (why->text[0] != '\0')
		return OCF_ERR_GENERIC;
	if (verdict == REBUILD_FORBIDDEN || verdict == REBUILD_GIVEN_UP) {
		/* Allow builds again at the next start, because the cause may
		 * have been repaired by then. */
		remember_rebuild(observer, false);
		why_set(why, "a build was begun in %s and never finished; %s",
		    observer->instance.datadir, reason.text);
		return OCF_ERR_GENERIC;
	}
	remember_rebuild(observer, true);
	log_info("The data directory is %s: %s",
	    facts->superseded ? "from before the last restore" : "half built",
	    reason.text);
	return OCF_SUCCESS;
}

/* Without its mark, data may be from before the last restore. */
static bool
has_readable_mark(const struct observer *observer, struct why *why)
{
	static struct restore_mark mark;

	if (restore_mark_read(&observer->instance, &mark))
		return true;
	return why_fail(why,
	    "gaussha.restored in %.300s cannot be read, so the data may be from before the last restore: repair the file, or delete it to rebuild this node",
	    observer->instance.datadir);
}

/* launch() defers the start while a dead server remains; a rebuild cannot. */
static bool
is_deferrable(const struct facts *facts)
{
	return facts->presence == PROCESS_DYING && !facts->half_built &&
	       !facts->superseded;
}

static enum ocf_status
start_instance(struct observer *observer, struct moment deadline,
    struct facts *facts, struct why *why)
{
	enum role wanted = zones_start_role(observer, deadline);

	observe_database(observer, deadline, facts);
	if (is_up(facts, wanted))
		return OCF_SUCCESS;
	if (facts->presence == PROCESS_ABSENT &&
	    facts->build == BUILD_RUNNING) {
		remember_rebuild(observer, true);
		return OCF_SUCCESS;
	}
	/* Stop a server that hangs or has another role, leftover processes, and
	 * any other gs_ctl that is about to start the server. */
	if (facts->presence != PROCESS_ABSENT ||
	    gs_ctl_lock_starter(&observer->instance) != 0) {
		keeper_stand_down(observer, deadline);
		if (!halt(observer,
			is_deferrable(facts) ? HALT_SAVED : HALT_ENDED,
			deadline, why))
			return OCF_ERR_GENERIC;
	}
	if (facts->presence != PROCESS_ABSENT)
		observe_process(observer, facts);
	facts->presence = PROCESS_ABSENT;
	if (facts->half_built || facts->superseded)
		return start_half_built(observer, facts, deadline, why);
	if (observer->params->restored != 0 &&
	    !has_readable_mark(observer, why))
		return OCF_ERR_GENERIC;
	rebuild_finish(observer);
	if (!launch(observer,
		facts->memory.successor_waits ? LAUNCH_BEGUN : LAUNCH_UP,
		deadline, why))
		return OCF_ERR_GENERIC;
	facts->memory.last_role = wanted;
	facts->ran_alone = lone_run_is_noted(&observer->instance);
	return OCF_SUCCESS;
}

/* Reports to the keeper that the start failed, so that the other nodes do not
 * wait for this one. */
static void
report_start_failure(const struct observer *observer, struct moment deadline,
    struct facts *facts, const struct why *why)
{
	facts->is_sick = true;
	facts->ailment = *why;
	keeper_register(observer, KEEPER_USUAL, deadline, facts);
}

/* Pacemaker may promote the node before its first monitor has ended. */
static void
examine_node(struct observer *observer, struct moment deadline)
{
	struct facts facts;

	observe_process(observer, &facts);
	examination_run(observer, deadline, &facts);
}

static enum ocf_status
open_or_renew(struct observer *observer, const struct opengauss_params *params,
    const struct call *call, struct why *why)
{
	enum ocf_status status =
	    observe_open(observer, params, call->instance, why);

	if (status != OCF_SUCCESS)
		status = renew(observer, status, params, call->instance,
		    call->deadline, why);
	if (status == OCF_SUCCESS &&
	    rebuild_isolate_copies(&observer->instance))
		status = observe_open(observer, params, call->instance, why);
	return status;
}

static enum ocf_status
open_and_start(const void *params, const struct call *call, struct why *why)
{
	struct observer observer;
	struct facts facts;
	enum ocf_status status;

	/* OCF_ERR_ARGS affects only this node; OCF_ERR_CONFIGURED would also
	 * stop the instances on the other nodes. */
	if (!params_fit(params, why))
		return OCF_ERR_ARGS;
	if (fenced_marker_forbids(why))
		return OCF_ERR_GENERIC;
	launch_switch_programs(params, call->instance);
	release_store_param(params, call->instance);
	status = open_or_renew(&observer, params, call, why);
	if (status != OCF_SUCCESS)
		return status;
	observe_remember_user(&observer);
	/* Register the instance before the start, so that the keeper sets a
	 * score that prevents a premature promotion. */
	observe_process(&observer, &facts);
	/* A change of the parameter release alone may make Pacemaker restart
	 * the resource: leave the database running. */
	if (observer.params->release && facts.presence == PROCESS_RUNNING) {
		observe_close(&observer);
		return OCF_SUCCESS;
	}
	if (facts.presence == PROCESS_ABSENT || facts.presence == PROCESS_DYING)
		keeper_register(
		    &observer, KEEPER_FORGOTTEN, call->deadline, &facts);
	if (renew_keep_foreign_data(&observer, &facts, call->deadline))
		status = open_or_renew(&observer, params, call, why);
	if (status != OCF_SUCCESS)
		return status;
	status = start_instance(&observer, call->deadline, &facts, why);
	if (status != OCF_SUCCESS)
		report_start_failure(&observer, call->deadline, &facts, why);
	if (status == OCF_SUCCESS) {
		examine_node(&observer, call->deadline);
		keeper_register(
		    &observer, KEEPER_FORGOTTEN, call->deadline, &facts);
		if (facts.keeper_problem.text[0] != '\0')
			log_warning("It is started, but: %s",
			    facts.keeper_problem.text);
	}
	observe_close(&observer);
	return status;
}

enum ocf_status
action_start(const void *params, const struct call *call, struct why *why)
{
	enum ocf_status status;

	examination_note_failure(call->instance, "");
	status = open_and_start(params, call, why);
	if (status != OCF_SUCCESS)
		examination_note_failure(call->instance, why->text);
	return status;
}

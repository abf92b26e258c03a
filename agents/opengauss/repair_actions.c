/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/repair_actions.h"

#include <signal.h>
#include <stdint.h>
#include <string.h>
#include <time.h>

#include "agents/opengauss/copy_facts.h"
#include "agents/opengauss/examination.h"
#include "agents/opengauss/facts.h"
#include "agents/opengauss/faults.h"
#include "agents/opengauss/halt.h"
#include "agents/opengauss/keeper.h"
#include "agents/opengauss/launch.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/renew.h"
#include "agents/opengauss/repair_rules.h"
#include "agents/opengauss/saved_state.h"
#include "fencing/fenced_marker.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/no_data.h"
#include "gauss/files/outside_parts.h"
#include "gauss/markers/incarnation.h"
#include "gauss/markers/last_run.h"
#include "gauss/markers/lone_run.h"
#include "gauss/owner.h"
#include "gauss/programs/gs_ctl.h"
#include "gauss/programs/process.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/conf_included.h"
#include "lib/await.h"
#include "lib/file.h"
#include "lib/log.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "protocol/params.h"

/*
 * Sets the node attribute from which "gaussha restore" learns the new name of
 * the old data directory, or why it could not be renamed.
 */
static void
publish_kept_copy(const struct agent_observer *observer, const char *prefix,
    const char *path, struct moment deadline)
{
	const struct attribute attribute = { PATH_OF(KEPT_DIRECTORY_ATTRIBUTE,
						 observer->resource),
		PATH_OF("%s%s", prefix, path) };

	(void)pacemaker_set_attributes(&attribute, 1, deadline, NULL);
}

/* Returns true if the data directory can be renamed and a new one made. */
static bool
can_keep(const struct agent_observer *observer, const struct agent_facts *facts,
    struct last_run *ret_last, struct why *why)
{
	const struct copy_facts *copy = &facts->inspection.copy;

	if (!last_run_read(
		observer->resource, observer->params->datadir, ret_last))
		return why_fail(
		    why, "no copy of this node's settings is stored");
	if (!kept_directory_can_move(&observer->instance, why))
		return false;
	if (copy->has_short_disk)
		return why_fail(why, "one of its disks is too full");
	return decide_copy_fits_beside(copy) ||
	       why_fail(why, "%u MB are free, the primary has %u MB",
		   copy->free_mb, copy->needed_mb);
}

static void
isolate_copies(const struct instance *instance)
{
	struct why why;

	if (!kept_copy_isolate_all(instance, &why))
		log_warning("A kept copy is not isolated yet: %s", why.text);
}

/* Creates a new data directory after the old one was renamed to path. */
static bool
renew_directory(const struct agent_observer *observer, const char *path,
    struct last_run *last, struct moment deadline, struct why *why)
{
	log_warning("The data is kept in %s", path);
	isolate_copies(&observer->instance);
	publish_kept_copy(observer, "", path, deadline);
	why_set(why, "%s", "");
	if (!no_data_make_directory(observer->resource, last, why))
		return false;
	if (!kept_copy_return_keys(&observer->instance, path))
		log_warning("The files for TLS cannot be copied from %s", path);
	if (!conf_included_fetch(&observer->instance, path, why))
		log_warning("%s", why->text);
	return true;
}

/*
 * Sets aside data from before the last restore, on which no server may be
 * started: renames the data directory and creates a new one. Returns false and
 * sets *why if either is impossible.
 */
static bool
keep_superseded_data(const struct agent_observer *observer,
    const struct agent_facts *facts, struct moment deadline, struct why *why)
{
	static struct last_run last;
	const struct instance *instance = &observer->instance;
	char path[KEPT_DIRECTORY_MAX];

	kept_directory_name(
	    instance->datadir, observer->params->restored, path);
	if (owner_file_exists(instance, path)) {
		if (instance_is_half_built(instance))
			return true;
		/*
		 * The old data was already kept under that name, and an
		 * administrator has put other data into the data directory
		 * since. Choose another name.
		 */
		kept_directory_name(
		    instance->datadir, (unsigned)time(NULL), path);
	}
	if (can_keep(observer, facts, &last, why) &&
	    kept_directory_move(instance, path, why))
		return renew_directory(observer, path, &last, deadline, why);
	publish_kept_copy(observer, KEPT_DIRECTORY_NOT, path, deadline);
	return why_fail_in(why, "no copy can be kept");
}

/*
 * Stops the server, renames its data directory and creates a new one. For data
 * from before a restore, keep_superseded_data() is used instead.
 */
static bool
stop_and_keep_data(struct agent_observer *observer,
    const struct agent_facts *facts, struct moment deadline, struct why *why)
{
	static struct last_run last;
	const struct instance *instance = &observer->instance;
	char path[KEPT_DIRECTORY_MAX];

	if (!can_keep(observer, facts, &last, why)) {
		publish_kept_copy(
		    observer, KEPT_DIRECTORY_NOT, why->text, deadline);
		return why_fail_in(why, "no copy can be kept");
	}
	kept_directory_name(instance->datadir, (unsigned)time(NULL), path);
	keeper_stand_down(observer, deadline);
	if (!halt(observer, HALT_ENDED, deadline, why))
		return false;
	/*
	 * Save the node's settings again for the new directory, because they
	 * may have changed since the last monitor.
	 */
	renew_prepare(observer, facts);
	if (!kept_directory_move(instance, path, why))
		return false;
	if (facts->memory.is_damaged && !kept_copy_mark_damaged(instance, path))
		log_warning("%s cannot be marked as damaged", path);
	return renew_directory(observer, path, &last, deadline, why);
}

bool
repair_isolate_copies(const struct instance *instance)
{
	struct why why;

	isolate_copies(instance);
	if (!kept_copy_is_isolated(instance) || process_runs_server(instance))
		return false;
	if (!kept_copy_take_tablespaces(instance, &why) ||
	    !kept_copy_release(instance, &why)) {
		log_warning("%s", why.text);
		return false;
	}
	log_info("%s was a kept copy, and has its former settings again",
	    instance->datadir);
	return true;
}

/*
 * A node gets the pgxc_node_name of the server from which it is about to be
 * built.
 *
 * Two regions are installed separately, often with different names. A server
 * finds the copied tablespaces only under its source's name
 * (gauss/files/outside_parts.h).
 */

static bool
set_node_name(const struct instance *instance, const char *name,
    struct moment deadline, struct why *why)
{
	struct conf_setting own = { .name = TABLESPACE_NAME_SETTING };

	if (!conf_file_read(instance, "postgresql.conf", &own, 1, why))
		return false;
	if (strcmp(own.value, name) == 0)
		return true;
	if (!conf_change(instance, own.name, name, deadline, why))
		return false;
	log_info(
	    "%s becomes %s, as on the source of the rebuild", own.name, name);
	return true;
}

/*
 * Sets pgxc_node_name to that of the build's source. source is "remotehost=...
 * remoteport=...", or "" for the primary. If the old data is to be kept, that
 * must be done first, because it needs the old name.
 *
 * Returns false if the source's name is unknown and the build must wait. A
 * rebuild that an administrator has ordered does not wait, because the order
 * would be lost; gaussha check reports a wrong name.
 */
static bool
adopt_source_name(const struct agent_observer *observer,
    const struct agent_facts *facts, const char *source, struct moment deadline,
    bool *needs_full_build)
{
	const struct instance *instance = &observer->instance;
	int64_t left_ms = moment_until_ms(deadline);
	struct why why = { "that server does not answer" };
	char name[TABLESPACE_NAME_MAX];

	if (observer->params->regions[0] == '\0')
		return true;
	if (!copy_facts_query_name(
		instance, source, moment_after(deadline, -left_ms / 3), name) ||
	    !set_node_name(instance, name, deadline, &why)) {
		log_warning(
		    "The standby cannot take the pgxc_node_name of the source of its rebuild: %s",
		    why.text);
		return facts->around.task == REQUEST_TASK_REBUILD;
	}
	/* The existing tablespaces may be stored under another name. */
	*needs_full_build =
	    source[0] == '\0' &&
	    outside_parts_find_node_name(instance->datadir, name).other[0] !=
		'\0';
	return true;
}

/*
 * The timeout for examining this node before a rebuild, and for stopping its
 * server.
 */
#define BRIEF_MS     10000
#define EXIT_POLL_MS 10

/*
 * The build mode for a standby that cannot follow: gs_ctl does an incremental
 * build if possible, otherwise a full one.
 */
#define BUILD_NEEDED "auto"
/*
 * The modes of a full build, which is used on an administrator's request or if
 * the data is doubtful. BUILD_FROM_STANDBY copies from a standby, to reduce the
 * load on the primary.
 */
#define BUILD_FULL         "full"
#define BUILD_FROM_STANDBY "standby_full"

/* Logs which WAL the rebuild destroys, so that an administrator can search a
 * backup for it. */
static void
log_lost_wal(const struct agent_facts *facts)
{
	char from[LSN_TEXT_MAX], to[LSN_TEXT_MAX];

	switch (decide_origin_loss(facts)) {
	case REBUILD_LOSES_NOTHING:
		break;
	case REBUILD_LOSES_RANGE:
		log_warning(
		    "Its log from %s to %s is on no other node and is given "
		    "up: the primary went on without it, in term %llu",
		    lsn_text((struct lsn){ facts->around.fork_lsn }, from),
		    lsn_text(facts->server.lsn, to),
		    (unsigned long long)facts->around.primary_term);
		break;
	case REBUILD_LOSES_UNKNOWN:
		log_warning("The end of its log, at %s, may be on no other "
			    "node and is given up",
		    lsn_text(facts->server.lsn, to));
		break;
	}
}

/* Chooses the kind of build and its source. Returns false if an administrator
 * requested the rebuild and the keeper does not confirm it. */
static bool
choose_build_mode(const struct agent_observer *observer,
    const struct agent_facts *facts, struct moment deadline,
    const char **ret_mode, struct why *ret_source)
{
	*ret_mode = decide_repair_copies_all(facts) ? BUILD_FULL : BUILD_NEEDED;
	why_set(ret_source, "%s", "");
	if (facts->around.task == REQUEST_TASK_REBUILD) {
		if (!keeper_claim_task(observer, deadline, ret_source))
			return false;
		*ret_mode = ret_source->text[0] == '\0' ? BUILD_FULL
							: BUILD_FROM_STANDBY;
	}
	if (!facts->around.builds_from_leader || ret_source->text[0] != '\0')
		return true;
	*ret_mode = BUILD_FROM_STANDBY;
	return keeper_region_source(observer, deadline, ret_source);
}

static bool
begin_data_copy(struct agent_observer *observer,
    const struct agent_facts *facts, struct moment deadline, struct why *why)
{
	static struct last_run parts;
	unsigned tries = decide_repair_tries(facts);
	struct gs_ctl_child child;
	struct why source;
	bool needs_full_build = false;
	const char *mode, *kind;

	/*
	 * Rename this node's files at the locations of the source's
	 * tablespaces, because the build would delete them. Do so only before
	 * the first try: after a failed build, they contain only what that
	 * build has left.
	 */
	strcpy(parts.tablespaces, facts->inspection.tablespaces);
	if (facts->inspection.is_empty && tries == 0 &&
	    !no_data_keep_parts(
		observer->resource, &observer->instance, &parts, why))
		return false;
	if (!choose_build_mode(observer, facts, deadline, &mode, &source) ||
	    !adopt_source_name(
		observer, facts, source.text, deadline, &needs_full_build))
		return why_fail(
		    why, "its source is not known, or does not answer");
	if (!conf_included_park(&observer->instance, deadline, why) ||
	    !outside_links_park(&observer->instance, why))
		return false;
	log_lost_wal(facts);
	keeper_stand_down(observer, deadline);
	(void)lone_run_check(&observer->instance, observer->resource, NULL);
	if (!halt(observer, HALT_ENDED, moment_in(BRIEF_MS), why))
		return false;
	if (!outside_audit_park(&observer->instance, why))
		log_warning("%s", why->text);
	if (!gs_ctl_begin_build(&observer->instance,
		needs_full_build ? BUILD_FULL : mode, source.text, &child, why))
		return false;
	saved_state_keep_helper(observer->resource, child.pid, true);
	kind = source.text[0] == '\0' ? "the primary" : "the standby at ";
	if (tries < REBUILDS_MAX)
		log_info("The standby is rebuilt from %s%s, try %u of %u", kind,
		    source.text, tries + 1, REBUILDS_MAX);
	else
		log_info(
		    "The standby is rebuilt from %s%s again, after %u failed tries",
		    kind, source.text, tries);
	return true;
}

/*
 * Ends a "gs_ctl build" that has failed or stalled, and reports the reason. If
 * a server runs afterwards, it was started by hand, so it is left running, and
 * the need for a rebuild is decided again.
 */
static void
end_data_copy(struct agent_observer *observer, struct agent_facts *facts,
    struct moment deadline)
{
	struct why why, *error = &facts->inspection.error;

	gs_ctl_last_build_message(&observer->instance, &why);
	if (why.text[0] != '\0')
		log_warning("The last message of gs_ctl build: %s", why.text);
	if ((facts->copy.is_own || facts->presence != PROCESS_RUNNING) &&
	    !halt(observer, HALT_ENDED, deadline, &why))
		log_warning("%s", why.text);
	if (facts->build == BUILD_RUNNING) {
		why_set(
		    error, "it made no progress, or the primary has changed");
		return;
	}
	copy_facts_explain_failure(observer, error);
	why_set(&why, "the copy has failed: %s", error->text);
	log_warning("%s", why.text);
	keeper_report_rebuild_error(observer, &why, false);
}

void
repair_finish_directory(const struct agent_observer *observer)
{
	struct why why;

	if (!no_data_finish_directory(&observer->instance, observer->resource,
		observer->params->datadir, &why))
		log_warning("%s", why.text);
	if (!outside_links_return(&observer->instance, &why))
		log_warning("%s", why.text);
	if (!outside_audit_return(&observer->instance, &why))
		log_warning("%s", why.text);
	if (!conf_included_return(&observer->instance, &why))
		log_warning("%s", why.text);
}

/*
 * If a rebuild that an administrator has ordered is not permitted, sends the
 * reason to the keeper, for "gaussha rebuild" to print. The order is dropped if
 * an administrator must repair something first, because a rebuild after that
 * repair would come as a surprise.
 */
static void
answer_order(
    const struct agent_observer *observer, const struct agent_facts *facts)
{
	struct why why;

	if (decide_repair_copy(facts, &why)) {
		if (facts->awaits_check)
			keeper_report_rebuild_check(observer);
	} else if (decide_repair_is_ordered(facts) ||
		   facts->memory.is_ordered) {
		keeper_report_rebuild_error(
		    observer, &why, why_code(&why) != WHY_BUSY);
	}
}

static void
inspect_for_copy(struct agent_observer *observer, struct agent_facts *facts,
    struct moment step_deadline)
{
	struct moment deadline = moment_in(BRIEF_MS);
	struct repair_inspection *inspection = &facts->inspection;
	char node[NODE_NAME_MAX];

	faults_probe_disk(observer, deadline, &facts->disk);
	if (facts->start_defect.text[0] == '\0')
		examination_run(observer, deadline, facts);
	inspection->has_guest =
	    no_data_has_guest(&observer->instance) ||
	    (pacemaker_node_name(node, deadline, NULL) &&
		incarnation_has_returned(&observer->instance, node));
	inspection->is_empty = !owner_file_exists(&observer->instance, "base");
	copy_facts_observe(observer, step_deadline, facts);
	inspection->term = facts->around.primary_term;
	inspection->task = facts->around.task;
	inspection->is_done = true;
	answer_order(observer, facts);
}

/*
 * Starts the server after a repair. A failure is only logged; the next
 * observation finds the server down.
 */
static void
start_repaired_server(struct agent_observer *observer,
    const struct agent_facts *facts, struct moment deadline)
{
	struct why why;

	repair_finish_directory(observer);
	if (!fenced_marker_forbids(&why) &&
	    launch_restart(observer,
		facts->memory.start_deferred ? LAUNCH_HANDED : LAUNCH_UP,
		deadline, &why))
		return;
	log_warning("%s", why.text);
	SAVED_STATE_SET(observer->resource, start_deferred, false);
}

/*
 * Kills a dead server that is still writing its core dump, which halt() would
 * spare. This happens only when the rebuild has waited long enough for the
 * dump, or was ordered (OBSTACLE_DUMP). process_find_servers() also finds the
 * process that writes the dump.
 */
static void
give_up_dump(struct agent_observer *observer, struct moment deadline)
{
	pid_t pids[PROCESS_SERVERS_MAX];
	int npids = process_find_servers(&observer->instance, pids);

	log_warning(
	    "The rebuild does not wait for the dump of the dead server");
	for (int i = 0; i < npids; i++)
		(void)kill(pids[i], SIGKILL);
	deadline = moment_within(deadline, BRIEF_MS);
	while (!halt_await_exit(&observer->instance, deadline))
		if (!await_again(deadline, EXIT_POLL_MS))
			break;
}

bool
repair_act(enum repair_action action, struct agent_observer *observer,
    struct agent_facts *facts, struct moment deadline)
{
	struct repair_inspection *inspection = &facts->inspection;

	switch (action) {
	case REPAIR_DO_NOTHING:
		break;
	case REPAIR_DO_INSPECT:
		if (facts->presence == PROCESS_DYING)
			give_up_dump(observer, deadline);
		inspect_for_copy(observer, facts, deadline);
		inspection->has_failed =
		    fenced_marker_forbids(&inspection->error);
		break;
	case REPAIR_DO_KEEP:
		if (facts->memory.held == 0)
			log_warning("The data is not overwritten: it %s",
			    decide_overwrite_text(
				decide_origin_content(facts)));
		inspection->is_immovable =
		    facts->origin.superseded
			? !keep_superseded_data(
			      observer, facts, deadline, &inspection->error)
			: !stop_and_keep_data(
			      observer, facts, deadline, &inspection->error);
		return !inspection->is_immovable;
	case REPAIR_DO_COPY:
		inspection->has_failed = !begin_data_copy(
		    observer, facts, deadline, &inspection->error);
		return !inspection->has_failed;
	case REPAIR_DO_END_COPY:
		end_data_copy(observer, facts, deadline);
		break;
	case REPAIR_DO_START:
		start_repaired_server(observer, facts, deadline);
		break;
	}
	return true;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/rebuild.h"

#include <string.h>

#include "agents/opengauss/facts.h"
#include "agents/opengauss/keeper.h"
#include "agents/opengauss/launch.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/params.h"
#include "agents/opengauss/region_name.h"
#include "agents/opengauss/region_place.h"
#include "agents/opengauss/room.h"
#include "agents/opengauss/saved_state.h"
#include "agents/opengauss/superseded.h"
#include "gauss/files/incarnation.h"
#include "gauss/files/lone_run.h"
#include "gauss/files/new_directory.h"
#include "gauss/files/outer_links.h"
#include "gauss/programs/gs_ctl.h"
#include "lib/log.h"
#include "ocf/pacemaker.h"

#define SAVED_STATE_MS 1000

/* For a standby that cannot follow: gs_ctl does an incremental build if
 * possible, otherwise a full one. */
#define BUILD_NEEDED "auto"
/* For a rebuild that an administrator requested, because of doubtful data, or
 * from a standby to reduce the load on the primary. */
#define BUILD_FULL         "full"
#define BUILD_FROM_STANDBY "standby_full"

static void
remember(const struct observer *observer, const struct facts *facts,
    bool rebuilding, unsigned builds, const struct gs_ctl_child *child)
{
	struct saved_state_file file;

	(void)saved_state_open(observer->resource,
	    moment_after(moment_now(), SAVED_STATE_MS), &file);
	file.memory.rebuilding = rebuilding;
	file.memory.builds = builds;
	if (child == NULL)
		file.memory.built_data = observe_data_id(observer);
	file.memory.built_term = (unsigned)facts->around.primary_term;
	file.memory.built_s = (unsigned)(moment_now().ms / 1000);
	if (child != NULL)
		saved_state_keep_helper(&file, child->pid);
	saved_state_close(&file);
}

/* Logs which WAL the rebuild destroys, so that an administrator can search a
 * backup for it. */
static void
tell_loss(const struct facts *facts)
{
	char from[LSN_TEXT_MAX], to[LSN_TEXT_MAX];

	switch (decide_rebuild_loss(facts)) {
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
choose_mode(const struct observer *observer, const struct facts *facts,
    struct moment deadline, const char **ret_mode, struct why *ret_source)
{
	/* An incremental build needs existing data, and would keep its term. */
	*ret_mode = facts->around.is_foreign || facts->superseded ||
			    room_is_new(observer)
			? BUILD_FULL
			: BUILD_NEEDED;
	why_set(ret_source, "%s", "");
	if (facts->around.task == REQUEST_TASK_REBUILD) {
		if (!keeper_take_task(observer, deadline, ret_source))
			return false;
		*ret_mode = ret_source->text[0] == '\0' ? BUILD_FULL
							: BUILD_FROM_STANDBY;
	}
	if (!facts->around.builds_from_leader || ret_source->text[0] != '\0')
		return true;
	*ret_mode = BUILD_FROM_STANDBY;
	return region_place_source(observer, deadline, ret_source);
}

/* Returns false if the build must wait. An administrator's request would be
 * lost by waiting, and gaussha check reports a wrong name. */
static bool
take_name(const struct observer *observer, const struct facts *facts,
    const char *source, struct moment deadline, const char **mode)
{
	enum region_name name = region_name_take(observer, source, deadline);

	if (name == REGION_NAME_NEEDS_FULL_BUILD && source[0] == '\0')
		*mode = BUILD_FULL;
	return name != REGION_NAME_UNKNOWN ||
	       facts->around.task == REQUEST_TASK_REBUILD;
}

static void
begin(struct observer *observer, struct facts *facts, struct moment deadline,
    struct why *why)
{
	struct gs_ctl_child child;
	struct why source;
	const char *mode;

	if (!choose_mode(observer, facts, deadline, &mode, &source) ||
	    !take_name(observer, facts, source.text, deadline, &mode) ||
	    !outer_links_park(&observer->instance, why))
		return;
	tell_loss(facts);
	observe_close(observer);
	/* gs_ctl stops the server first. */
	keeper_stand_down(observer, deadline);
	remember(observer, facts, true, facts->memory.builds + 1, NULL);
	(void)lone_run_review(&observer->instance, observer->resource, NULL);
	if (!gs_ctl_begin_build(
		&observer->instance, mode, source.text, &child, why)) {
		remember(observer, facts, facts->presence == PROCESS_ABSENT,
		    facts->memory.builds + 1, NULL);
		return;
	}
	remember(observer, facts, true, facts->memory.builds + 1, &child);
	facts->build = BUILD_RUNNING;
	facts->memory.rebuilding = true;
	if (facts->memory.builds < REBUILDS_MAX)
		log_info("The standby is rebuilt from the primary, try %u of "
			 "%u",
		    facts->memory.builds + 1, REBUILDS_MAX);
	else
		log_info("The standby is rebuilt from the primary again, after "
			 "%u failed tries",
		    facts->memory.builds);
}

void
rebuild_finish(const struct observer *observer)
{
	struct why why;

	if (!new_directory_finish(&observer->instance, observer->resource,
		observer->params->datadir, &why))
		log_warning("%s", why.text);
	if (!outer_links_return(&observer->instance, &why))
		log_warning("%s", why.text);
}

static bool
is_in_service(const struct facts *facts)
{
	return decide_rebuild_follows(facts) ||
	       (facts->answers && facts->server.role == ROLE_PRIMARY);
}

/* Renames the data and creates a new directory, or sets is_immovable. */
static void
keep(struct observer *observer, struct facts *facts, struct moment deadline,
    struct why *why)
{
	enum content content = decide_rebuild_content(facts);

	if (facts->memory.held == 0)
		log_warning("The data is not overwritten: it %s",
		    decide_overwrite_text(content));
	facts->is_immovable =
	    !(facts->superseded
		    ? superseded_keep(observer, deadline, why)
		    : superseded_stop_and_keep(observer, deadline, why));
	if (facts->is_immovable)
		return;
	remember(observer, facts, true, decide_rebuild_tries(facts), NULL);
	facts->presence = PROCESS_ABSENT;
	facts->memory.rebuilding = facts->half_built = true;
	facts->answers = facts->around.is_foreign = facts->superseded = false;
	facts->has_guest = false;
}

/* Stores why the rebuild waits for an administrator, and has the keeper show
 * it. */
static void
hold(const struct observer *observer, struct facts *facts, enum rebuild verdict,
    struct moment deadline)
{
	enum content content = decide_rebuild_content(facts);
	struct saved_state_file file;

	if (verdict != REBUILD_KEPT && verdict != REBUILD_NO_COPY)
		content = CONTENT_UNSEEN;
	else if (decide_overwrite_is_proof(content))
		content = CONTENT_UNPROVEN;
	/* Another objection in between, or a lost connection, does not end the
	 * wait. */
	if (content == facts->memory.held ||
	    (content == CONTENT_UNSEEN && facts->build != BUILD_RUNNING &&
		!is_in_service(facts)))
		return;
	(void)saved_state_open(observer->resource,
	    moment_after(moment_now(), SAVED_STATE_MS), &file);
	file.memory.held = facts->memory.held = content;
	saved_state_close(&file);
	keeper_register(observer, KEEPER_USUAL, deadline, facts);
}

/* An administrator may also have started the server after a failed build. */
static void
review_note(const struct observer *observer, struct facts *facts)
{
	const struct instance *instance = &observer->instance;

	if (facts->presence == PROCESS_ABSENT && facts->memory.rebuilding &&
	    facts->build != BUILD_RUNNING && facts->build != BUILD_DONE)
		facts->ran_alone =
		    !lone_run_review(instance, observer->resource, NULL) ||
		    lone_run_is_noted(instance);
	if (!facts->ran_alone && facts->kept && facts->around.is_astray)
		(void)lone_run_write_note(instance, NULL);
	else if ((facts->ran_alone || facts->was_async) &&
		 decide_rebuild_is_replicated(facts))
		lone_run_forget(instance);
}

static bool
has_guest(const struct instance *instance, struct moment deadline)
{
	char node[NODE_NAME_MAX];

	return new_directory_has_guest(instance) ||
	       (pacemaker_node_name(node, deadline, NULL) &&
		   incarnation_has_returned(instance, node));
}

enum rebuild
rebuild(struct observer *observer, struct facts *facts, struct moment deadline,
    struct why *why)
{
	enum rebuild_policy policy = params_rebuild_policy(observer->params);
	enum rebuild verdict;

	review_note(observer, facts);
	verdict = decide_rebuild(facts, policy);
	if (verdict == REBUILD_BEGIN) {
		facts->has_guest = has_guest(&observer->instance, deadline);
		verdict = decide_rebuild(facts, policy);
	}
	if (verdict == REBUILD_KEEP_FIRST) {
		keep(observer, facts, deadline, why);
		verdict = decide_rebuild(facts, policy);
	}
	if (verdict == REBUILD_BEGIN && room_is_new(observer)) {
		room_look(observer, deadline, facts);
		verdict = decide_rebuild(facts, policy);
	}
	facts->memory.builds = decide_rebuild_tries(facts);
	/* After a failed build the tablespaces have only its remains. */
	if (verdict == REBUILD_BEGIN && room_is_mounted(observer, facts, why) &&
	    (!room_is_new(observer) || facts->memory.builds > 0 ||
		room_clear(observer, facts, why)))
		begin(observer, facts, deadline, why);
	if (verdict == REBUILD_DONE)
		rebuild_finish(observer);
	if (verdict == REBUILD_DONE &&
	    launch(observer, LAUNCH_UP, deadline, why)) {
		observe_database(observer, deadline, facts);
		keeper_register(observer, KEEPER_USUAL, deadline, facts);
	}
	hold(observer, facts, verdict, deadline);
	return verdict;
}

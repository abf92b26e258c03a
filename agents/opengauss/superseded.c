/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/superseded.h"

#include <stdio.h>
#include <time.h>

#include "agents/opengauss/decide_rebuild.h"
#include "agents/opengauss/halt.h"
#include "agents/opengauss/keeper.h"
#include "agents/opengauss/observe.h"
#include "agents/opengauss/params.h"
#include "agents/opengauss/room.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/kept_directory.h"
#include "gauss/files/last_run.h"
#include "gauss/files/new_directory.h"
#include "gauss/files/owner_file.h"
#include "gauss/programs/process.h"
#include "lib/log.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"

static bool
has_room(
    const struct observer *observer, struct moment deadline, struct why *why)
{
	struct facts facts = { 0 };

	room_look(observer, deadline, &facts);
	if (decide_rebuild_fits_beside(&facts))
		return true;
	why_set(why, "%u MB are free, the primary has %u MB",
	    facts.room.free_mb, facts.room.needed_mb);
	return false;
}

/* Sets the node attribute from which "gaussha restore" reports. */
static void
publish(const struct observer *observer, const char *prefix, const char *path,
    struct moment deadline)
{
	char name[ATTRIBUTE_MAX], value[KEPT_DIRECTORY_MAX + 8];
	const struct attribute attribute = { name, value };

	snprintf(
	    name, sizeof(name), KEPT_DIRECTORY_ATTRIBUTE, observer->resource);
	snprintf(value, sizeof(value), "%s%s", prefix, path);
	(void)pacemaker_set_attributes(&attribute, 1, deadline, NULL);
}

/* Returns true if the data directory can be renamed and a new one made. */
static bool
can_keep(const struct observer *observer, struct moment deadline,
    struct last_run *ret_last, struct why *why)
{
	why_set(why, "no copy of this node's settings is stored");
	return last_run_read(
		   observer->resource, observer->params->datadir, ret_last) &&
	       kept_directory_can_move(&observer->instance, why) &&
	       has_room(observer, deadline, why);
}

static void
isolate_copies(const struct instance *instance)
{
	struct why why;

	if (!kept_copy_isolate_all(instance, &why))
		log_warning("A kept copy is not isolated yet: %s", why.text);
}

/* Call this after the rename to path. */
static bool
renew_directory(const struct observer *observer, const char *path,
    struct last_run *last, struct moment deadline, struct why *why)
{
	log_warning("The data is kept in %s", path);
	isolate_copies(&observer->instance);
	publish(observer, "", path, deadline);
	why_set(why, "%s", "");
	if (!new_directory_make(observer->resource, last, why))
		return false;
	if (!kept_copy_return_keys(&observer->instance, path))
		log_warning("The files for TLS cannot be copied from %s", path);
	return true;
}

bool
superseded_keep(
    const struct observer *observer, struct moment deadline, struct why *why)
{
	static struct last_run last;
	const struct instance *instance = &observer->instance;
	char path[KEPT_DIRECTORY_MAX];

	kept_directory_name(
	    instance->datadir, observer->params->restored, path);
	if (owner_file_exists(instance, path)) {
		if (instance_is_half_built(instance))
			return true;
		/* An administrator has put other data here since. */
		kept_directory_name(
		    instance->datadir, (unsigned)time(NULL), path);
	}
	if (can_keep(observer, deadline, &last, why) &&
	    kept_directory_move(instance, path, why))
		return renew_directory(observer, path, &last, deadline, why);
	publish(observer, KEPT_DIRECTORY_NOT, path, deadline);
	why_prefix(why, "no copy can be kept");
	return false;
}

bool
superseded_stop_and_keep(
    struct observer *observer, struct moment deadline, struct why *why)
{
	static struct last_run last;
	const struct instance *instance = &observer->instance;
	char path[KEPT_DIRECTORY_MAX];

	if (!can_keep(observer, deadline, &last, why)) {
		publish(observer, KEPT_DIRECTORY_NOT, why->text, deadline);
		why_prefix(why, "no copy can be kept");
		return false;
	}
	kept_directory_name(instance->datadir, (unsigned)time(NULL), path);
	keeper_stand_down(observer, deadline);
	return halt(observer, HALT_ENDED, deadline, why) &&
	       kept_directory_move(instance, path, why) &&
	       renew_directory(observer, path, &last, deadline, why);
}

bool
superseded_review_copies(const struct instance *instance)
{
	struct why why;

	isolate_copies(instance);
	if (!kept_copy_is_isolated(instance) || process_runs_server(instance))
		return false;
	if (!kept_copy_release(instance, &why)) {
		log_warning("%s", why.text);
		return false;
	}
	log_info("%s was a kept copy, and has its former settings again",
	    instance->datadir);
	return true;
}

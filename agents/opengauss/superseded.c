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
#include "gauss/files/kept_directory.h"
#include "gauss/files/last_run.h"
#include "gauss/files/new_directory.h"
#include "gauss/files/owner_file.h"
#include "ocf/log.h"
#include "ocf/pacemaker.h"
#include "ocf/why.h"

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

bool
superseded_keep(
    const struct observer *observer, struct moment deadline, struct why *why)
{
	static struct last_run last;
	const struct instance *instance = &observer->instance;
	struct why obstacle;
	char path[KEPT_DIRECTORY_MAX];

	kept_directory_name(
	    instance->datadir, observer->params->restored, path);
	if (owner_file_exists(instance, path))
		return true;
	if (!can_keep(observer, deadline, &last, &obstacle) ||
	    !kept_directory_move(instance, path, &obstacle)) {
		log_warning("The data from before the restore is not kept: %s",
		    obstacle.text);
		publish(observer, KEPT_DIRECTORY_NOT, path, deadline);
		return true;
	}
	log_warning("The data from before the restore is kept in %s", path);
	publish(observer, "", path, deadline);
	return new_directory_make(observer->resource, &last, why);
}

bool
superseded_keep_for_region(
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
	if (!halt(observer, HALT_ENDED, deadline, why) ||
	    !kept_directory_move(instance, path, why))
		return false;
	log_warning(
	    "The data may have rows that the other region lacks, and is kept in %s",
	    path);
	publish(observer, "", path, deadline);
	why_set(why, "%s", "");
	return new_directory_make(observer->resource, &last, why);
}

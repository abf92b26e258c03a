/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_rebuild.h - decides whether a standby must be rebuilt, and whether the
 * build may begin.
 */
#ifndef OPENGAUSS_DECIDE_REBUILD_H
#define OPENGAUSS_DECIDE_REBUILD_H

#include <stdbool.h>

#include "gauss/decide_overwrite.h"

struct facts;
struct opengauss_params;
struct why;

/*
 * After this many builds without streaming in between, the agent reports that
 * an administrator must help. It retries after a pause, which doubles each
 * time, because the cause may have been a network problem.
 */
#define REBUILDS_MAX    3
#define REBUILD_REST_S  60
#define REBUILD_DOUBLES 6

enum rebuild {
	REBUILD_NOT_NEEDED,
	REBUILD_UNDER_WAY,
	REBUILD_DONE,      /* the build has finished: start the standby */
	REBUILD_FORBIDDEN, /* rebuild=never */
	REBUILD_GIVEN_UP,  /* REBUILDS_MAX builds have failed; retry later */
	REBUILD_NO_DISK,   /* the disk cannot be written */
	REBUILD_NO_KEEPER, /* without a keeper the primary is unknown */
	/* no primary reports, or only one with an older term */
	REBUILD_NO_PRIMARY,
	REBUILD_TWO_PRIMARIES,
	/* acknowledged commits may depend on the data that it would destroy */
	REBUILD_COUNTED_ON,
	REBUILD_NO_SPACE,   /* the disk is too small for the primary's data */
	REBUILD_UNEXAMINED, /* the keeper has not judged its data yet */
	REBUILD_KEPT,    /* its data may exist on no other node: rebuild=keep */
	REBUILD_NO_COPY, /* the same, and it cannot be renamed */
	REBUILD_KEEP_FIRST, /* rename the data, and decide again */
	REBUILD_BEGIN,
};

enum rebuild_policy {
	REBUILD_ALWAYS,      /* rebuild=auto */
	REBUILD_UNLESS_LOST, /* rebuild=keep: not if data may be lost */
	REBUILD_NEVER,
};

enum rebuild decide_rebuild(
    const struct facts *facts, enum rebuild_policy policy);

/*
 * Returns true if the standby must be rebuilt and nothing on this node prevents
 * it. The keepers can then change their record, so that no acknowledged commit
 * depends on the data of this standby. Always false with rebuild=keep.
 */
bool decide_rebuild_is_wanted(
    const struct facts *facts, enum rebuild_policy policy);

/* Returns true if stopped data may be renamed, and a new copy built now. */
bool decide_rebuild_may_precede_start(
    const struct facts *facts, enum rebuild_policy policy);

/* Returns what a rebuild would destroy, from the keeper's verdict and from what
 * only the agent knows. */
enum content decide_rebuild_content(const struct facts *facts);

/* Returns true if the server streams from its upstream, which proves that its
 * WAL is a beginning of the upstream's. */
bool decide_rebuild_follows(const struct facts *facts);

/* Returns true if another node has all that this data had when its server was
 * started or promoted. */
bool decide_rebuild_is_replicated(const struct facts *facts);

/* Returns true if a new copy fits on the disk beside the present data, with a
 * margin. If the primary's size is unknown, only the margin must fit. */
bool decide_rebuild_fits_beside(const struct facts *facts);

/* The WAL that a rebuild destroys although no other node may have it. */
enum rebuild_loss {
	REBUILD_LOSES_NOTHING,
	/* from where the next primary took over to the end of its WAL */
	REBUILD_LOSES_RANGE,
	REBUILD_LOSES_UNKNOWN,
};

enum rebuild_loss decide_rebuild_loss(const struct facts *facts);

/* Describes the verdict; "" for REBUILD_NOT_NEEDED. */
void decide_rebuild_why(
    const struct facts *facts, enum rebuild rebuild, struct why *ret_why);

/* Returns the number of builds that have failed. Those from an earlier primary
 * do not count: its loss may have been the cause. */
unsigned decide_rebuild_tries(const struct facts *facts);

/* Returns the policy of the parameter rebuild; REBUILD_NEVER with mode=lite. */
enum rebuild_policy decide_rebuild_policy(
    const struct opengauss_params *params);

#endif

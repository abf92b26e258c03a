/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * repair_rules.h - the conditions of the events in repair_table.h, and their
 * deadlines. All of it is pure.
 */
#ifndef AGENTS_OPENGAUSS_REPAIR_RULES_H
#define AGENTS_OPENGAUSS_REPAIR_RULES_H

#include <stdbool.h>

#include "agents/opengauss/decide_copy.h"
#include "agents/opengauss/repair_table.h"

struct agent_facts;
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
/* The pause after the first failure; it doubles until REBUILDS_MAX. */
#define REBUILD_RETRY_S 2
/*
 * How long a copy may make no progress. This doubles with each try, because the
 * source first runs a checkpoint, which may take minutes.
 */
#define REBUILD_STALL_S 7
/*
 * Replaces REBUILD_STALL_S from try number REBUILDS_MAX on. gs_ctl itself waits
 * 120 s for a node that hangs.
 */
#define REBUILD_LONG_STALL_S 150
/* The duration of REPAIR_REFUSED. */
#define REBUILD_RECHECK_S 4
/* Without a primary, data that no copy has changed is started after this time,
 * because a promotion may need it. */
#define REBUILD_NO_SOURCE_S 3
/* The longest wait for the core dump of a dead server. */
#define REBUILD_DUMP_S 600

enum rebuild_policy {
	REBUILD_ALWAYS,      /* rebuild=auto */
	REBUILD_UNLESS_LOST, /* rebuild=keep: not if data may be lost */
	REBUILD_NEVER,
};

/* Why a rebuild does not begin; decide_repair_why() describes each. */
enum repair_obstacle {
	OBSTACLE_NONE,
	OBSTACLE_FORBIDDEN,
	OBSTACLE_DISK,
	OBSTACLE_PAUSE,
	OBSTACLE_START_DEFECT,
	OBSTACLE_NO_KEEPER,
	OBSTACLE_NO_PRIMARY, /* or only one with an older term */
	OBSTACLE_TWO_PRIMARIES,
	OBSTACLE_COUNTED_ON, /* the keeper's decide_build() forbids it */
	OBSTACLE_UNEXAMINED,
	OBSTACLE_DUMP,
	OBSTACLE_COPY, /* decide_copy() does not permit it */
	/* Only gaussha rebuild removes these two. */
	OBSTACLE_POLICY_KEEPS,
	OBSTACLE_NEEDS_ORDER,
};

/* Returns true if the event has occurred. */
bool decide_repair_event(
    enum repair_event event, const struct agent_facts *facts);

enum repair_obstacle decide_repair_obstacle(const struct agent_facts *facts);

/* Describes why the rebuild waits; "" if that is not worth a report. */
void decide_repair_why(const struct agent_facts *facts, struct why *ret_why);

/*
 * Returns true if an administrator has ordered a rebuild of this standby with
 * gaussha rebuild: see standby_task_fill_answer().
 */
bool decide_repair_is_ordered(const struct agent_facts *facts);

/*
 * Returns true if the standby must be rebuilt and nothing on this node prevents
 * it. The keepers can then change their record, so that no acknowledged commit
 * depends on the data of this standby. False with rebuild=keep.
 */
bool decide_repair_is_wanted(const struct agent_facts *facts);

/*
 * Returns true if the data of a stopped server may be renamed, and a new copy
 * built now.
 */
bool decide_repair_may_precede_start(const struct agent_facts *facts);

/* Returns true if an incremental build would not repair the data. */
bool decide_repair_copies_all(const struct agent_facts *facts);

/* Returns the verdict of decide_copy() on facts->inspection. */
enum copy_verdict decide_repair_copy(const struct agent_facts *facts);

/* Returns the number of builds that have failed. Those from an earlier source
 * do not count: its loss may have been the cause. */
unsigned decide_repair_tries(const struct agent_facts *facts);

/* Returns the policy of the parameter rebuild; REBUILD_NEVER with mode=lite. */
enum rebuild_policy decide_repair_policy(const struct opengauss_params *params);

#endif

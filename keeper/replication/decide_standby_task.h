/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_standby_task.h - may an administrator restart or rebuild this standby?
 *
 * Requests that would fail or stop writes are refused with the reason.
 */
#ifndef KEEPER_REPLICATION_DECIDE_STANDBY_TASK_H
#define KEEPER_REPLICATION_DECIDE_STANDBY_TASK_H

#include <stdbool.h>

#include "gauss/decide_defect.h"
#include "keeper/api/request_kind.h"

struct why;

/* Source of the rebuild, if the administrator has chosen one. */
struct task_source {
	bool is_named, is_known;
	bool is_itself;
	bool follows; /* a streaming standby with a known address */
};

struct standby_task_facts {
	enum request_task task;
	const char *node;   /* its name */
	const char *source; /* "" for the primary */
	bool is_known;      /* the node is known */
	bool has_database;  /* running or stopped */
	bool is_heard;
	bool understands; /* its keeper's release is new enough */
	bool is_primary;
	bool is_busy; /* being rebuilt or promoted, or has another task */
	struct defect defect; /* of a server that runs */
	bool has_primary;
	struct task_source from;
	/* Number of further standbys that must stream before commits can do
	 * without this one. */
	unsigned nmissing;
};

bool decide_standby_task(
    const struct standby_task_facts *facts, struct why *ret_why);

#endif

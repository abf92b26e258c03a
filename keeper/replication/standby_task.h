/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * standby_task.h - an administrator's request to restart or rebuild this node's
 * standby.
 *
 * All keepers know the request, and it expires by itself. The node's agent
 * carries it out at its next monitor, because only the agent starts a server.
 */
#ifndef KEEPER_REPLICATION_STANDBY_TASK_H
#define KEEPER_REPLICATION_STANDBY_TASK_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/api/request_kind.h"
#include "lib/moment.h"

struct answer_surroundings;
struct database;
struct request;
struct task_message;
struct why;

struct standby_task {
	enum request_task kind;
	uint32_t source; /* source of a rebuild; 0: the primary */
	struct moment until;
};

/* Uses request->node, action and address. Returns false with the reason if the
 * request is refused. */
bool standby_task_request(struct database *database,
    const struct request *request, struct moment now, struct why *why);

void standby_task_on_message(struct database *database,
    const struct task_message *message, struct moment now);

/* The keeper's own request for a restart. An administrator's task comes first.
 */
void standby_task_restart(struct database *database, struct moment now);

/* Adds the task, and whether it may start, to the answer for the agent. */
void standby_task_tell(
    const struct database *database, struct answer_surroundings *around);

/* The agent starts the task, so the request is removed. ret_source is the
 * source of a rebuild as an option for gs_ctl, or "" for the primary. */
void standby_task_take(struct database *database, struct why *ret_source);

/* Drops an expired request. */
void standby_task_review(struct database *database, struct moment now);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * probe_record.h - removes the entry of the CIB that would make Pacemaker
 * restart this node's running database when a parameter changes.
 */
#ifndef KEEPER_PACEMAKER_PROBE_RECORD_H
#define KEEPER_PACEMAKER_PROBE_RECORD_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/background_task.h"
#include "lib/moment.h"
#include "ocf/pacemaker.h"

struct database;

/*
 * Which entry of the CIB would make Pacemaker restart a running resource when a
 * parameter changes, and when is it searched for?
 *
 * A probe that finds a running database or address returns "running" where
 * Pacemaker expected "not running". Pacemaker (2.1.5) stores this result twice:
 * as the resource's last operation, and as its last failure. It compares the
 * parameters of both with the configuration. Only the first entry says which
 * parameters the agent can reload, so because of the second one every change
 * restarts the resource.
 */

#define PROBE_RECORD_PATH_MAX (NODE_NAME_MAX + 512)

/* Writes the XPath expression that finds the second entry of every resource of
 * GaussHA on this node, if the first one exists. Real failures do not match. */
void decide_probe_record_path(
    const char *node, char ret_path[PROBE_RECORD_PATH_MAX]);

/*
 * Is it time to search? action_ms is the time since an agent's last action that
 * was not a recurring monitor, and may have been a probe; searched_ms the time
 * since the last search. The search never ends, because a controller writes the
 * entry again when there is a new DC.
 */
bool decide_probe_record_search(int64_t action_ms, int64_t searched_ms);

struct probe_record {
	struct moment acted_at; /* an action other than a recurring monitor */
	struct moment searched_at;
	struct background_task task;
};

/* An action that is not a recurring monitor has registered the database. */
void probe_record_on_action(struct database *database, struct moment now);

/* Must be called often. */
void probe_record_tick(struct database *database, struct moment now);

#endif

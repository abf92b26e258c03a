/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * probe_record.h - removes the entry of the CIB that would make Pacemaker
 * restart this node's running database when a parameter changes
 * (decide_probe_record.h).
 */
#ifndef KEEPER_PACEMAKER_PROBE_RECORD_H
#define KEEPER_PACEMAKER_PROBE_RECORD_H

#include "lib/background_task.h"
#include "lib/moment.h"

struct database;

struct probe_record {
	struct moment acted_at; /* an action other than a recurring monitor */
	struct moment looked_at;
	struct background_task task;
};

/* An action that is not a recurring monitor has registered the database. */
void probe_record_on_action(struct database *database, struct moment now);

/* Must be called often. */
void probe_record_review(struct database *database, struct moment now);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * diagnosis.h - makes the keeper's list of findings about a database.
 */
#ifndef KEEPER_FEATURES_STATUS_DIAGNOSIS_H
#define KEEPER_FEATURES_STATUS_DIAGNOSIS_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;
struct findings;
struct forecast_facts;
struct why;

/* Collects all findings about the database. It changes no state, and is called
 * only when a client requests the status. */
void diagnosis_make(const struct database *database, struct moment now,
    struct findings *ret_findings);

/* Returns true if a node would take over without a loss if the primary's node
 * failed now.  ret_why says which node, or why none. */
bool diagnosis_forecast(const struct database *database,
    const struct forecast_facts *facts, struct moment now, struct why *ret_why);

/* Sets ret_why to a warning if this node's disk is almost full, otherwise to
 * "". */
void diagnosis_of_disk(const struct database *database, struct why *ret_why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * loss_status.h - max_lag_bytes in the status and the history: that it is set,
 * what a takeover would lose, and what one has lost.
 *
 * Prints nothing unless the parameter is set or the history has such a
 * takeover.
 */
#ifndef KEEPER_FEATURES_STATUS_LOSS_STATUS_H
#define KEEPER_FEATURES_STATUS_LOSS_STATUS_H

#include "lib/moment.h"

struct database;
struct findings;
struct json;
struct forecast_facts;
struct promotion_entry;
struct why;

/* Adds the members "loss_limit" and "last_loss" to a database's JSON object.
 * facts are those of the ordinary forecast, which allows no loss. */
void loss_status_print(struct json *json, const struct database *database,
    const struct forecast_facts *facts, struct moment now);

/* Replaces the forecast's sentence if only max_lag_bytes can allow a
 * takeover. */
void loss_status_forecast(const struct database *database,
    const struct forecast_facts *facts, struct moment now, struct why *why);

void loss_status_add_findings(const struct database *database,
    struct moment now, struct findings *findings);

/* Adds the JSON member "loss" to a promotion of the history. */
void loss_status_print_entry(
    struct json *json, const struct promotion_entry *entry);

#endif

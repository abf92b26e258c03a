/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_json.h - the two regions in the keeper's status.
 */
#ifndef KEEPER_FEATURES_STATUS_REGION_JSON_H
#define KEEPER_FEATURES_STATUS_REGION_JSON_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;
struct findings;
struct json;
struct why;

/*
 * Adds the state of the two regions, or nothing if the resource parameter
 * "regions" is not set.
 */
void region_json_print(struct json *json, const struct database *database,
    const struct findings *findings, struct moment now);

/* In a region that does not lead, or whose lead is contested, replaces the
 * sentence of the failover forecast in *why. */
void region_json_forecast(
    const struct database *database, struct moment now, struct why *why);

#endif

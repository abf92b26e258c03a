/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_text.h - describes the two regions of the keeper's status. Pure.
 */
#ifndef CLI_STATUS_REGION_TEXT_H
#define CLI_STATUS_REGION_TEXT_H

#include <stdbool.h>
#include <time.h>

#include "lib/why.h"

struct json_value;

/* Returns true if the database has two regions and this one does not lead. */
bool region_text_follows(const struct json_value *database);

/* One line for this region, and one for the other. The following region's line
 * has the lag. region: the JSON object "region" of a database's status. */
void region_text_lines(
    const struct json_value *region, struct why ret_lines[2]);

/* Says which commits a takeover keeps, and which it may lose. */
void region_text_loss(
    const struct json_value *region, time_t now, struct why *ret_text);

#endif

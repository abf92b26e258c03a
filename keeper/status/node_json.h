/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * node_json.h - the JSON object of one node in `gaussha status`: the last
 * report of its keeper, and the reason why it could not be promoted.
 */
#ifndef KEEPER_STATUS_NODE_JSON_H
#define KEEPER_STATUS_NODE_JSON_H

#include "lib/moment.h"

struct database;
struct json;
struct outlook_facts;
struct peer;

void node_json_print(struct json *json, const struct database *database,
    const struct outlook_facts *forecast, const struct peer *peer,
    struct moment now);

#endif

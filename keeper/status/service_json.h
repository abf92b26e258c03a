/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * service_json.h - the part of the status about waiting writes, and about ports
 * that other nodes cannot reach. Pure.
 */
#ifndef KEEPER_STATUS_SERVICE_JSON_H
#define KEEPER_STATUS_SERVICE_JSON_H

#include "lib/moment.h"

struct json;
struct peers;

/* Adds the member "service" to a database. */
void service_json_print(
    struct json *json, const struct peers *peers, struct moment now);

/* Adds its warnings about ports to an open array. */
void service_json_print_remarks(
    struct json *json, const struct peers *peers, struct moment now);

#endif

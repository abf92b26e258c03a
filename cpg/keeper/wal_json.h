/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wal_json.h - the part of the status about kept WAL and logical slots. */
#ifndef KEEPER_WAL_JSON_H
#define KEEPER_WAL_JSON_H

#include "ocf/moment.h"

struct database;
struct json;

/* Adds the member "wal" to a database. */
void wal_json_print(
    struct json *json, const struct database *database, struct moment now);

/* Adds its warnings to an open array. */
void wal_json_print_remarks(
    struct json *json, const struct database *database, struct moment now);

#endif

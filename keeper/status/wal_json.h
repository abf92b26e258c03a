/* SPDX-License-Identifier: GPL-2.0-or-later */
/* wal_json.h - the part of the status about kept WAL and logical slots. */
#ifndef KEEPER_STATUS_WAL_JSON_H
#define KEEPER_STATUS_WAL_JSON_H

#include "keeper/replication/wal_forecast.h"
#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct json;

struct wal_warnings {
	struct wal_forecast forecast;
	struct why loss, loss_remedy; /* of logical slots */
};

void wal_json_find_warnings(const struct database *database, struct moment now,
    struct wal_warnings *ret_found);

/* Adds the member "wal" to a database. */
void wal_json_print(struct json *json, const struct wal_warnings *found);

/* Adds its warnings to an open array. */
void wal_json_print_remarks(
    struct json *json, const struct wal_warnings *found);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * warnings.h - the warnings in a database's status, with their remedies.
 */
#ifndef KEEPER_STATUS_WARNINGS_H
#define KEEPER_STATUS_WARNINGS_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/replication/wal_limit.h"
#include "lib/moment.h"
#include "lib/why.h"

struct database;
struct json;
struct keeper;
struct peers;
struct report;

/*
 * Warnings about content say which nodes have commits that the primary lacks,
 * and which wait for an administrator before their rebuild.
 */

/* Adds the member "content", with warnings and their remedies. */
void warnings_print_content(
    struct json *json, const struct peers *peers, struct moment now);

/*
 * A defect says why a node could not serve.
 */

/* Adds "could_serve" to a node's object, and "defect" if it has one. */
void warnings_print_defect(struct json *json, const struct report *report);

/*
 * Warnings about the service concern waiting writes, ports that other nodes
 * cannot reach, and settings with which a server did not start.
 */

/* Adds the member "service" to a database. */
void warnings_print_service(struct json *json, const struct keeper *keeper,
    const struct peers *peers, struct moment now);

/*
 * Warnings about WAL concern retained WAL and logical slots.
 */

struct wal_warnings {
	struct wal_forecast forecast;
	struct why loss, loss_remedy; /* of logical slots */
};

void warnings_find_wal(const struct database *database, struct moment now,
    struct wal_warnings *ret_found);

/* Adds the member "wal" to a database. */
void warnings_print_wal(struct json *json, const struct wal_warnings *found);

/*
 * Remarks are warnings about a database that works, one sentence each.
 * Examples: the disk is almost full, a setting needs a restart, the next
 * primary has other settings than the present one.
 */

/* Adds them as a JSON list with this name. next: the node that would take over;
 * 0: none. */
void warnings_print_remarks(struct json *json, const char *name,
    const struct database *database, const struct wal_warnings *wal,
    uint32_t next, struct moment now);

/* Sets ret_why to a warning if this node's disk is almost full, otherwise to
 * "". */
void warnings_of_disk(const struct database *database, struct why *ret_why);

#endif

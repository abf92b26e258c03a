/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * access_filter.h - keeps the rules of access_rules.h in this node's packet
 * filter, for each database of the cluster that needs them.
 *
 * A database that does not run here has rules too, because it may run on other
 * nodes. The facts behind them are stored, so that the rules are there again
 * after a boot. They are removed when an agent requests that, or when
 * Pacemaker's configuration does not need them.
 */
#ifndef KEEPER_FIREWALL_ACCESS_FILTER_H
#define KEEPER_FIREWALL_ACCESS_FILTER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/moment.h"

struct request_registration;

/* Identifies the results of writes of the file. Above the tags of all
 * databases. */
#define ACCESS_FILTER_TAG 1001

/* Starts to write a file. The result arrives at access_filter_on_written(). */
typedef bool access_filter_write(
    uint32_t tag, const char *file, const void *bytes, size_t nbytes);

/* Reads the file in directory, and begins to set the rules. */
void access_filter_start(
    const char *directory, access_filter_write *write, struct moment now);

/*
 * Must be called often; does not block. Writes the rules again at least once a
 * minute, in case an address has changed, and as soon as another program
 * removes them, a node is added or the database has another port. Sets each
 * database's access to what is in force.
 */
void access_filter_tick(struct moment now);

/* Returns true if local_access or replication_access needs rules. */
bool access_filter_is_wanted(const struct request_registration *registration);

/* An agent has stopped the database, which needs no rules any more. */
void access_filter_remove(const char *database);

void access_filter_on_written(bool ok);

#endif

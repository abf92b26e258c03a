/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * remarks.h - warnings about a database that works, one sentence each.
 * Examples: the disk is almost full, a setting needs a restart, the next
 * primary has other settings than the present one.
 */
#ifndef KEEPER_STATUS_REMARKS_H
#define KEEPER_STATUS_REMARKS_H

#include <stdint.h>

#include "lib/moment.h"

struct database;
struct json;
struct wal_warnings;
struct why;

/* Adds them as a JSON list with this name. next: the node that would take over;
 * 0: none. */
void remarks_print(struct json *json, const char *name,
    const struct database *database, const struct wal_warnings *wal,
    uint32_t next, struct moment now);

/* Sets ret_why to a warning if this node's disk is almost full, otherwise to
 * "". */
void remarks_of_disk(const struct database *database, struct why *ret_why);

#endif

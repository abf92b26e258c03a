/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * event_row.h - writes an event as a row of the metadatabase, with SQL that
 * PostgreSQL and openGauss both accept. doc/metadatabase.md describes the
 * tables.
 */
#ifndef KEEPER_HISTORY_EVENT_ROW_H
#define KEEPER_HISTORY_EVENT_ROW_H

#include <stdbool.h>

#include "lib/moment.h"

struct export_request;
struct fencing;
struct promotion_entry;
struct session;
struct why;

/* Checks that the tables exist and can be read. */
bool event_row_look(
    struct session *session, struct moment deadline, struct why *why);

/* Inserts the row unless another node has: term and time identify an event, and
 * are the same on every node. */
bool event_row_make(struct session *session,
    const struct export_request *request, const struct promotion_entry *entry,
    struct moment deadline, struct why *why);

/* As event_row_make(), for a fencing, which belongs to a node and not to a
 * database. */
bool event_row_make_fencing(struct session *session,
    const struct export_request *request, const struct fencing *entry,
    struct moment deadline, struct why *why);

#endif

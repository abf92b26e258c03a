/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * await_database.h - waits for a state of the database, and prints what is
 * still missing whenever that changes.
 */
#ifndef CLI_SETUP_AWAIT_DATABASE_H
#define CLI_SETUP_AWAIT_DATABASE_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/setup/import_plan.h"

struct awaited_state;
struct json_value;
struct why;

/* Returns false and sets *why after a timeout. */
bool await_database(const char *name, enum import_await what, struct why *why);

/* Like awaited_state_read(), for the caller's own condition. */
typedef void await_reader(const void *context,
    const struct json_value *database, struct awaited_state *ret_state);

/* The timeout starts again whenever a copy makes progress. */
bool await_database_until(const char *name, await_reader *reader,
    const void *context, int64_t ms, struct why *why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * await_database.h - waits for a state of the database, and prints what is
 * still missing whenever that changes.
 */
#ifndef CLI_PLAN_AWAIT_DATABASE_H
#define CLI_PLAN_AWAIT_DATABASE_H

#include <stdbool.h>

#include "cli/plan/import_plan.h"

struct why;

/* Returns false and sets *why after a timeout. */
bool await_database(const char *name, enum import_await what, struct why *why);

#endif

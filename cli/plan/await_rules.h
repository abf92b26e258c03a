/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * await_rules.h - makes all nodes set the rules of local_access=owner for a
 * database that does not run yet, and waits until they have.
 */
#ifndef CLI_PLAN_AWAIT_RULES_H
#define CLI_PLAN_AWAIT_RULES_H

#include <stdbool.h>

struct import_plan;
struct why;

/* Returns false and sets *why after a timeout. */
bool await_rules(const struct import_plan *plan, struct why *why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * plan_apply.h - runs the commands of a plan, and explains their failures.
 */
#ifndef CLI_SETUP_PLAN_APPLY_H
#define CLI_SETUP_PLAN_APPLY_H

#include <stdbool.h>
#include <stddef.h>

struct plan;
struct why;

/*
 * Finds the errors in the output of pcs, whose last line often belongs to a
 * node without one.  Pure.
 *
 * Joins the errors, and adds the remedy for a node that pcs cannot reach.
 * Returns false if there is no error.
 */
bool plan_find_pcs_cause(const char *output, char *ret_causes, size_t size);

/* Runs the steps from begin up to, but not including, end.  Prints each
 * command, or its purpose, before it runs.  If one fails, sets *why and returns
 * false. */
bool plan_apply_steps(
    const struct plan *plan, unsigned begin, unsigned end, struct why *why);

/* Runs all steps but the first nfirst, which the administrator runs by hand. */
bool plan_apply(const struct plan *plan, struct why *why);

#endif

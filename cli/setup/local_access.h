/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * local_access.h - the administrator's choice of the parameter local_access,
 * for gaussha adopt and gaussha import.
 *
 * These commands cannot choose by themselves: the packet filter would end the
 * sessions of an application that runs on a node.
 */
#ifndef CLI_SETUP_LOCAL_ACCESS_H
#define CLI_SETUP_LOCAL_ACCESS_H

#include <stdbool.h>
#include <stdio.h>

struct arguments;
struct plan;
struct why;

/*
 * Sets local_access in the plan to the value of --local-access. Without that
 * option, asks on the terminal if the plan is about to be confirmed there.
 * Otherwise leaves the parameter unset, as scripts for earlier GaussHA versions
 * expect, and warns on stderr. Returns false and sets *why if the question is
 * not answered or the plan has become too large.
 */
bool local_access_choose(const struct arguments *arguments, bool will_run,
    struct plan *plan, struct why *why);

/*
 * Adds local_access=value to the step that creates the database's resource.
 * Pure.
 */
void local_access_set(struct plan *plan, const char *value);

/*
 * Prints, as shell comments, what the plan's value of local_access means and
 * how to change it.
 */
void local_access_print(
    const struct plan *plan, const char *database, FILE *out);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * import_apply.h - runs the commands of a plan.
 */
#ifndef CLI_SETUP_IMPORT_APPLY_H
#define CLI_SETUP_IMPORT_APPLY_H

#include <stdbool.h>

struct import_plan;
struct why;

/*
 * Skips the first nfirst steps, which the administrator runs by hand.  Prints
 * each command, or its purpose, before it runs.  If one fails, sets *why and
 * returns false.
 */
bool import_apply(const struct import_plan *plan, struct why *why);

#endif

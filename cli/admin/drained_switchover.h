/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * drained_switchover.h - gaussha switchover --wait: stops new writes, waits for
 * running transactions, and then switches over.
 */
#ifndef CLI_ADMIN_DRAINED_SWITCHOVER_H
#define CLI_ADMIN_DRAINED_SWITCHOVER_H

#include <stdbool.h>

struct arguments;
struct choice;
struct why;

/* Returns false and sets *why on failure. Writes resume by themselves, also if
 * the process is killed. */
bool drained_switchover_run(const struct choice *choice,
    const struct arguments *arguments, struct why *why);

#endif

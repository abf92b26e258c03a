/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * power.h - checks with the fence devices whether nodes that an administrator
 * considers lost still have power.
 */
#ifndef CLI_ADMIN_POWER_H
#define CLI_ADMIN_POWER_H

#include <stdbool.h>

struct why;

/* Returns true and sets *ret_why if a device reports that one of the nodes is
 * on.  Ignores devices that do not answer. */
bool power_is_on(
    const char *const nodes[], unsigned nnodes, struct why *ret_why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_await.h - waits until a command of gaussha region has taken effect.
 */
#ifndef CLI_ADMIN_REGION_AWAIT_H
#define CLI_ADMIN_REGION_AWAIT_H

#include <stdbool.h>

struct why;

/* Each returns false and sets *why after a failure or timeout_s. */
bool region_await_switch(
    const char *database, unsigned timeout_s, struct why *why);
bool region_await_primary(
    const char *database, unsigned timeout_s, struct why *why);

/* The time does not count while a node is being rebuilt. Prints where the nodes
 * have kept their data since the time begun_s. */
bool region_await_following(const char *database, unsigned timeout_s,
    unsigned begun_s, struct why *why);

#endif

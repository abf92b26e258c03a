/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * drain_status.h - reads from the keeper's status how far the wait for running
 * transactions is. Pure.
 */
#ifndef CLI_ADMIN_DRAIN_STATUS_H
#define CLI_ADMIN_DRAIN_STATUS_H

#include <stdbool.h>
#include <stdint.h>

struct json_value;
struct why;

/* Returns false and sets *why if a keeper is too old. Standbys count, too: they
 * copy the read-only setting, and must remove it when they are promoted. */
bool drain_status_is_supported(
    const struct json_value *database, struct why *why);

/* Returns the term of the keepers' record, or 0 while there is none. */
int64_t drain_status_term(const struct json_value *database);

/* Returns how many transactions the primary still waits for, or -1 while it has
 * not stopped new writes. */
int64_t drain_status_count(const struct json_value *database);

#endif

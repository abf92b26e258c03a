/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * inquiry.h - reads the local keeper's status and history.
 *
 * A request returns false and sets *why if no keeper runs, or if it refuses
 * or does not answer in time.
 */
#ifndef CLI_CLUSTER_INQUIRY_H
#define CLI_CLUSTER_INQUIRY_H

#include <stdbool.h>
#include <stddef.h>

#include "cli/cluster/keeper_status.h"
#include "protocol/request.h"

/*
 * Fetches the keeper's status or history. kind is REQUEST_STATUS or
 * REQUEST_HISTORY, and database is "" for all databases. *ret_text is the
 * keeper's JSON, valid until the next request.
 */
bool inquiry_text(enum request_kind kind, const char *database,
    const char **ret_text, struct why *why);

/* Fetches and parses the status. The caller calls keeper_status_free(). */
bool inquiry_status(
    const char *database, struct keeper_status *ret_status, struct why *why);

/* Removes all databases but the named one from the keeper's JSON. Returns false
 * if there is none of this name. Pure. */
bool inquiry_excerpt(char *text, const char *database);

/* Names the command and its user, for the history. Writes, for example,
 * "gaussha switchover, by root from 10.0.0.5". */
void inquiry_describe_caller(const char *what, char *ret_cause, size_t size);

#endif

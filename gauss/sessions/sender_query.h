/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sender_query.h - the query for a primary's standbys, and the parser for its
 * rows. Pure; session_senders.c runs the query.
 */
#ifndef GAUSS_SESSIONS_SENDER_QUERY_H
#define GAUSS_SESSIONS_SENDER_QUERY_H

#include <stdbool.h>

#define SENDER_QUERY_COLUMNS 7

struct sender;

const char *sender_query_sql(void);

/* Parses one row; null columns are NULL. Returns false and leaves *ret_sender
 * undefined if the walsender does not serve a standby, but a build. */
bool sender_query_read(
    const char *const columns[SENDER_QUERY_COLUMNS], struct sender *ret_sender);

bool sender_query_is_streaming(const struct sender *sender);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* session_value.h - queries whose result is a single value. */
#ifndef GAUSS_SESSIONS_SESSION_VALUE_H
#define GAUSS_SESSIONS_SESSION_VALUE_H

#include "gauss/sessions/session.h"

struct session_value {
	char text[512]; /* "" for null, and if there is no row */
};

/* As session_ask(), for a statement with one column. */
bool session_ask_value(struct session *session, struct moment deadline,
    const char *sql, struct session_value *ret_value, struct why *why);

/* A session_row that copies the first column into a struct session_value. */
bool session_value_row(void *value, const char *const columns[]);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * notice.h - passes a line of text to the other region through a server.
 *
 * The text is the last statement of a session of the owner, which the other
 * region reads in pg_stat_activity. That needs no port of its own, works on a
 * standby, and ends with the process that posted it. No other user's statements
 * are read. A reader can pass a number back, its question, in the
 * application_name of its session.
 *
 * A node without a running server posts on a server of the other region, as a
 * guest. Only that server's own node reads such a notice.
 */
#ifndef GAUSS_SESSIONS_NOTICE_H
#define GAUSS_SESSIONS_NOTICE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/moment.h"

/* The application_name of a reader, before its question. */
#define NOTICE_READER "gs_clean-"

struct session;
struct why;

enum notice_kind { NOTICE_OF_HOST, NOTICE_OF_GUEST };

/* The session must run no other statement. A notice expires after 3 s. Unless
 * ret_questions is NULL, it receives the readers' questions, each with a space
 * after it, the most recent reader's first. */
bool notice_post(struct session *session, enum notice_kind kind,
    struct moment deadline, const char *text, char *ret_questions, size_t size,
    struct why *why);

/* Fails if the server has no notice. A question other than 0 replaces the one
 * that the session shows. */
bool notice_read(struct session *session, enum notice_kind kind,
    struct moment deadline, uint64_t question, char *ret_text, size_t size,
    struct why *why);

#endif

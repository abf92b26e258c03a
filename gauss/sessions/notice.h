/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * notice.h - passes a line of text, a "notice", to the other region through a
 * database server.
 *
 * The notice is the last statement of a session of the owner, which the other
 * region reads in pg_stat_activity. That needs no port of its own, works on a
 * standby, and disappears with the process that posted it. No other user's
 * statements are read. A reader can pass back a number, its "question", in the
 * application_name of its session.
 *
 * A node without a running server posts on a server of the other region instead
 * (NOTICE_OF_GUEST). Only that server's own node reads such a notice.
 */
#ifndef GAUSS_SESSIONS_NOTICE_H
#define GAUSS_SESSIONS_NOTICE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/moment.h"

/*
 * The keeper of the other region (site) reads a posted line of text in a
 * session with this application_name. The name is followed by a number that the
 * reader passes back to the poster.
 */
#define NOTICE_READER "gs_clean-"

struct session;
struct why;

enum notice_kind { NOTICE_OF_HOST, NOTICE_OF_GUEST };

/*
 * Posts a line of text (a notice) as the session's last statement, which the
 * other region reads in pg_stat_activity. The notice expires after 3 s. The
 * session must run no other statement. Unless ret_questions is NULL, it
 * receives the numbers that readers have passed to notice_read(), each followed
 * by a space, the most recent reader's first.
 */
bool notice_post(struct session *session, enum notice_kind kind,
    struct moment deadline, const char *text, char *ret_questions, size_t size,
    struct why *why);

/*
 * Reads the line of text that notice_post() has posted on the server; fails if
 * there is none. Unless it is 0, the number `question` is passed back to the
 * poster, in the session's application_name.
 */
bool notice_read(struct session *session, enum notice_kind kind,
    struct moment deadline, uint64_t question, char *ret_text, size_t size,
    struct why *why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * session_conninfo.h - opens a session to any openGauss or PostgreSQL server by
 * a libpq connection string.
 */
#ifndef GAUSS_SESSIONS_SESSION_CONNINFO_H
#define GAUSS_SESSIONS_SESSION_CONNINFO_H

#include "lib/moment.h"

struct session;
struct why;

/*
 * Uses the process's environment and its user's files, such as a passfile.
 * Returns NULL and sets *why on failure. Resolving a host name may exceed the
 * deadline, so call this only in a process that can be killed.
 */
struct session *session_open_conninfo(
    const char *conninfo, struct moment deadline, struct why *why);

#endif

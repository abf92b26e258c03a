/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * conninfo.h - validates libpq connection strings: "keyword=value ..." or
 * "postgresql://...".
 */
#ifndef GAUSS_SESSIONS_CONNINFO_H
#define GAUSS_SESSIONS_CONNINFO_H

#include <stdbool.h>

struct why;

/* Size including the terminating NUL. */
#define CONNINFO_MAX 256

/* Returns false and sets *why if the string is too long, cannot be parsed, or
 * contains a password: the string is stored where every user can read it. */
bool conninfo_is_fit(const char *text, struct why *why);

#endif

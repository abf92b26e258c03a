/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * libpq.h - loads libpq at its first use.
 *
 * libpq depends on some thirty other libraries, and loading them takes four
 * times as long as everything else that an agent does. Most actions do not need
 * it.
 */
#ifndef GAUSS_SESSIONS_LIBPQ_H
#define GAUSS_SESSIONS_LIBPQ_H

#include <libpq-fe.h>

struct libpq {
#define CALL(name) __typeof__(PQ##name) *name
#include "gauss/sessions/libpq_calls.h"
#undef CALL
};

/* Returns libpq's functions. Logs an error and exits if libpq is not
 * installed. */
const struct libpq *libpq(void);

/*
 * Removes PG* variables from this process's environment, because libpq uses
 * them for parameters that the caller does not set, such as PGHOSTADDR and
 * PGPASSWORD.
 */
void libpq_forget_environment(void);

#endif

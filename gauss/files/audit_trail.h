/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * audit_trail.h - keeps a node's audit records over a build.
 *
 * By default they are in the data directory, where a build replaces them by
 * those of its source. No other node has them, so they are parked in pg_log
 * meanwhile, which no build changes. The server must be stopped.
 */
#ifndef GAUSS_AUDIT_TRAIL_H
#define GAUSS_AUDIT_TRAIL_H

#include <stdbool.h>

struct instance;
struct why;

/* Does nothing if the records are elsewhere, or are parked already. */
bool audit_trail_park(const struct instance *instance, struct why *why);

/* Puts parked records in the place of those that the build has copied. */
bool audit_trail_return(const struct instance *instance, struct why *why);

#endif

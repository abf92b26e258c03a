/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lone_run.h - remembers that a server could acknowledge commits without any
 * standby, as one does that was started by hand.
 *
 * The next start overwrites the evidence, in postmaster.opts and
 * postgresql.conf. So it is noted in the file gaussha.alone, until the data
 * follows a primary or is promoted.
 */
#ifndef GAUSS_FILES_LONE_RUN_H
#define GAUSS_FILES_LONE_RUN_H

#include <stdbool.h>

struct instance;
struct why;

/* Call this before a start. Returns false if the note cannot be written. */
bool lone_run_note(const struct instance *instance, struct why *why);

bool lone_run_is_noted(const struct instance *instance);

void lone_run_forget(const struct instance *instance);

#endif

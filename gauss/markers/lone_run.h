/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lone_run.h - remembers that a server may have acknowledged commits without
 * any standby, as one can that was started by hand.
 *
 * The server rewrites postmaster.opts at each start and promotion. The agent
 * stores that file's time and the server's process in /var/lib/gaussha, for the
 * resource "db" in db.started: a later time without that process shows a start
 * by somebody else. Other data that no build has brought counts the same, and
 * so does an earlier time. If nothing is stored, only the last start is judged,
 * by its role and by postgresql.conf.
 *
 * The next start overwrites this evidence. So the result is noted in the file
 * gaussha.alone, until another node has all of the data.
 */
#ifndef GAUSS_MARKERS_LONE_RUN_H
#define GAUSS_MARKERS_LONE_RUN_H

#include <stdbool.h>

struct instance;
struct why;

/* Notes a start by somebody else, and stores the last start. Do not call this
 * during an own start or build. Returns false if the note cannot be written. */
bool lone_run_check(
    const struct instance *instance, const char *resource, struct why *why);

/* Call this before a start. Returns false if the note cannot be written, or if
 * the data is an older copy below a disk that is not mounted. */
bool lone_run_note(
    const struct instance *instance, const char *resource, struct why *why);

bool lone_run_write_note(const struct instance *instance, struct why *why);

bool lone_run_is_noted(const struct instance *instance);

/* Returns true if the data's last primary waited for no standby when it ended.
 * Usually the keeper has allowed that, so only a rebuild heeds this note. */
bool lone_run_was_async(const struct instance *instance);

void lone_run_forget(const struct instance *instance);

#endif

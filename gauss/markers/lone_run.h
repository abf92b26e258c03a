/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lone_run.h - remembers that a server may have acknowledged commits without
 * any standby, for example because it was started by hand.
 *
 * The server rewrites postmaster.opts at each start and promotion. The agent
 * stores that file's time and the server's process in
 * /var/lib/gaussha/RESOURCE.started. A later time without that process reveals
 * a start outside of GaussHA. An earlier time, or data that was replaced other
 * than by a build, is treated alike. If nothing is stored, only the last start
 * is judged, by its role and by postgresql.conf.
 *
 * The next start overwrites this evidence, so the result is kept in the file
 * gaussha.alone until another node has all of the data.
 */
#ifndef GAUSS_MARKERS_LONE_RUN_H
#define GAUSS_MARKERS_LONE_RUN_H

#include <stdbool.h>

struct instance;
struct why;

/*
 * Creates the file gaussha.alone, which warns that the data may have commits
 * that no standby has, if the server was started outside of GaussHA. Records
 * the server's latest start in RESOURCE.started. Do not call this while the
 * agent itself starts or builds the server. Returns false if gaussha.alone
 * cannot be written.
 */
bool lone_run_check(
    const struct instance *instance, const char *resource, struct why *why);

/*
 * Call this before the server is started. Writes gaussha.alone if the previous
 * server ran outside of GaussHA or without replication, and gaussha.async if it
 * was a primary that waited for no standby. Returns false if that fails, or if
 * the data's disk is not mounted and the mount point contains an older copy.
 */
bool lone_run_note(
    const struct instance *instance, const char *resource, struct why *why);

bool lone_run_write_note(const struct instance *instance, struct why *why);

bool lone_run_is_noted(const struct instance *instance);

/*
 * Returns true if this data last ran as a primary that waited for no standby,
 * as recorded in the file gaussha.async. That is usually no fault, because the
 * keeper had allowed it. So the result is used only to decide whether a rebuild
 * may overwrite the data.
 */
bool lone_run_was_async(const struct instance *instance);

void lone_run_forget(const struct instance *instance);

#endif

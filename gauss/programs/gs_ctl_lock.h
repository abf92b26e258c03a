/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * gs_ctl_lock.h - detects another gs_ctl that is starting the instance.
 *
 * gs_ctl start and restart hold pg_ctl.lock until the server is up. A second
 * gs_ctl exits at once with status 0.
 */
#ifndef GAUSS_PROGRAMS_GS_CTL_LOCK_H
#define GAUSS_PROGRAMS_GS_CTL_LOCK_H

#include <sys/types.h>

struct instance;

/* Returns the pid of the gs_ctl that holds the lock to start the server, or
 * 0. */
pid_t gs_ctl_lock_starter(const struct instance *instance);

/* Returns the pid of the process that locks this inode, or 0. locks is the text
 * of /proc/locks. Exported for the tests. */
pid_t gs_ctl_lock_holder(const char *locks, ino_t inode);

#endif

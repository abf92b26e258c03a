/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * occupant.h - finds the process that runs in a data directory, even if the
 * directory's owner has changed.
 *
 * Uses only /proc, which takes some milliseconds; for cases in which the
 * directory itself does not help.
 */
#ifndef GAUSS_PROGRAMS_OCCUPANT_H
#define GAUSS_PROGRAMS_OCCUPANT_H

#include <stdbool.h>
#include <sys/types.h>

struct occupant {
	pid_t pid;
	uid_t uid;
	gid_t gid;
	char user[64]; /* USER or LOGNAME of its environment, or "" */
};

/*
 * Finds a process that has datadir as its working directory, belongs to uid (0:
 * any user but root), and has no terminal. Prefers the process in
 * postmaster.pid. Returns false if there is none.
 */
bool occupant_find(
    const char *datadir, uid_t uid, struct occupant *ret_occupant);

#endif

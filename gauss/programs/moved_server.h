/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * moved_server.h - finds a server that still runs after its data directory was
 * renamed.
 */
#ifndef GAUSS_PROGRAMS_MOVED_SERVER_H
#define GAUSS_PROGRAMS_MOVED_SERVER_H

#include <limits.h>
#include <sys/types.h>

struct last_run;

/*
 * Returns the pid of a server that was started in the directory of the last run
 * and now has another working directory; 0 if there is none. Ignores a server
 * if its directory was deleted.
 */
pid_t moved_server_find(
    const struct last_run *last, char ret_directory[PATH_MAX]);

#endif

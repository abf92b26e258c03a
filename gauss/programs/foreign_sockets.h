/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * foreign_sockets.h - removes what other users have left in the place of the
 * server's unix sockets.
 *
 * In /tmp everybody may create .s.PGSQL.PORT and its lock file, and only their
 * owner or root can remove them. The server would not start.
 *
 * The port is the database owner's choice. So this removes only what a server
 * of those other users would also remove before it starts.
 */
#ifndef GAUSS_PROGRAMS_FOREIGN_SOCKETS_H
#define GAUSS_PROGRAMS_FOREIGN_SOCKETS_H

struct instance;
struct why;

/*
 * Call it as root, before the server starts. Returns the number of removed
 * files. Files of a process that listens there or is starting are kept, and
 * *ret_kept names its user; otherwise *ret_kept is "". Does nothing in a
 * directory that is not root's and open to everybody.
 */
unsigned foreign_sockets_remove(
    const struct instance *instance, struct why *ret_kept);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * socket_holder.h - finds the process that listens at one of libqb's sockets.
 *
 * libqb uses abstract sockets. Any local user can bind such a name while its
 * daemon is stopped, and libqb opens files that the process at the other end
 * names. So clients check that process before they connect.
 */
#ifndef LIB_SOCKET_HOLDER_H
#define LIB_SOCKET_HOLDER_H

#include <stdbool.h>
#include <sys/types.h>

struct why;

struct socket_holder {
	pid_t pid;
	uid_t uid;
};

/*
 * Finds the process that listens at the abstract socket `name`, by connecting
 * without sending anything. Returns 0, or -errno if no process listens.
 */
int socket_holder_find(const char *name, struct socket_holder *ret_holder);

/*
 * Finds the process at the other end of a connected unix socket. Returns 0 or
 * -errno.
 */
int socket_holder_of(int fd, struct socket_holder *ret_holder);

/*
 * Returns true if the process that holds the socket belongs to root, or to the
 * caller's own user.
 */
bool socket_holder_is_trusted(const struct socket_holder *holder);

/* Returns false if the command runs a tool of Corosync or Pacemaker while
 * another user has bound one of that daemon's socket names, or while the daemon
 * does not run; the code is then WHY_STOPPED. */
bool socket_holders_are_safe(const char *const argv[], struct why *why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * owner_setuid.h - makes a daemon's child process run as the owner of a data
 * directory: it permanently gives up root's rights, and is killed when its
 * parent exits.
 */
#ifndef GAUSS_PROGRAMS_OWNER_SETUID_H
#define GAUSS_PROGRAMS_OWNER_SETUID_H

#include <stdbool.h>
#include <sys/types.h>

struct instance;

#define OWNER_SETUID_FD 3 /* socket to the parent */

/*
 * Call this in the child. Closes all descriptors except stderr and the socket,
 * which becomes OWNER_SETUID_FD. A caller that is not root keeps its user.
 * Exits on failure.
 */
void owner_setuid_begin(
    const struct instance *instance, int socket_fd, pid_t parent);

/* Permanently changes only the user and its groups, which are those of
 * /etc/group. Returns false and sets errno on failure. Refuses to run as
 * root. */
bool owner_setuid_become(const struct instance *instance);

#endif

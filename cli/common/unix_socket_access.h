/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * unix_socket_access.h - checks which users can open a server's unix socket.
 * openGauss asks a replication client there for no password.
 */
#ifndef CLI_COMMON_UNIX_SOCKET_ACCESS_H
#define CLI_COMMON_UNIX_SOCKET_ACCESS_H

#include <stdbool.h>

struct finding;
struct findings;
struct instance;

/* Returns true if unix_socket_permissions and the socket's directory admit
 * other users than the owner. */
bool observe_unix_socket_is_wide(const struct instance *instance);

/* Adds the fault for such a socket, and returns it. Pure. */
struct finding *decide_unix_socket(const char *subject, const char *owner,
    const char *datadir, struct findings *findings);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * status_socket.h - reads the keeper's status without the rights that requests
 * of client.h need.
 *
 * The keeper sends the status of all databases, as JSON and in one message, to
 * each client that connects. It reads nothing from the client.
 */
#ifndef KEEPER_API_STATUS_SOCKET_H
#define KEEPER_API_STATUS_SOCKET_H

#include <stddef.h>
#include <sys/types.h>

#include "lib/own_directory.h"

/* Its mode admits root and members of the group gaussha-status. */
#define STATUS_SOCKET_PATH OWN_DIRECTORY_RUN "/status.socket"
/* The same for the group gaussha-balancer, which only the health service has:
 * other readers cannot fill its queue. */
#define STATUS_SOCKET_HEALTH_PATH OWN_DIRECTORY_RUN "/health.socket"
/* Sends the history instead, to the group gaussha-status.  Since 0.6.0. */
#define STATUS_SOCKET_HISTORY_PATH OWN_DIRECTORY_RUN "/history.socket"

/* Returns the length of the text, without the terminating NUL; 0 if the keeper
 * did not answer within five seconds; -errno if connect() was refused. */
ssize_t status_socket_read(char *text, size_t size);
ssize_t status_socket_read_history(char *text, size_t size);

#endif

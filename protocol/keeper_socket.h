/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * keeper_socket.h - the names of the keeper's socket for requests, and its
 * read-only status sockets.
 *
 * Any local user can bind the usual name while no keeper runs, so clients check
 * which user's process listens (socket_holder.h). If the usual name is taken,
 * the keeper listens under a random second name, which it writes to a file that
 * only root can change.
 */
#ifndef PROTOCOL_KEEPER_SOCKET_H
#define PROTOCOL_KEEPER_SOCKET_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

#include "lib/own_files.h"

#define KEEPER_SOCKET_USUAL    "gaussha"
#define KEEPER_SOCKET_NAME_MAX 48

/*
 * Reads the random name under which the keeper listens if its usual one is
 * taken. Returns false if there is none.
 */
bool keeper_socket_read_second(char name[KEEPER_SOCKET_NAME_MAX]);

/* These choose a random second name, and write it to its file. Both return 0 or
 * -errno. */
int keeper_socket_choose_second(char name[KEEPER_SOCKET_NAME_MAX]);
int keeper_socket_write_second(const char *name);

void keeper_socket_remove_second(void);

/*
 * The status sockets provide the keeper's status to users who may not send the
 * requests of client.h.
 *
 * The keeper sends the status of all databases, as JSON and in one message, to
 * each client that connects. It reads nothing from the client.
 */

/*
 * The file mode of this socket admits root and members of the group
 * gaussha-status.
 */
#define STATUS_SOCKET_PATH OWN_DIRECTORY_RUN "/status.socket"
/*
 * This socket sends the same status, to the group gaussha-balancer. Only the
 * health service is in that group, so other readers cannot fill the socket's
 * queue.
 */
#define STATUS_SOCKET_HEALTH_PATH OWN_DIRECTORY_RUN "/health.socket"
/*
 * This socket sends the history instead of the status, to the group
 * gaussha-status. */
#define STATUS_SOCKET_HISTORY_PATH OWN_DIRECTORY_RUN "/history.socket"

/*
 * These read the JSON text from a status socket. They return its length without
 * the terminating NUL; 0 if the keeper did not answer within five seconds;
 * -errno if connect() was refused.
 */
ssize_t keeper_socket_read_status(char *text, size_t size);
ssize_t keeper_socket_read_history(char *text, size_t size);

#endif

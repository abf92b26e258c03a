/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server.h - answers requests of agents and tools on this node. The only file
 * that uses the server side of libqb's IPC.
 *
 * Root and members of haclient may connect; protocol/requests.c lists the
 * requests that haclient may send. Members of gaussha-status use
 * status_server.h.
 */
#ifndef KEEPER_DISPATCH_SERVER_H
#define KEEPER_DISPATCH_SERVER_H

#include <sys/types.h>

#include "protocol/request.h"

struct qb_ipcs_poll_handlers;

/*
 * A newcomer is a connection to the keeper's socket whose client has sent
 * nothing yet. Any local user can open one, and each takes a descriptor, so the
 * oldest is closed when there are too many.
 */

#define NEWCOMERS_MAX 64

/*
 * Returns the callbacks by which libqb adds the descriptors of its IPC server
 * to the event loop. They keep static state, so a process can use them for only
 * one server.
 */
struct qb_ipcs_poll_handlers *server_poll_handlers(void);

/* Returns the socket of the connecting client while libqb runs its
 * connection_accept callback, and -1 at other times. */
int server_newcomer_socket(void);

/* The callback that answers a request. It fills *ret_answer, and text, which
 * has room for ANSWER_TEXT_MAX bytes. It is called from the event loop, so it
 * must not block. uid is the client's user id. */
typedef void server_answer(uid_t uid, const struct request *request,
    struct answer *ret_answer, char text[ANSWER_TEXT_MAX]);

bool server_start(server_answer *answer_to, struct why *why);
void server_stop(void);

#endif

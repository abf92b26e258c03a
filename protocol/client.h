/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * client.h - sends a request to the keeper of this node. The only file that
 * uses the client side of libqb's IPC.
 *
 * Every call returns by its deadline, even if the keeper is stopped or hangs: a
 * thread sends the request and receives the reply, and the next call first
 * waits for that thread. A child process instead of the thread would add a
 * millisecond to each request, and a failover needs several.
 */
#ifndef PROTOCOL_CLIENT_H
#define PROTOCOL_CLIENT_H

#include <stddef.h>

#include "lib/moment.h"
#include "protocol/request.h"

/*
 * The message that client_ask() returns with CLIENT_NO_KEEPER if this user may
 * not connect.
 */
#define CLIENT_DENIED                                                          \
	"only root and members of haclient may ask the keeper (gausshad): run this as root"

enum client_outcome {
	CLIENT_ANSWERED,
	CLIENT_NO_KEEPER, /* no keeper runs, or the user is denied */
	CLIENT_LATE,      /* the keeper did not reply in time */
	CLIENT_FAILED,    /* anything else */
};

/* Sends a request and waits for the answer. Unless it returns CLIENT_ANSWERED,
 * *why has the reason. text receives the text that follows the answer, with a
 * NUL; pass NULL and size 0 if none is expected. */
enum client_outcome client_ask(const struct request *request,
    struct moment deadline, struct answer *ret_answer, char *text, size_t size,
    struct why *why);

/*
 * client_await_checkpoint() has the primary write a checkpoint while it still
 * serves. Agents call it before they stop the primary or remove the virtual IP,
 * so that the shutdown has less to write and the outage is shorter.
 */

/*
 * `database` "" means all databases of this node. Returns at once if none of
 * them is primary, and at the latest at the deadline; the shutdown then writes
 * the remaining buffers.
 */
void client_await_checkpoint(const char *database, struct moment deadline);

#endif

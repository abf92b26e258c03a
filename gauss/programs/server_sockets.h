/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * server_sockets.h - finds the addresses at which a running server listens,
 * from the kernel's tables.
 *
 * A cleanup job for /tmp may delete the file of a unix socket. The server then
 * continues to listen, but no client can connect, and only a restart creates
 * the file again.
 */
#ifndef GAUSS_PROGRAMS_SERVER_SOCKETS_H
#define GAUSS_PROGRAMS_SERVER_SOCKETS_H

#include <limits.h>
#include <netinet/in.h>
#include <stdbool.h>

struct instance;

#define SERVER_SOCKETS_MAX 16

struct server_address {
	/* loopback if the server listens on all addresses */
	char host[INET6_ADDRSTRLEN];
	unsigned port;
};

struct server_sockets {
	/* The unix socket of instance->port, or "". */
	char path[PATH_MAX];
	/* TCP addresses at instance->port and at the replication port, which is
	 * the next one. */
	struct server_address tcp[SERVER_SOCKETS_MAX];
	unsigned ntcp;
};

/*
 * Returns true if the server runs and listens at a unix socket, but the
 * socket's file is missing or belongs to another user. If the socket is intact,
 * this costs one lstat().
 */
bool server_sockets_are_lost(
    const struct instance *instance, struct server_sockets *ret_sockets);

#endif

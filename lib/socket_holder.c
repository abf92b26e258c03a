/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/socket_holder.h"

#include <errno.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

/* If this file exists, libqb creates its sockets in a directory of root instead
 * of using abstract ones. */
#define FILE_SOCKETS "/etc/libqb/force-filesystem-sockets"
/* How long connect() waits if the queue of the listening process is full. */
#define CONNECT_US 500000

static int
connect_to(int fd, const char *name)
{
	struct timeval timeout = { .tv_usec = CONNECT_US };
	struct sockaddr_un address = { .sun_family = AF_UNIX };

	/* As in libqb, the zeros behind the name are part of the socket's
	 * address. */
	snprintf(
	    address.sun_path + 1, sizeof(address.sun_path) - 1, "%s", name);
	if (setsockopt(
		fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof(timeout)) != 0 ||
	    connect(fd, (struct sockaddr *)&address, sizeof(address)) != 0)
		return -errno;
	return 0;
}

int
socket_holder_of(int fd, struct socket_holder *ret_holder)
{
	struct ucred peer;
	socklen_t size = sizeof(peer);

	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) != 0)
		return -errno;
	*ret_holder =
	    (struct socket_holder){ .pid = peer.pid, .uid = peer.uid };
	return 0;
}

int
socket_holder_find(const char *name, struct socket_holder *ret_holder)
{
	int fd, error;

	*ret_holder = (struct socket_holder){ .uid = 0 };
	if (access(FILE_SOCKETS, F_OK) == 0)
		return 0;
	fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
	if (fd < 0)
		return -errno;
	error = connect_to(fd, name);
	if (error == 0)
		error = socket_holder_of(fd, ret_holder);
	close(fd);
	return error;
}

bool
socket_holder_is_trusted(const struct socket_holder *holder)
{
	return holder->uid == 0 || holder->uid == getuid();
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/api/status_socket.h"

#include <errno.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <sys/un.h>
#include <unistd.h>

#define TIMEOUT_S 5

static ssize_t
receive(int fd, const struct sockaddr_un *address, char *text, size_t size)
{
	const struct timeval timeout = { .tv_sec = TIMEOUT_S };
	ssize_t n;

	/* connect() waits while the keeper's queue is full. */
	if (setsockopt(
		fd, SOL_SOCKET, SO_SNDTIMEO, &timeout, sizeof(timeout)) != 0 ||
	    setsockopt(
		fd, SOL_SOCKET, SO_RCVTIMEO, &timeout, sizeof(timeout)) != 0)
		return -errno;
	if (connect(fd, (const struct sockaddr *)address, sizeof(*address)) !=
	    0)
		return errno == EAGAIN ? 0 : -errno;
	n = recv(fd, text, size - 1, 0);
	return n > 0 ? n : 0;
}

static ssize_t
read_socket(const struct sockaddr_un *address, char *text, size_t size)
{
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC, 0);
	ssize_t n;

	if (fd < 0)
		return -errno;
	n = receive(fd, address, text, size);
	close(fd);
	text[n > 0 ? n : 0] = '\0';
	return n;
}

ssize_t
status_socket_read(char *text, size_t size)
{
	static const struct sockaddr_un health = { AF_UNIX,
		STATUS_SOCKET_HEALTH_PATH };
	static const struct sockaddr_un common = { AF_UNIX,
		STATUS_SOCKET_PATH };
	ssize_t n = read_socket(&health, text, size);

	return n >= 0 ? n : read_socket(&common, text, size);
}

ssize_t
status_socket_read_history(char *text, size_t size)
{
	static const struct sockaddr_un history = { AF_UNIX,
		STATUS_SOCKET_HISTORY_PATH };

	return read_socket(&history, text, size);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/tcp_probe.h"

#include <errno.h>
#include <glib.h>
#include <netdb.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "lib/await.h"
#include "lib/file.h"

#define RETRY_MS 100

/* Starts a non-blocking connection. Returns its socket, or -1. */
static int
start_connect(const char *address, unsigned port)
{
	const struct addrinfo hints = { .ai_socktype = SOCK_STREAM,
		.ai_flags = AI_NUMERICHOST };
	g_autofree char *service = g_strdup_printf("%u", port);
	struct addrinfo *to;
	int fd;

	if (getaddrinfo(address, service, &hints, &to) != 0)
		return -1;
	fd = socket(
	    to->ai_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd >= 0 && connect(fd, to->ai_addr, to->ai_addrlen) != 0 &&
	    errno != EINPROGRESS)
		file_close(&fd);
	freeaddrinfo(to);
	return fd;
}

/* Waits for the connection, and closes its socket. */
static bool
connects(int fd, struct moment deadline)
{
	struct pollfd wanted = { .fd = fd, .events = POLLOUT };
	bool is_connected =
	    poll(&wanted, 1, (int)moment_until_ms(deadline)) == 1 &&
	    wanted.revents == POLLOUT;

	close(fd);
	return is_connected;
}

void
tcp_probe_run(struct tcp_probe probes[], unsigned nprobes, bool retries,
    struct moment deadline)
{
	int fds[TCP_PROBES_MAX];

	for (;;) {
		bool is_complete = true;

		for (unsigned i = 0; i < nprobes; i++)
			fds[i] =
			    start_connect(probes[i].address, probes[i].port);
		for (unsigned i = 0; i < nprobes; i++) {
			probes[i].answers =
			    fds[i] >= 0 && connects(fds[i], deadline);
			is_complete &= probes[i].answers;
		}
		/* A refused connection returns immediately. */
		if (is_complete || !retries || !await_again(deadline, RETRY_MS))
			return;
	}
}

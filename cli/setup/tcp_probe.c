/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/tcp_probe.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <poll.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#define RETRY_MS 100

/* Starts a non-blocking connection. Returns its socket, or -1. */
static int
start_connect(const char *address, unsigned port)
{
	struct sockaddr_in v4 = { .sin_family = AF_INET,
		.sin_port = htons((uint16_t)port) };
	struct sockaddr_in6 v6 = { .sin6_family = AF_INET6,
		.sin6_port = htons((uint16_t)port) };
	bool is_v4 = inet_pton(AF_INET, address, &v4.sin_addr) == 1;
	const struct sockaddr *to =
	    is_v4 ? (struct sockaddr *)&v4 : (struct sockaddr *)&v6;
	socklen_t size = is_v4 ? sizeof(v4) : sizeof(v6);
	int fd;

	if (!is_v4 && inet_pton(AF_INET6, address, &v6.sin6_addr) != 1)
		return -1;
	fd = socket(
	    to->sa_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd >= 0 && connect(fd, to, size) != 0 && errno != EINPROGRESS) {
		close(fd);
		fd = -1;
	}
	return fd;
}

static bool
is_connected(int fd)
{
	int error = 0;
	socklen_t size = sizeof(error);

	return getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &size) == 0 &&
	       error == 0;
}

/* Sets which probes have been answered, and closes the sockets that are no
 * longer needed.  Returns true if nothing is left to wait for. */
static bool
collect_results(struct pollfd *fds, struct tcp_probe probes[], unsigned nprobes,
    bool retries)
{
	bool is_over = true;

	for (unsigned i = 0; i < nprobes; i++) {
		if (fds[i].fd >= 0 && fds[i].revents != 0) {
			probes[i].answers = is_connected(fds[i].fd);
			close(fds[i].fd);
			fds[i].fd = -1;
		}
		is_over &= probes[i].answers || (!retries && fds[i].fd < 0);
	}
	return is_over;
}

void
tcp_probe_run(struct tcp_probe probes[], unsigned nprobes, bool retries,
    struct moment deadline)
{
	struct pollfd fds[TCP_PROBES_MAX];

	for (unsigned i = 0; i < nprobes; i++) {
		fds[i] = (struct pollfd){ .fd = start_connect(probes[i].address,
					      probes[i].port),
			.events = POLLOUT };
		probes[i].answers = false;
	}
	while ((void)poll(fds, nprobes, RETRY_MS),
	    !collect_results(fds, probes, nprobes, retries) &&
		moment_left_ms(deadline, moment_now()) > 0) {
		if (!retries)
			continue;
		/* Sleep before the retry, because a refused connection returns
		 * immediately. */
		(void)poll(NULL, 0, RETRY_MS);
		for (unsigned i = 0; i < nprobes; i++)
			if (fds[i].fd < 0 && !probes[i].answers)
				fds[i].fd = start_connect(
				    probes[i].address, probes[i].port);
	}
	for (unsigned i = 0; i < nprobes; i++)
		if (fds[i].fd >= 0)
			close(fds[i].fd);
}

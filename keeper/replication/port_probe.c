/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/port_probe.h"

#include <arpa/inet.h>
#include <errno.h>
#include <linux/sockios.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

/* More than a jumbo frame; the server accepts up to 10000. */
#define LONG_BYTES 9600
/* The server replies to this request with one byte, and ignores padding. */
#define SSL_REQUEST_CODE 80877103

union endpoint {
	struct sockaddr any;
	struct sockaddr_in v4;
	struct sockaddr_in6 v6;
};

static bool
make_endpoint(const char *address, unsigned port, union endpoint *ret_endpoint)
{
	memset(ret_endpoint, 0, sizeof(*ret_endpoint));
	if (inet_pton(AF_INET, address, &ret_endpoint->v4.sin_addr) == 1) {
		ret_endpoint->v4.sin_family = AF_INET;
		ret_endpoint->v4.sin_port = htons((uint16_t)port);
		return true;
	}
	ret_endpoint->v6.sin6_family = AF_INET6;
	ret_endpoint->v6.sin6_port = htons((uint16_t)port);
	return inet_pton(AF_INET6, address, &ret_endpoint->v6.sin6_addr) == 1;
}

static void
finish_probe(struct port_probe *probe, enum port_state result)
{
	close(probe->fd);
	probe->is_running = false;
	probe->result = result;
}

/* Delays the last ACK of the handshake, and makes close() send a reset. */
static void
stay_half_open(int fd)
{
	const struct linger reset = { .l_onoff = 1 };
	const int off = 0;

	(void)setsockopt(fd, IPPROTO_TCP, TCP_QUICKACK, &off, sizeof(off));
	(void)setsockopt(fd, SOL_SOCKET, SO_LINGER, &reset, sizeof(reset));
}

/* Returns true for errors of connect() that come from a route or a filter. */
static bool
is_network_error(int error)
{
	return error == ECONNREFUSED || error == ENETUNREACH ||
	       error == EHOSTUNREACH || error == EACCES || error == EPERM;
}

void
port_probe_start(struct port_probe *probe, const char *from, const char *to,
    unsigned port, bool is_long, struct moment now)
{
	union endpoint source, target;

	*probe = (struct port_probe){ .is_long = is_long,
		.deadline = moment_after(now, PORT_PROBE_MS) };
	if (!make_endpoint(from, 0, &source) ||
	    !make_endpoint(to, port, &target))
		return;
	probe->fd = socket(target.any.sa_family,
	    SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (probe->fd < 0)
		return;
	probe->is_running = true;
	if (!is_long)
		stay_half_open(probe->fd);
	if (bind(probe->fd, &source.any, sizeof(source)) != 0)
		finish_probe(probe, PORT_UNKNOWN);
	else if (connect(probe->fd, &target.any, sizeof(target)) != 0 &&
		 errno != EINPROGRESS)
		finish_probe(probe,
		    is_network_error(errno) ? PORT_CLOSED : PORT_UNKNOWN);
}

static void
send_long(struct port_probe *probe, struct moment now)
{
	static uint32_t request[LONG_BYTES / sizeof(uint32_t)];

	request[0] = htonl(LONG_BYTES);
	request[1] = htonl(SSL_REQUEST_CODE);
	probe->has_sent = true;
	probe->deadline = moment_after(now, PORT_PROBE_MS);
	if (send(probe->fd, request, sizeof(request), MSG_NOSIGNAL) < 0)
		finish_probe(probe, PORT_UNKNOWN);
}

static void
await_connection(struct port_probe *probe, struct moment now)
{
	struct pollfd event = { .fd = probe->fd, .events = POLLOUT };

	if (poll(&event, 1, 0) <= 0) {
		if (moment_left_ms(probe->deadline, now) == 0)
			finish_probe(probe, PORT_CLOSED);
	} else if ((event.revents & (POLLERR | POLLHUP)) != 0) {
		finish_probe(probe, PORT_CLOSED);
	} else if (probe->is_long) {
		send_long(probe, now);
	} else {
		finish_probe(probe, PORT_OPEN);
	}
}

/* A busy server may not reply in time, but its kernel acknowledges the data. */
static void
await_reply(struct port_probe *probe, struct moment now)
{
	char reply[256];
	int unacknowledged;

	if (recv(probe->fd, reply, sizeof(reply), 0) >= 0)
		finish_probe(probe, PORT_OPEN);
	else if (moment_left_ms(probe->deadline, now) > 0)
		return;
	else if (ioctl(probe->fd, SIOCOUTQ, &unacknowledged) != 0)
		finish_probe(probe, PORT_UNKNOWN);
	else
		finish_probe(probe, unacknowledged == 0 ? PORT_OPEN : PORT_LOSES_LONG);
}

bool
port_probe_poll(struct port_probe *probe, struct moment now)
{
	if (probe->is_running && !probe->has_sent)
		await_connection(probe, now);
	if (probe->is_running && probe->has_sent)
		await_reply(probe, now);
	return !probe->is_running;
}

void
port_probe_cancel(struct port_probe *probe)
{
	if (probe->is_running)
		finish_probe(probe, PORT_UNKNOWN);
}

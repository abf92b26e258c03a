/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/health_server.h"

#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cli/status/health_http.h"
#include "cli/status/http_request.h"
#include "lib/moment.h"

#define SOCKETS_FROM    3 /* where systemd starts, see sd_listen_fds(3) */
#define SOCKETS_MAX     16
#define CONNECTIONS_MAX 500 /* below the usual limit of 1024 descriptors */
/* When all places are taken, a host with so many gives up one of its own. */
#define SHARE (CONNECTIONS_MAX / 4)
/* new connections accepted in a row */
#define ACCEPTS_MAX 64
#define RESPONSE_MS 5000
#define RETRY_MS    100

struct connection {
	int fd; /* -1: unused */
	struct in6_addr source;
	struct moment until;
	size_t nrequest;
	char request[HTTP_REQUEST_MAX];
	char *response; /* NULL while the request is received */
	size_t nresponse, nsent;
};

static struct connection connections[CONNECTIONS_MAX];
static const char *default_database;

static void
end(struct connection *connection)
{
	close(connection->fd);
	free(connection->response);
	connection->fd = -1;
	connection->response = NULL;
}

static void
send_response(struct connection *connection)
{
	ssize_t n =
	    send(connection->fd, connection->response + connection->nsent,
		connection->nresponse - connection->nsent, MSG_NOSIGNAL);

	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (n > 0)
		connection->nsent += (size_t)n;
	if (n < 0 || connection->nsent == connection->nresponse)
		end(connection);
}

static void
respond(struct connection *connection, const char *request)
{
	connection->response =
	    health_answer(request, default_database, &connection->nresponse);
	connection->nsent = 0;
	connection->until = moment_after(moment_now(), RESPONSE_MS);
	if (connection->response != NULL)
		send_response(connection);
	else
		end(connection);
}

static void
receive(struct connection *connection)
{
	char *text = connection->request;
	ssize_t n = recv(connection->fd, text + connection->nrequest,
	    HTTP_REQUEST_MAX - 1 - connection->nrequest, 0);

	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (n < 0) {
		end(connection);
		return;
	}
	connection->nrequest += (size_t)n;
	text[connection->nrequest] = '\0';
	if (http_request_is_whole(text, connection->nrequest))
		respond(connection,
		    strlen(text) == connection->nrequest ? text : "");
	else if (n == 0 || connection->nrequest == HTTP_REQUEST_MAX - 1)
		respond(connection, "");
}

static void
proceed(struct connection *connection)
{
	if (connection->response == NULL)
		receive(connection);
	else
		send_response(connection);
}

static void
expire(struct connection *connection)
{
	if (connection->response == NULL)
		respond(connection, "");
	else
		end(connection);
}

static bool
is_older(const struct connection *a, const struct connection *b)
{
	if ((a->response == NULL) != (b->response == NULL))
		return a->response == NULL;
	return a->until.ms < b->until.ms;
}

/* source NULL: any host. */
static bool
is_open_from(const struct connection *connection, const struct in6_addr *source)
{
	return connection->fd >= 0 &&
	       (source == NULL ||
		   memcmp(&connection->source, source, sizeof(*source)) == 0);
}

/* Closes the source's oldest connection that has not sent its request yet or,
 * if all have, its oldest one.  Returns the place, or NULL if none is open. */
static struct connection *
end_oldest_idle(const struct in6_addr *source)
{
	struct connection *oldest = NULL;

	for (size_t i = 0; i < CONNECTIONS_MAX; i++)
		if (is_open_from(&connections[i], source) &&
		    (oldest == NULL || is_older(&connections[i], oldest)))
			oldest = &connections[i];
	if (oldest != NULL)
		end(oldest);
	return oldest;
}

static struct connection *
find_place(const struct in6_addr *source)
{
	unsigned nown = 0;

	for (size_t i = 0; i < CONNECTIONS_MAX; i++) {
		if (connections[i].fd < 0)
			return &connections[i];
		nown += is_open_from(&connections[i], source);
	}
	return end_oldest_idle(nown >= SHARE ? source : NULL);
}

/* An IPv4 address fills the first bytes. */
static struct in6_addr
source_of(int fd)
{
	union {
		struct sockaddr any;
		struct sockaddr_in v4;
		struct sockaddr_in6 v6;
	} peer = { .v6 = { 0 } };
	struct in6_addr source = IN6ADDR_ANY_INIT;
	socklen_t size = sizeof(peer);

	(void)getpeername(fd, &peer.any, &size);
	if (peer.any.sa_family == AF_INET6)
		source = peer.v6.sin6_addr;
	else if (peer.any.sa_family == AF_INET)
		memcpy(&source, &peer.v4.sin_addr, sizeof(peer.v4.sin_addr));
	return source;
}

static void
begin(int fd)
{
	const struct in6_addr source = source_of(fd);
	struct connection *connection = find_place(&source);

	if (connection == NULL) {
		close(fd);
		return;
	}
	connection->fd = fd;
	connection->source = source;
	connection->until =
	    moment_after(moment_now(), HEALTH_SERVER_REQUEST_MS);
	connection->nrequest = 0;
	/* The request has usually arrived with the connection. */
	receive(connection);
}

static void
accept_waiting(int listener)
{
	for (int i = 0; i < ACCEPTS_MAX; i++) {
		int fd =
		    accept4(listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);

		if (fd >= 0)
			begin(fd);
		else if (errno == EMFILE || errno == ENFILE ||
			 errno == ENOBUFS || errno == ENOMEM) {
			if (end_oldest_idle(NULL) == NULL)
				(void)poll(NULL, 0, RETRY_MS);
			return;
		} else if (errno == EAGAIN)
			return;
	}
}

/* Returns the time until the next connection expires, or -1 if none is open. */
static int
watch(struct pollfd *fds)
{
	struct moment now = moment_now();
	int64_t least = -1;

	for (size_t i = 0; i < CONNECTIONS_MAX; i++) {
		const struct connection *connection = &connections[i];
		int64_t left = moment_left_ms(connection->until, now);

		fds[i].fd = connection->fd;
		fds[i].events = connection->response == NULL ? POLLIN : POLLOUT;
		if (connection->fd >= 0 && (least < 0 || left < least))
			least = left;
	}
	return (int)least;
}

static void
serve(const struct pollfd *fds)
{
	for (size_t i = 0; i < CONNECTIONS_MAX; i++) {
		struct connection *connection = &connections[i];

		if (connection->fd < 0)
			continue;
		if (fds[i].revents != 0)
			proceed(connection);
		else if (moment_left_ms(connection->until, moment_now()) == 0)
			expire(connection);
	}
}

int
health_server_sockets(void)
{
	const char *pid = getenv("LISTEN_PID"), *count = getenv("LISTEN_FDS");
	socklen_t size = sizeof(int);
	int listens = 0, n;

	if (pid == NULL || count == NULL ||
	    strtol(pid, NULL, 10) != (long)getpid() ||
	    getsockopt(SOCKETS_FROM, SOL_SOCKET, SO_ACCEPTCONN, &listens,
		&size) != 0 ||
	    listens == 0)
		return 0;
	n = (int)strtol(count, NULL, 10);
	return n < SOCKETS_MAX ? n : SOCKETS_MAX;
}

/* The kernel keeps a response that the client does not read, also after the
 * connection was closed here.  Connections inherit the time after which it
 * drops it. */
static void
prepare_listener(int listener)
{
	const unsigned int timeout_ms = RESPONSE_MS;

	(void)fcntl(listener, F_SETFL, O_NONBLOCK);
	(void)setsockopt(listener, IPPROTO_TCP, TCP_USER_TIMEOUT, &timeout_ms,
	    sizeof(timeout_ms));
}

void
health_server_run(int nsockets, const char *database)
{
	static struct pollfd fds[CONNECTIONS_MAX + SOCKETS_MAX];
	struct pollfd *listeners = &fds[CONNECTIONS_MAX];

	default_database = database;
	for (size_t i = 0; i < CONNECTIONS_MAX; i++)
		connections[i].fd = -1;
	for (int i = 0; i < nsockets; i++) {
		listeners[i].fd = SOCKETS_FROM + i;
		listeners[i].events = POLLIN;
		prepare_listener(listeners[i].fd);
	}
	for (;;) {
		int n =
		    poll(fds, CONNECTIONS_MAX + (nfds_t)nsockets, watch(fds));

		if (n < 0 && errno != EINTR)
			return;
		if (n < 0)
			continue;
		serve(fds);
		for (int i = 0; i < nsockets; i++)
			if (listeners[i].revents != 0)
				accept_waiting(listeners[i].fd);
	}
}

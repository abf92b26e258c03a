/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_health.c - gaussha health, which serves load balancers: on sockets
 * that systemd has opened, or one request on standard input.
 *
 * Idle connections cannot block others: a request must arrive within a second,
 * and if there are too many connections the oldest is closed.  While the server
 * waits for the keeper's status it does nothing else, because it cannot respond
 * without it.
 */
#include <errno.h>
#include <fcntl.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/status/health_http.h"
#include "cli/subcommand.h"
#include "cli/terminal/output.h"
#include "lib/moment.h"
#include "lib/why.h"

/* The first descriptor from systemd; see sd_listen_fds(3). */
#define SOCKETS_FROM    3
#define SOCKETS_MAX     16
#define CONNECTIONS_MAX 500 /* below the usual limit of 1024 descriptors */
/*
 * When all CONNECTIONS_MAX slots are in use, a new connection from a host that
 * already has this many connections replaces one of that host's.
 */
#define SHARE (CONNECTIONS_MAX / 4)
/* The most connections that are accepted in a row. */
#define ACCEPTS_MAX 64
#define REQUEST_MS  1000 /* time for a client to send its whole request */
#define RESPONSE_MS 5000
#define RETRY_MS    100

struct health_connection {
	int fd; /* -1: unused */
	struct in6_addr source;
	struct moment until;
	size_t nrequest;
	char request[HTTP_REQUEST_MAX];
	char *response; /* NULL while the request is received */
	size_t nresponse, nsent;
};

static struct health_connection connections[CONNECTIONS_MAX];
static const char *default_database;

static void
close_connection(struct health_connection *connection)
{
	close(connection->fd);
	free(connection->response);
	connection->fd = -1;
	connection->response = NULL;
}

static void
send_response(struct health_connection *connection)
{
	ssize_t n =
	    send(connection->fd, connection->response + connection->nsent,
		connection->nresponse - connection->nsent, MSG_NOSIGNAL);

	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (n > 0)
		connection->nsent += (size_t)n;
	if (n < 0 || connection->nsent == connection->nresponse)
		close_connection(connection);
}

static void
respond(struct health_connection *connection, const char *request)
{
	connection->response =
	    health_respond(request, default_database, &connection->nresponse);
	connection->nsent = 0;
	connection->until = moment_after(moment_now(), RESPONSE_MS);
	if (connection->response != NULL)
		send_response(connection);
	else
		close_connection(connection);
}

static void
receive(struct health_connection *connection)
{
	char *text = connection->request;
	ssize_t n = recv(connection->fd, text + connection->nrequest,
	    HTTP_REQUEST_MAX - 1 - connection->nrequest, 0);

	if (n < 0 && (errno == EAGAIN || errno == EINTR))
		return;
	if (n < 0) {
		close_connection(connection);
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
proceed(struct health_connection *connection)
{
	if (connection->response == NULL)
		receive(connection);
	else
		send_response(connection);
}

static void
expire(struct health_connection *connection)
{
	if (connection->response == NULL)
		respond(connection, "");
	else
		close_connection(connection);
}

static bool
is_older(const struct health_connection *a, const struct health_connection *b)
{
	if ((a->response == NULL) != (b->response == NULL))
		return a->response == NULL;
	return a->until.ms < b->until.ms;
}

/*
 * Returns true if the connection is open and comes from the address "source",
 * or from any host if "source" is NULL.
 */
static bool
is_open_from(
    const struct health_connection *connection, const struct in6_addr *source)
{
	return connection->fd >= 0 &&
	       (source == NULL ||
		   memcmp(&connection->source, source, sizeof(*source)) == 0);
}

/*
 * Closes the oldest connection from the address "source" that has not sent its
 * request yet or, if all have, the oldest one. Returns the freed slot, or NULL
 * if no connection is open.
 */
static struct health_connection *
close_oldest_idle(const struct in6_addr *source)
{
	struct health_connection *oldest = NULL;

	for (size_t i = 0; i < CONNECTIONS_MAX; i++)
		if (is_open_from(&connections[i], source) &&
		    (oldest == NULL || is_older(&connections[i], oldest)))
			oldest = &connections[i];
	if (oldest != NULL)
		close_connection(oldest);
	return oldest;
}

static struct health_connection *
find_slot(const struct in6_addr *source)
{
	unsigned nown = 0;

	for (size_t i = 0; i < CONNECTIONS_MAX; i++) {
		if (connections[i].fd < 0)
			return &connections[i];
		nown += is_open_from(&connections[i], source);
	}
	return close_oldest_idle(nown >= SHARE ? source : NULL);
}

/* Returns the client's address.  An IPv4 address fills the first four bytes. */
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
open_connection(int fd)
{
	const struct in6_addr source = source_of(fd);
	struct health_connection *connection = find_slot(&source);

	if (connection == NULL) {
		close(fd);
		return;
	}
	connection->fd = fd;
	connection->source = source;
	connection->until = moment_after(moment_now(), REQUEST_MS);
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
			open_connection(fd);
		else if (errno == EMFILE || errno == ENFILE ||
			 errno == ENOBUFS || errno == ENOMEM) {
			if (close_oldest_idle(NULL) == NULL)
				(void)poll(NULL, 0, RETRY_MS);
			return;
		} else if (errno == EAGAIN)
			return;
	}
}

/*
 * Fills in the descriptors for poll(). Returns the time until the next
 * connection expires, or -1 if none is open.
 */
static int
fill_poll_set(struct pollfd *fds)
{
	struct moment now = moment_now();
	int64_t least = -1;

	for (size_t i = 0; i < CONNECTIONS_MAX; i++) {
		const struct health_connection *connection = &connections[i];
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
		struct health_connection *connection = &connections[i];

		if (connection->fd < 0)
			continue;
		if (fds[i].revents != 0)
			proceed(connection);
		else if (moment_left_ms(connection->until, moment_now()) == 0)
			expire(connection);
	}
}

/* Returns the number of listening sockets from systemd, or 0 if the process was
 * started for a single connection. */
static int
count_listeners(void)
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

/* Sets TCP_USER_TIMEOUT, which accepted connections inherit.  Otherwise the
 * kernel would keep a response that the client does not read, even after
 * close(). */
static void
prepare_listener(int listener)
{
	const unsigned int timeout_ms = RESPONSE_MS;

	(void)fcntl(listener, F_SETFL, O_NONBLOCK);
	(void)setsockopt(listener, IPPROTO_TCP, TCP_USER_TIMEOUT, &timeout_ms,
	    sizeof(timeout_ms));
}

/* Serves connections in an endless loop. Returns only if poll() fails. */
static void
run_server(int nsockets, const char *database)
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
		int n = poll(fds, CONNECTIONS_MAX + (nfds_t)nsockets,
		    fill_poll_set(fds));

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

/*
 * Reads one HTTP request from standard input. Returns false if it is too long,
 * or incomplete after the timeout.
 */
static bool
read_request(char *text, size_t size)
{
	struct moment until = moment_after(moment_now(), REQUEST_MS);
	struct pollfd wait = { STDIN_FILENO, POLLIN, 0 };
	size_t n = 0;

	while (!http_request_is_whole(text, n)) {
		ssize_t more;

		if (n + 1 == size ||
		    poll(&wait, 1, (int)moment_left_ms(until, moment_now())) <=
			0)
			return false;
		more = read(STDIN_FILENO, text + n, size - 1 - n);
		if (more <= 0)
			return false;
		n += (size_t)more;
		text[n] = '\0';
	}
	return strlen(text) == n;
}

static int
serve_one(const char *database)
{
	static char text[HTTP_REQUEST_MAX];
	size_t size;
	char *response = health_respond(
	    read_request(text, sizeof(text)) ? text : "", database, &size);

	if (response == NULL)
		return 1;
	fwrite(response, 1, size, stdout);
	free(response);
	return 0;
}

static int
serve_all(int nsockets, const char *database)
{
	struct why why;

	run_server(nsockets, database);
	why_set(&why, "cannot wait for connections: %s", strerror(errno));
	return output_failure(&why);
}

int
command_health(const struct arguments *arguments)
{
	int nsockets = count_listeners();
	struct why why;

	if (nsockets > 0)
		return serve_all(nsockets, arguments->operand);
	if (!isatty(STDIN_FILENO))
		return serve_one(arguments->operand);
	why_set(&why,
	    "health reads a load balancer's HTTP request from standard input, such as \"GET /primary HTTP/1.0\" and an empty line");
	(void)output_failure(&why);
	return STATUS_USAGE;
}

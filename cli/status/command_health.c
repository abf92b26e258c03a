/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <errno.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/arguments.h"
#include "cli/status/health_http.h"
#include "cli/status/health_server.h"
#include "cli/status/http_request.h"
#include "cli/subcommand.h"
#include "cli/tell.h"
#include "lib/moment.h"
#include "lib/why.h"

/* Returns false if the request is too long, or incomplete after the timeout. */
static bool
receive(char *text, size_t size)
{
	struct moment until =
	    moment_after(moment_now(), HEALTH_SERVER_REQUEST_MS);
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
	char *response = health_answer(
	    receive(text, sizeof(text)) ? text : "", database, &size);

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

	health_server_run(nsockets, database);
	why_set(&why, "cannot wait for connections: %s", strerror(errno));
	return tell_failure(&why);
}

int
command_health(const struct arguments *arguments)
{
	int nsockets = health_server_sockets();
	struct why why;

	if (nsockets > 0)
		return serve_all(nsockets, arguments->operand);
	if (!isatty(STDIN_FILENO))
		return serve_one(arguments->operand);
	why_set(&why,
	    "health reads a load balancer's HTTP request from standard input, such as \"GET /primary HTTP/1.0\" and an empty line");
	(void)tell_failure(&why);
	return STATUS_USAGE;
}

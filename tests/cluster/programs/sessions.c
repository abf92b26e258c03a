/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sessions.c - a crowd of clients, for tests.
 *
 * usage: sessions COUNT SQL CONNINFO
 * Opens COUNT sessions, or as many as it gets, one after the other, and prints
 * "N opened" and why there are no more.  Each then asks SQL again and again, if
 * there is any, until all of them were closed by the server or we are ended.
 */
#include <libpq-fe.h>
#include <poll.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static PGconn **sessions;
static struct pollfd *waits;

static unsigned
open_all(unsigned count, const char *conninfo)
{
	unsigned n;

	for (n = 0; n < count; n++) {
		sessions[n] = PQconnectdb(conninfo);
		if (PQstatus(sessions[n]) == CONNECTION_OK)
			continue;
		printf("%u opened: %s\n", n,
		    strtok(PQerrorMessage(sessions[n]), "\n"));
		PQfinish(sessions[n]);
		return n;
	}
	printf("%u opened\n", n);
	return n;
}

/* False when the server has closed it. */
static bool
take(PGconn *session, const char *sql)
{
	if (!PQconsumeInput(session))
		return false;
	while (!PQisBusy(session)) {
		PGresult *result = PQgetResult(session);

		if (result == NULL)
			return sql[0] == '\0' || PQsendQuery(session, sql);
		PQclear(result);
	}
	return true;
}

int
main(int argc, char **argv)
{
	unsigned count = argc == 4 ? (unsigned)strtoul(argv[1], NULL, 10) : 0;
	unsigned n, left;

	if (count == 0) {
		fprintf(stderr, "usage: sessions COUNT SQL CONNINFO\n");
		return 2;
	}
	sessions = calloc(count, sizeof(*sessions));
	waits = calloc(count, sizeof(*waits));
	if (sessions == NULL || waits == NULL)
		return 1;
	left = n = open_all(count, argv[3]);
	fflush(stdout);
	for (unsigned i = 0; i < n; i++) {
		waits[i] = (struct pollfd){ PQsocket(sessions[i]), POLLIN, 0 };
		if (argv[2][0] != '\0')
			(void)PQsendQuery(sessions[i], argv[2]);
	}
	while (left > 0 && poll(waits, n, -1) > 0)
		for (unsigned i = 0; i < n; i++)
			if (waits[i].revents != 0 &&
			    !take(sessions[i], argv[2])) {
				waits[i].fd = -1;
				left--;
			}
	return 0;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/caller.h"

#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <utmpx.h>

/* With sudo, SUDO_USER names the original user.  The name is informational and
 * grants nothing. */
static const char *
name_of_caller(void)
{
	const char *name = getenv("SUDO_USER");
	const struct passwd *user;

	if (name != NULL && name[0] != '\0')
		return name;
	user = getpwuid(getuid());
	return user == NULL ? "an unknown user" : user->pw_name;
}

/* Looks up the terminal's remote host in utmp. */
static void
host_of_terminal(char *ret_host, size_t size)
{
	static const char devices[] = "/dev/";
	const char *terminal = ttyname(STDIN_FILENO);
	struct utmpx wanted = { 0 };
	const struct utmpx *found;

	if (terminal == NULL ||
	    strncmp(terminal, devices, sizeof(devices) - 1) != 0)
		return;
	(void)snprintf(wanted.ut_line, sizeof(wanted.ut_line), "%.31s",
	    terminal + sizeof(devices) - 1);
	setutxent();
	found = getutxline(&wanted);
	if (found != NULL)
		snprintf(ret_host, size, "%.*s", (int)size - 1, found->ut_host);
	endutxent();
}

/* Finds the host from which the user is connected.  sudo removes
 * SSH_CONNECTION, and without a terminal there is no utmp entry, so try both.
 */
static void
host_of_caller(char *ret_host, size_t size)
{
	const char *connection = getenv("SSH_CONNECTION");

	ret_host[0] = '\0';
	if (connection != NULL && connection[0] != '\0')
		snprintf(ret_host, size, "%.*s", (int)strcspn(connection, " "),
		    connection);
	else
		host_of_terminal(ret_host, size);
}

void
caller_cause(const char *what, char *ret_cause, size_t size)
{
	char host[64];

	host_of_caller(host, sizeof(host));
	snprintf(ret_cause, size, "gaussha %s, by %s%s%s", what,
	    name_of_caller(), host[0] == '\0' ? "" : " from ", host);
}

bool
caller_confirms(const char *question, const char *word)
{
	char line[128];

	fprintf(stderr, "%s ", question);
	(void)fflush(stderr);
	if (fgets(line, sizeof(line), stdin) == NULL) {
		fputc('\n', stderr);
		return false;
	}
	line[strcspn(line, "\n")] = '\0';
	return strcmp(line, word) == 0;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/inquiry.h"

#include <errno.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <utmpx.h>

#include "cli/cluster/status_excerpt.h"
#include "lib/account.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"
#include "protocol/keeper_socket.h"

static char text[ANSWER_TEXT_MAX + 1];

/* Reduces the keeper's reply to one database, if one is named.  n is the length
 * of the reply, as read through keeper_socket.h. */
static bool
select_database(ssize_t n, const char *database, struct why *why)
{
	if (n == 0)
		why_set(why, "the keeper (gausshad) did not answer in time");
	else if (database[0] != '\0' && !status_excerpt_make(text, database))
		why_set(why, "the keeper knows no database of this name");
	else
		return true;
	return false;
}

static void
explain_denial(struct why *why)
{
	struct account user;

	if (!account_find(geteuid(), &user))
		return;
	if (account_is_member(user.name, ACCOUNT_STATUS_GROUP))
		why_set(why,
		    "this session does not have the group " ACCOUNT_STATUS_GROUP
		    " yet: log in again as %s",
		    user.name);
	else
		why_set(why,
		    "%s may not read the cluster's state: run \"gpasswd -a %s " ACCOUNT_STATUS_GROUP
		    "\" as root, then log in again",
		    user.name, user.name);
}

/*
 * Users other than root first try the keeper's read-only sockets. If that fails
 * they send a request, which members of the group haclient may do.
 */
bool
inquiry_text(enum request_kind kind, const char *database,
    const char **ret_text, struct why *why)
{
	ssize_t n = -ENOENT;

	*ret_text = text;
	if (geteuid() != 0 && kind == REQUEST_STATUS)
		n = keeper_socket_read_status(text, sizeof(text));
	else if (geteuid() != 0 && kind == REQUEST_HISTORY)
		n = keeper_socket_read_history(text, sizeof(text));
	if (n >= 0)
		return select_database(n, database, why);
	if (keeper_read_json(kind, database, text, why))
		return true;
	if (n == -EACCES && why_code(why) == WHY_DENIED)
		explain_denial(why);
	return false;
}

bool
inquiry_status(
    const char *database, struct keeper_status *ret_status, struct why *why)
{
	const char *reply;

	return inquiry_text(REQUEST_STATUS, database, &reply, why) &&
	       keeper_status_parse(reply, ret_status, why);
}

bool
inquiry_history(
    const char *database, struct keeper_history *ret_history, struct why *why)
{
	const char *reply;

	return inquiry_text(REQUEST_HISTORY, database, &reply, why) &&
	       keeper_history_parse(reply, ret_history, why);
}

/*
 * Returns the name of the user who typed the command; with sudo that is
 * SUDO_USER. The name is only displayed, and grants no rights.
 */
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
inquiry_describe_caller(const char *what, char *ret_cause, size_t size)
{
	char host[64];

	host_of_caller(host, sizeof(host));
	snprintf(ret_cause, size, "gaussha %s, by %s%s%s", what,
	    name_of_caller(), host[0] == '\0' ? "" : " from ", host);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/inquiry.h"

#include <errno.h>
#include <glib.h>
#include <pwd.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>
#include <utmpx.h>

#include "lib/account.h"
#include "lib/text.h"
#include "lib/why.h"
#include "protocol/keeper_calls.h"
#include "protocol/keeper_socket.h"

/* The keeper's JSON has no blanks between its values. */
#define LIST "\"databases\":["

/* Returns the end of the object or list that begins here. */
static char *
find_end(char *at)
{
	unsigned depth = 0;
	bool is_quoted = false;

	for (; *at != '\0'; at++) {
		if (*at == '"')
			is_quoted = !is_quoted;
		else if (is_quoted)
			at += *at == '\\' && at[1] != '\0';
		else if (*at == '{' || *at == '[')
			depth++;
		else if ((*at == '}' || *at == ']') && --depth == 0)
			return at + 1;
	}
	return at;
}

bool
inquiry_excerpt(char *text, const char *database)
{
	char wanted[REQUEST_NAME_MAX + 16];
	char *list = strstr(text, LIST), *element, *end;
	size_t n;

	if (list == NULL)
		return false;
	list += strlen(LIST);
	TEXT_FORMAT(wanted, "{\"name\":\"%s\",", database);
	for (element = list; *element == '{'; element = end + (*end == ',')) {
		end = find_end(element);
		if (strncmp(element, wanted, strlen(wanted)) != 0)
			continue;
		n = (size_t)(end - element);
		end = find_end(list - 1) - 1;
		memmove(list, element, n);
		memmove(list + n, end, strlen(end) + 1);
		return true;
	}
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
	static char text[ANSWER_TEXT_MAX + 1];
	ssize_t n = -ENOENT;

	*ret_text = text;
	if (geteuid() != 0 && kind == REQUEST_STATUS)
		n = keeper_socket_read_status(text, sizeof(text));
	else if (geteuid() != 0 && kind == REQUEST_HISTORY)
		n = keeper_socket_read_history(text, sizeof(text));
	if (n == 0)
		return why_fail(
		    why, "the keeper (gausshad) did not answer in time");
	if (n > 0)
		return database[0] == '\0' || inquiry_excerpt(text, database) ||
		       why_fail(
			   why, "the keeper knows no database of this name");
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

/* Returns the host from which the user is connected, or "". sudo removes
 * SSH_CONNECTION, and without a terminal there is no utmp entry, so try both.
 */
static char *
host_of_caller(void)
{
	const char *connection = getenv("SSH_CONNECTION");
	const char *terminal = ttyname(STDIN_FILENO);
	struct utmpx wanted = { 0 };
	const struct utmpx *found;
	char *host;

	if (connection != NULL && connection[0] != '\0')
		return g_strndup(connection, strcspn(connection, " "));
	if (terminal == NULL || !text_starts(terminal, "/dev/"))
		return g_strdup("");
	(void)TEXT_FORMAT(wanted.ut_line, "%.31s", terminal + strlen("/dev/"));
	setutxent();
	found = getutxline(&wanted);
	host = g_strndup(
	    found != NULL ? found->ut_host : "", sizeof(found->ut_host));
	endutxent();
	return host;
}

void
inquiry_describe_caller(const char *what, char *ret_cause, size_t size)
{
	g_autofree char *host = host_of_caller();

	snprintf(ret_cause, size, "gaussha %s, by %s%s%.63s", what,
	    name_of_caller(), host[0] == '\0' ? "" : " from ", host);
}

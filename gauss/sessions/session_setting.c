/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * session_setting.c - reads and changes a server's settings by SQL.
 */
#include <stdio.h>
#include <string.h>

#include "gauss/sessions/session.h"
#include "lib/why.h"

struct value {
	char *text;
	size_t size;
};

/* Setting names cannot be quoted in these statements, so check them first. */
bool
session_setting_is_name(const char *name)
{
	return name[0] != '\0' &&
	       name[strspn(name, "abcdefghijklmnopqrstuvwxyz"
				 "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
				 "0123456789_.")] == '\0' &&
	       strlen(name) < 64;
}

static bool
parse_value_row(void *context, const char *const columns[])
{
	struct value *value = context;

	if (columns[0] == NULL || strlen(columns[0]) >= value->size)
		return false;
	strcpy(value->text, columns[0]);
	return true;
}

bool
session_setting(struct session *session, struct moment deadline,
    const char *name, char *ret_value, size_t size, struct why *why)
{
	struct value value = { ret_value, size };
	char sql[128];

	if (!session_setting_is_name(name))
		return why_fail(
		    why, "%.64s is not the name of a setting", name);
	snprintf(sql, sizeof(sql), "show %s", name);
	return session_ask(
	    session, deadline, sql, 1, parse_value_row, &value, why);
}

bool
session_alter_system(struct session *session, struct moment deadline,
    const char *name, const char *value, struct why *why)
{
	/* The server accepts at most 1024 bytes. */
	char literal[2100], sql[2200];

	if (!session_setting_is_name(name))
		return why_fail(
		    why, "%.64s is not the name of a setting", name);
	if (!session_quote(session, value, literal, sizeof(literal)))
		return why_fail(
		    why, "%s cannot have the value %.128s", name, value);
	snprintf(sql, sizeof(sql), "alter system set %s = %s", name, literal);
	return session_execute(session, deadline, sql, why);
}

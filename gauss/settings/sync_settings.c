/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/sync_settings.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "gauss/instance.h"
#include "gauss/sessions/session.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/conf_file.h"
#include "lib/array.h"
#include "lib/text.h"
#include "lib/why.h"

struct bypass {
	enum sync_settings_bypass bypass;
	const char *text;
	/* The setting to correct; NULL if only a restart helps. */
	const char *setting;
	/* The value with which commits wait for standbys again. */
	const char *value;
};

static const struct bypass bypasses_known[] = {
	{ SYNC_SETTINGS_MOST_AVAILABLE, "most_available_sync is on",
	    "most_available_sync", "off" },
	{ SYNC_SETTINGS_COMMIT_LEVEL, "synchronous_commit is below on",
	    "synchronous_commit", "on" },
	{ SYNC_SETTINGS_NO_STREAM, "enable_stream_replication is off",
	    "enable_stream_replication", "on" },
	{ SYNC_SETTINGS_NO_SENDERS, "max_wal_senders is 0", NULL, NULL },
	{ SYNC_SETTINGS_NORMAL_MODE, "it runs as Normal, without replication",
	    NULL, NULL },
};

#define NBYPASSES (sizeof(bypasses_known) / sizeof(bypasses_known[0]))

const char *
sync_settings_text(unsigned bypasses, char *buf, size_t size)
{
	buf[0] = '\0';
	for (size_t i = 0; i < NBYPASSES; i++)
		if ((bypasses & (unsigned)bypasses_known[i].bypass) != 0)
			text_append(buf, size, "%s%s",
			    buf[0] != '\0' ? _(" and ") : "",
			    bypasses_known[i].text);
	return buf;
}

enum sync_column {
	COLUMN_NAMES,
	COLUMN_MOST_AVAILABLE,
	COLUMN_COMMIT_LEVEL,
	COLUMN_STREAM,
	COLUMN_SENDERS,
};

/* Returns true if a commit waits until a standby has it on disk. With
 * "remote_receive" and "remote_write", a standby acknowledges a commit that is
 * only in its memory. */
static bool
is_level_enough(const char *level)
{
	return strcmp(level, "on") == 0 || strcmp(level, "remote_apply") == 0;
}

bool
sync_settings_read(const char *const columns[SYNC_SETTINGS_COLUMNS],
    struct sync_settings *ret_guard)
{
	unsigned bypasses = 0;

	for (int i = 0; i < SYNC_SETTINGS_COLUMNS; i++)
		if (columns[i] == NULL)
			return false;
	if (strlen(columns[COLUMN_NAMES]) >= sizeof(ret_guard->names))
		return false;
	if (strcmp(columns[COLUMN_MOST_AVAILABLE], "off") != 0)
		bypasses |= SYNC_SETTINGS_MOST_AVAILABLE;
	if (!is_level_enough(columns[COLUMN_COMMIT_LEVEL]))
		bypasses |= SYNC_SETTINGS_COMMIT_LEVEL;
	if (strcmp(columns[COLUMN_STREAM], "on") != 0)
		bypasses |= SYNC_SETTINGS_NO_STREAM;
	if (strcmp(columns[COLUMN_SENDERS], "0") == 0)
		bypasses |= SYNC_SETTINGS_NO_SENDERS;
	strcpy(ret_guard->names, columns[COLUMN_NAMES]);
	ret_guard->awaits_replay =
	    strcmp(columns[COLUMN_COMMIT_LEVEL], "remote_apply") == 0;
	ret_guard->bypasses = bypasses;
	return true;
}

static bool
parse_settings_row(void *context, const char *const columns[])
{
	return sync_settings_read(columns, context);
}

bool
sync_settings_is_file_level_enough(const struct instance *instance)
{
	struct conf_setting setting = { .name = "synchronous_commit" };

	if (!conf_file_read(instance, "postgresql.conf", &setting, 1, NULL))
		return false;
	return !setting.found ||
	       text_has_word_any_case(
		   "on remote_apply true yes 1", setting.value);
}

/*
 * Clears the bit SYNC_SETTINGS_COMMIT_LEVEL (synchronous_commit is too low) if
 * only this session has the low value. ALTER ROLE and ALTER DATABASE can set
 * another synchronous_commit for some sessions, possibly including this one.
 * That is a client's own choice and does not affect other sessions, so check
 * the level in postgresql.conf instead.
 */
static bool
ignore_session_level(const struct instance *instance, struct session *session,
    struct moment deadline, struct sync_settings *settings, struct why *why)
{
	struct session_value source;

	if (!session_ask_value(session, deadline,
		"select source from pg_settings"
		" where name = 'synchronous_commit'",
		&source, why))
		return false;
	if (text_matches_any(source.text,
		TEXT_LIST("user", "database", "database user"), 0) &&
	    sync_settings_is_file_level_enough(instance))
		settings->bypasses &= ~(unsigned)SYNC_SETTINGS_COMMIT_LEVEL;
	return true;
}

/*
 * Queries pg_settings only if synchronous_commit seems too low, because that
 * view generates hundreds of rows.
 */
bool
sync_settings_observe(const struct instance *instance, struct session *session,
    struct moment deadline, struct sync_settings *ret_guard, struct why *why)
{
	return session_ask(session, deadline,
		   "select current_setting('synchronous_standby_names'),"
		   " current_setting('most_available_sync'),"
		   " current_setting('synchronous_commit'),"
		   " current_setting('enable_stream_replication'),"
		   " current_setting('max_wal_senders')",
		   SYNC_SETTINGS_COLUMNS, parse_settings_row, ret_guard, why) &&
	       ((ret_guard->bypasses & SYNC_SETTINGS_COMMIT_LEVEL) == 0 ||
		   ignore_session_level(
		       instance, session, deadline, ret_guard, why));
}

/*
 * Reloads the settings until none of them lets a commit skip the standbys. One
 * reload may not suffice, because the server skips it if postgresql.conf is
 * locked at that moment.
 */
static bool
await_closed(const struct instance *instance, struct session *session,
    struct moment deadline, struct why *why)
{
	char text[128];
	struct sync_settings settings;

	do {
		if (!conf_change_reload(instance, why))
			return false;
		(void)poll(NULL, 0, CONF_CHANGE_RELOADED_MS);
		if (!sync_settings_observe(
			instance, session, deadline, &settings, why))
			return false;
		if (settings.bypasses == 0)
			return conf_change_reload_again(instance, why);
	} while (moment_until_ms(deadline) > CONF_CHANGE_RELOADED_MS);
	return why_fail(why, "%s, though postgresql.conf says otherwise",
	    sync_settings_text(settings.bypasses, text, sizeof(text)));
}

bool
sync_settings_close(const struct instance *instance, struct session *session,
    struct moment deadline, unsigned bypasses, struct why *why)
{
	EACH_OF (bypass, bypasses_known, NBYPASSES) {
		if ((bypasses & (unsigned)bypass->bypass) == 0)
			continue;
		if (bypass->setting == NULL)
			return why_fail(why, "%s, which only a restart changes",
			    bypass->text);
		if (!conf_change(instance, bypass->setting, bypass->value,
			deadline, why))
			return false;
	}
	return bypasses == 0 || await_closed(instance, session, deadline, why);
}

enum names_token {
	TOKEN_END = '\0',
	TOKEN_COMMA = ',',
	TOKEN_OPEN = '(',
	TOKEN_CLOSE = ')',
	TOKEN_NAME = 256,
	TOKEN_NUMBER, /* digits: a count, or the name of a standby */
	TOKEN_ANY,
	TOKEN_FIRST,
	TOKEN_JUNK,
};

/* The tokenizer, one token ahead of the parser. */
struct names_reader {
	const char *rest; /* text after the token */
	enum names_token token;
	char text[SYNC_NAME_MAX]; /* the name or number */
};

/* Returns the length of a name without quotes. Every byte outside of ASCII is a
 * letter. */
static size_t
span_name(const char *p)
{
	size_t n = 0;

	while ((unsigned char)p[n] >= 0x80 ||
	       (p[n] != '\0' && strchr(TEXT_ALNUM "_-./$", p[n]) != NULL))
		n++;
	return strchr("-./$", p[0]) != NULL ? 0 : n;
}

/* Reads a quoted name, in which "" is a quote. Returns TOKEN_JUNK if the
 * closing quote is missing or the name is too long. */
static enum names_token
read_quoted(struct names_reader *reader)
{
	const char *p = reader->rest + 1;
	size_t n = 0;

	for (;; p++) {
		if (*p == '"' && *++p != '"')
			break;
		if (*p == '\0' || n == SYNC_NAME_MAX - 1)
			return TOKEN_JUNK;
		reader->text[n++] = *p;
	}
	reader->text[n] = '\0';
	reader->rest = p;
	return n > 0 ? TOKEN_NAME : TOKEN_JUNK;
}

static enum names_token
read_token(struct names_reader *reader)
{
	const char *p = reader->rest;
	const size_t ndigits = strspn(p, TEXT_DIGITS);
	const size_t n = ndigits > 0 ? ndigits : *p == '*' ? 1 : span_name(p);

	if (*p == '"')
		return read_quoted(reader);
	reader->rest += n > 0 ? n : *p != '\0';
	if (n == 0)
		return strchr(",()", *p) != NULL ? (enum names_token)p[0]
						 : TOKEN_JUNK;
	if (!text_copy_part(reader->text, SYNC_NAME_MAX, p, n))
		return TOKEN_JUNK;
	/* As in openGauss, keywords must be upper case. */
	if (strcmp(reader->text, "ANY") == 0)
		return TOKEN_ANY;
	if (strcmp(reader->text, "FIRST") == 0)
		return TOKEN_FIRST;
	return ndigits > 0 ? TOKEN_NUMBER : TOKEN_NAME;
}

static void
next_token(struct names_reader *reader)
{
	reader->rest += strspn(reader->rest, " \t\n\r\f\v");
	reader->token = read_token(reader);
}

static bool
accept_token(struct names_reader *reader, enum names_token token)
{
	if (reader->token != token)
		return false;
	next_token(reader);
	return true;
}

/* Parses "name, name, ...". Returns NULL, or the error. */
static const char *
parse_members(struct names_reader *reader, struct sync_group *group)
{
	do {
		if (reader->token != TOKEN_NAME &&
		    reader->token != TOKEN_NUMBER)
			return "a name is missing or too long";
		if (strcmp(reader->text, "*") == 0)
			return "\"*\" promises nothing about whom";
		if (group->nmembers == SYNC_MEMBERS_MAX)
			return "too many names";
		/* With "2 (a,a)" a single node could count twice. */
		if (sync_names_group_has(group, reader->text))
			return "a name is there twice";
		strcpy(group->members[group->nmembers++], reader->text);
		next_token(reader);
	} while (accept_token(reader, TOKEN_COMMA));
	return NULL;
}

/* Parses "k (name, ...)". */
static const char *
parse_counted(struct names_reader *reader, struct sync_group *group)
{
	const char *k = reader->text;
	const char *problem;

	/*
	 * A count of more than three digits is too high; treat it as 0, which
	 * is rejected below.
	 */
	group->k = strlen(k) <= 3 ? (unsigned)strtoul(k, NULL, 10) : 0;
	if (!accept_token(reader, TOKEN_NUMBER))
		return "the number is missing";
	if (!accept_token(reader, TOKEN_OPEN))
		return "( is missing";
	problem = parse_members(reader, group);
	if (problem != NULL)
		return problem;
	if (!accept_token(reader, TOKEN_CLOSE))
		return ") is missing";
	if (group->k == 0 || group->k > group->nmembers)
		return "it wants none, or more than are listed";
	return NULL;
}

/* Parses "ANY k (...), FIRST k (...), ...". openGauss allows several groups
 * only with ANY; this parser leaves that check to the server. */
static const char *
parse_groups(struct names_reader *reader, struct sync_rule *rule)
{
	const char *problem;

	do {
		if (rule->ngroups == SYNC_GROUPS_MAX)
			return "too many groups";
		if (!accept_token(reader, TOKEN_ANY) &&
		    !accept_token(reader, TOKEN_FIRST))
			return "ANY or FIRST is missing";
		problem = parse_counted(reader, &rule->groups[rule->ngroups++]);
	} while (problem == NULL && accept_token(reader, TOKEN_COMMA));
	return problem;
}

/* Parses "2 (a,b)", "a,b" and "2,a", in which the number is a name. */
static const char *
parse_simple(struct names_reader *reader, struct sync_rule *rule)
{
	struct sync_group *group = &rule->groups[rule->ngroups++];
	struct names_reader ahead = *reader;

	if (accept_token(&ahead, TOKEN_NUMBER) && ahead.token == TOKEN_OPEN)
		return parse_counted(reader, group);
	group->k = 1;
	return parse_members(reader, group);
}

bool
sync_names_parse(const char *text, struct sync_rule *ret_rule, struct why *why)
{
	struct names_reader reader = { .rest = text };
	struct sync_rule rule = { 0 };
	const char *problem = NULL;

	next_token(&reader);
	if (reader.token == TOKEN_ANY || reader.token == TOKEN_FIRST)
		problem = parse_groups(&reader, &rule);
	else if (reader.token != TOKEN_END)
		problem = parse_simple(&reader, &rule);
	if (problem == NULL && reader.token != TOKEN_END)
		problem = "it does not end where it should";
	if (problem != NULL)
		return why_fail(why, "synchronous_standby_names '%.200s': %s",
		    text, problem);
	*ret_rule = rule;
	return true;
}

bool
sync_names_group_has(const struct sync_group *group, const char *name)
{
	for (unsigned i = 0; i < group->nmembers; i++)
		if (strcasecmp(group->members[i], name) == 0)
			return true;
	return false;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/sync_names.h"

#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "lib/why.h"

enum token {
	TOKEN_END,
	TOKEN_NAME,
	TOKEN_NUMBER, /* may also be a name */
	TOKEN_ANY,
	TOKEN_FIRST,
	TOKEN_COMMA,
	TOKEN_OPEN,
	TOKEN_CLOSE,
	TOKEN_JUNK,
};

/* The tokenizer, one token ahead of the parser. */
struct reader {
	const char *rest; /* text after the token */
	enum token token;
	char text[SYNC_NAME_MAX]; /* the name or number */
};

static bool
is_digit(char c)
{
	return c >= '0' && c <= '9';
}

static bool
begins_name(char c)
{
	return (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z') || c == '_' ||
	       (unsigned char)c >= 0x80;
}

static bool
continues_name(char c)
{
	return begins_name(c) || is_digit(c) || c == '-' || c == '.' ||
	       c == '/' || c == '$';
}

/* Reads a quoted name, in which "" is a quote. Returns TOKEN_JUNK if the
 * closing quote is missing or the name is too long. */
static enum token
read_quoted(struct reader *reader)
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

/* Reads characters as long as `continues` returns true. */
static enum token
read_run(struct reader *reader, bool (*continues)(char), enum token token)
{
	const char *p = reader->rest;
	size_t n = 0;

	while (continues(p[n]))
		n++;
	if (n >= SYNC_NAME_MAX)
		return TOKEN_JUNK;
	memcpy(reader->text, p, n);
	reader->text[n] = '\0';
	reader->rest = p + n;
	return token;
}

static enum token
read_name(struct reader *reader)
{
	enum token token = read_run(reader, continues_name, TOKEN_NAME);

	/* As in openGauss, keywords must be upper case. */
	if (token == TOKEN_NAME && strcmp(reader->text, "ANY") == 0)
		return TOKEN_ANY;
	if (token == TOKEN_NAME && strcmp(reader->text, "FIRST") == 0)
		return TOKEN_FIRST;
	return token;
}

static enum token
read_sign(struct reader *reader)
{
	switch (*reader->rest++) {
	case ',':
		return TOKEN_COMMA;
	case '(':
		return TOKEN_OPEN;
	case ')':
		return TOKEN_CLOSE;
	case '*':
		strcpy(reader->text, "*");
		return TOKEN_NAME;
	default:
		return TOKEN_JUNK;
	}
}

static void
next_token(struct reader *reader)
{
	char c;

	reader->rest += strspn(reader->rest, " \t\n\r\f\v");
	c = *reader->rest;
	if (c == '\0')
		reader->token = TOKEN_END;
	else if (c == '"')
		reader->token = read_quoted(reader);
	else if (is_digit(c))
		reader->token = read_run(reader, is_digit, TOKEN_NUMBER);
	else if (begins_name(c))
		reader->token = read_name(reader);
	else
		reader->token = read_sign(reader);
}

static bool
accept_token(struct reader *reader, enum token token)
{
	if (reader->token != token)
		return false;
	next_token(reader);
	return true;
}

static const char *
add_member(struct sync_group *group, const char *name)
{
	if (strcmp(name, "*") == 0)
		return "\"*\" promises nothing about whom";
	if (group->nmembers == SYNC_MEMBERS_MAX)
		return "too many names";
	/* With "2 (a,a)" a single node could count twice. */
	if (sync_names_group_has(group, name))
		return "a name is there twice";
	strcpy(group->members[group->nmembers++], name);
	return NULL;
}

/* Parses "name, name, ...". Returns NULL, or the error. */
static const char *
parse_members(struct reader *reader, struct sync_group *group)
{
	const char *objection = NULL;

	do {
		if (reader->token != TOKEN_NAME &&
		    reader->token != TOKEN_NUMBER)
			return "a name is missing or too long";
		objection = add_member(group, reader->text);
		next_token(reader);
	} while (objection == NULL && accept_token(reader, TOKEN_COMMA));
	return objection;
}

/* Parses "k (name, ...)" after k has been read. */
static const char *
parse_counted(struct reader *reader, const char *k, struct sync_group *group)
{
	const char *objection;

	/* A longer number cannot be valid. */
	group->k = strlen(k) <= 3 ? (unsigned)strtoul(k, NULL, 10) : 0;
	if (!accept_token(reader, TOKEN_OPEN))
		return "( is missing";
	objection = parse_members(reader, group);
	if (objection != NULL)
		return objection;
	if (!accept_token(reader, TOKEN_CLOSE))
		return ") is missing";
	if (group->k == 0 || group->k > group->nmembers)
		return "it wants none, or more than are listed";
	return NULL;
}

/* Parses "ANY k (...), FIRST k (...), ...". openGauss allows several groups
 * only with ANY; this parser leaves that check to the server. */
static const char *
parse_groups(struct reader *reader, struct sync_rule *rule)
{
	const char *objection;

	do {
		char k[SYNC_NAME_MAX];

		if (rule->ngroups == SYNC_GROUPS_MAX)
			return "too many groups";
		if (!accept_token(reader, TOKEN_ANY) &&
		    !accept_token(reader, TOKEN_FIRST))
			return "ANY or FIRST is missing";
		strcpy(k, reader->text);
		if (!accept_token(reader, TOKEN_NUMBER))
			return "the number is missing";
		objection =
		    parse_counted(reader, k, &rule->groups[rule->ngroups++]);
	} while (objection == NULL && accept_token(reader, TOKEN_COMMA));
	return objection;
}

/* Parses "2 (a,b)", "a,b" and "2,a", in which the number is a name. */
static const char *
parse_simple(struct reader *reader, struct sync_rule *rule)
{
	struct sync_group *group = &rule->groups[rule->ngroups++];
	struct reader ahead = *reader;

	if (accept_token(&ahead, TOKEN_NUMBER) && ahead.token == TOKEN_OPEN) {
		char k[SYNC_NAME_MAX];

		strcpy(k, reader->text);
		*reader = ahead;
		return parse_counted(reader, k, group);
	}
	group->k = 1;
	return parse_members(reader, group);
}

static const char *
parse_rule(struct reader *reader, struct sync_rule *rule)
{
	const char *objection;

	next_token(reader);
	if (reader->token == TOKEN_END)
		return NULL;
	objection = reader->token == TOKEN_ANY || reader->token == TOKEN_FIRST
			? parse_groups(reader, rule)
			: parse_simple(reader, rule);
	if (objection == NULL && reader->token != TOKEN_END)
		return "it does not end where it should";
	return objection;
}

bool
sync_names_parse(const char *text, struct sync_rule *ret_rule, struct why *why)
{
	struct reader reader = { .rest = text };
	struct sync_rule rule = { 0 };
	const char *objection = parse_rule(&reader, &rule);

	if (objection != NULL)
		return why_fail(why, "synchronous_standby_names '%.200s': %s",
		    text, objection);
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

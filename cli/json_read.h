/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * json_read.h - a strict JSON parser.  Rejects everything that RFC 8259
 * forbids, and also NUL characters in strings and unpaired surrogates.
 *
 * Lookups of missing members return defaults, because keepers of other releases
 * may send more or fewer members.
 */
#ifndef CLI_JSON_READ_H
#define CLI_JSON_READ_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct why;

#define JSON_READ_DEPTH_MAX 32

enum json_kind {
	JSON_NULL,
	JSON_FLAG,
	JSON_NUMBER,
	JSON_TEXT,
	JSON_LIST,
	JSON_OBJECT,
};

struct json_value {
	enum json_kind kind;
	bool flag;
	int64_t number;                 /* the integer part */
	const char *name;               /* as a member of an object, else "" */
	const char *text;               /* of JSON_TEXT, else "" */
	const struct json_value *first; /* first element or member, or NULL */
	const struct json_value *next;  /* next sibling, or NULL */
};

struct json_document {
	char *text; /* the input; strings are unescaped in place */
	struct json_value *values;
	size_t nvalues;
	const struct json_value *root;
};

/* On a syntax error returns false and sets *why to its position.  Then there is
 * nothing to close. */
bool json_read_open(const char *text, size_t n,
    struct json_document *ret_document, struct why *why);

/* Also accepts a document that is all zeros. */
void json_read_close(struct json_document *document);

/* Returns NULL if there is no such member.  Here and below, value may be
 * NULL. */
const struct json_value *json_read_member(
    const struct json_value *value, const char *name);

/* Returns the first element of the list of this name, or NULL if the list is
 * empty or missing. */
const struct json_value *json_read_first(
    const struct json_value *value, const char *name);

/* These return "", 0 and false if the member is missing or has another type. */
const char *json_read_text(const struct json_value *value, const char *name);
int64_t json_read_number(const struct json_value *value, const char *name);
bool json_read_flag(const struct json_value *value, const char *name);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * json_table.h - parses JSON into structures, by tables with one row for each
 * member. The key is the member's name. The parser is json-c.
 *
 * A member is false, 0 or "" if its key is missing or has another type, because
 * other GaussHA versions may send more or fewer keys.
 */
#ifndef CLI_CLUSTER_JSON_TABLE_H
#define CLI_CLUSTER_JSON_TABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct json_object;
struct json_storage;
struct why;

#define JSON_TABLE_DEPTH_MAX 32

/* A text in any encoding. It is sent with %XX for special bytes. */
typedef const char *json_bytes;

enum json_row_kind {
	JSON_ROW_FLAG,   /* bool */
	JSON_ROW_NUMBER, /* int64_t */
	JSON_ROW_TEXT,   /* const char * */
	JSON_ROW_BYTES,  /* json_bytes */
	JSON_ROW_HAS,    /* bool: the key is present, whatever its value */
	JSON_ROW_OBJECT, /* an embedded structure */
	JSON_ROW_LIST,   /* a pointer to the first element */
};

struct json_row {
	const char *key; /* NULL for an element of a list of plain values */
	enum json_row_kind kind;
	size_t offset;
	/* Describes the object, or each element of the list. */
	const struct json_table *table;
};

/*
 * Describes how a structure maps to JSON. A structure that is an element of a
 * list must begin with a pointer to the next element.
 */
struct json_table {
	size_t size; /* size of the structure */
	const struct json_row *rows;
	size_t nrows;
};

/* Runs the following statement for each element of a list. */
#define EACH_ELEMENT(element, list)                                            \
	for (__typeof__(*(list)) *element = (list); element != NULL;           \
	     element = element->next)

/*
 * JSON_KIND_OF() derives a row's kind from the type of the member. A type other
 * than these three causes a compile error.
 */
/* clang-format off */
#define JSON_KIND_OF(tag, member)                                              \
	_Generic((struct tag){ 0 }.member,                                     \
	    bool: JSON_ROW_FLAG,                                               \
	    int64_t: JSON_ROW_NUMBER,                                          \
	    const char *: JSON_ROW_TEXT)

/* These macros define the table's rows for the members of "struct tag". */
#define JSON_VALUE_ROW(tag, member)                                            \
	{ #member, JSON_KIND_OF(tag, member), offsetof(struct tag, member), NULL }
#define JSON_ELEMENT_ROW(tag, member)                                          \
	{ NULL, JSON_KIND_OF(tag, member), offsetof(struct tag, member), NULL }
#define JSON_BYTES_ROW(tag, member)                                            \
	{ #member, JSON_ROW_BYTES, offsetof(struct tag, member), NULL }
#define JSON_HAS_ROW(tag, member)                                              \
	{ #member, JSON_ROW_HAS, offsetof(struct tag, has.member), NULL }
/*
 * Defines the row for a member that is itself a structure, "struct of". The
 * table named of_table describes that structure.
 */
#define JSON_OBJECT_ROW(tag, member, of)                                       \
	{ #member,                                                             \
	  _Generic(((struct tag *)0)->member, struct of: JSON_ROW_OBJECT),     \
	  offsetof(struct tag, member), &of##_table }
#define JSON_LIST_ROW(tag, member, of)                                         \
	{ #member,                                                             \
	  _Generic(((struct tag *)0)->member, const struct of *: JSON_ROW_LIST),\
	  offsetof(struct tag, member), &of##_table }

#define JSON_TABLE(tag, rows)                                                  \
	{ sizeof(struct tag), (rows), sizeof(rows) / sizeof((rows)[0]) }
/* clang-format on */

/*
 * Parses the text into *ret_structure: fills in the members that have a row in
 * the table, and clears the others. Returns the storage that owns all strings
 * and lists, or NULL and sets *why.
 */
struct json_storage *json_table_parse(const char *text,
    const struct json_table *table, void *ret_structure, struct why *why);

/* Accepts NULL. */
void json_table_free(struct json_storage *storage);

/*
 * Parses JSON whose keys are not known in advance. Returns json-c's tree, which
 * the caller frees with json_object_put(). Returns NULL and sets *why if the
 * text is not one complete value, is nested too deeply, or is null.
 */
struct json_object *json_table_parse_tree(const char *text, struct why *why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/json_table.h"

#include <glib.h>
#include <json-c/json.h>
#include <limits.h>
#include <string.h>

#include "lib/why.h"

struct json_storage {
	struct json_object *root; /* owns the strings */
	GPtrArray *blocks;        /* elements of lists, and decoded texts */
};

static struct json_object *
parse_with(const char *text, int flags, struct why *why)
{
	size_t n = strlen(text);
	struct json_tokener *tokener;
	struct json_object *root;
	enum json_tokener_error error;

	if (n >= INT_MAX) {
		why_set(why, "not JSON: the text is too long");
		return NULL;
	}
	tokener = json_tokener_new_ex(JSON_TABLE_DEPTH_MAX);
	if (tokener == NULL) {
		why_set(why, "there is not enough memory to parse JSON");
		return NULL;
	}
	json_tokener_set_flags(tokener, flags);
	/* The parser gets the NUL too, so that it expects no more input. */
	root = json_tokener_parse_ex(tokener, text, (int)n + 1);
	error = json_tokener_get_error(tokener);
	if (root == NULL && error == json_tokener_success)
		why_set(why, "the JSON text has no value");
	else if (root == NULL)
		why_set(why, "not JSON: %s at byte %d",
		    json_tokener_error_desc(error), tokener->char_offset);
	json_tokener_free(tokener);
	return root;
}

/*
 * Parses the text in json-c's strict mode, because only that mode rejects
 * comments and text after the value. In json-c 0.18 it also rejects every byte
 * above 0x7f, so the strict check runs on a copy in which those bytes are
 * replaced.
 */
struct json_object *
json_table_parse_tree(const char *text, struct why *why)
{
	g_autofree char *ascii = g_strdup(text);
	struct json_object *root;

	for (char *at = ascii; *at != '\0'; at++)
		if ((unsigned char)*at > 0x7f)
			*at = '?';
	root = parse_with(ascii, JSON_TOKENER_STRICT, why);
	if (root == NULL || strcmp(ascii, text) == 0)
		return root;
	json_object_put(root);
	return parse_with(text, 0, why);
}

static void fill_structure(struct json_storage *storage,
    const struct json_table *table, struct json_object *value, void *structure);

/*
 * Converts a JSON array to a linked list, and stores the pointer to its first
 * element at the address "link".
 */
static void
fill_list(struct json_storage *storage, const struct json_table *table,
    struct json_object *list, void *link)
{
	for (size_t i = 0; i < json_object_array_length(list); i++) {
		void *element = g_malloc0(table->size);

		g_ptr_array_add(storage->blocks, element);
		fill_structure(storage, table,
		    json_object_array_get_idx(list, i), element);
		memcpy(link, &element, sizeof(element));
		link = element;
	}
}

/* Decodes %XX. An invalid text stays as it is. */
static json_bytes
unescape(struct json_storage *storage, const char *text)
{
	char *bytes = g_uri_unescape_string(text, NULL);

	g_ptr_array_add(storage->blocks, bytes);
	return bytes != NULL ? bytes : text;
}

/* The types are checked here, because json-c's getters convert any value. */
static void
fill_member(struct json_storage *storage, const struct json_row *row,
    struct json_object *parent, void *member)
{
	struct json_object *value = row->key == NULL ? parent : NULL;
	const bool is_present =
	    row->key == NULL ||
	    json_object_object_get_ex(parent, row->key, &value);
	const enum json_type type = json_object_get_type(value);
	const char *text =
	    type == json_type_string ? json_object_get_string(value) : "";

	switch (row->kind) {
	case JSON_ROW_FLAG:
		*(bool *)member =
		    type == json_type_boolean && json_object_get_boolean(value);
		break;
	case JSON_ROW_NUMBER:
		*(int64_t *)member =
		    type == json_type_int ? json_object_get_int64(value) : 0;
		break;
	case JSON_ROW_TEXT:
		*(const char **)member = text;
		break;
	case JSON_ROW_BYTES:
		*(json_bytes *)member = unescape(storage, text);
		break;
	case JSON_ROW_HAS:
		*(bool *)member = is_present;
		break;
	case JSON_ROW_OBJECT:
		fill_structure(storage, row->table, value, member);
		break;
	case JSON_ROW_LIST:
		if (type == json_type_array)
			fill_list(storage, row->table, value, member);
		break;
	}
}

/* The recursion is only as deep as the
 * tables are nested. */
static void
fill_structure(struct json_storage *storage, const struct json_table *table,
    struct json_object *value, void *structure)
{
	for (size_t i = 0; i < table->nrows; i++)
		fill_member(storage, &table->rows[i], value,
		    (char *)structure + table->rows[i].offset);
}

struct json_storage *
json_table_parse(const char *text, const struct json_table *table,
    void *ret_structure, struct why *why)
{
	struct json_object *root = json_table_parse_tree(text, why);
	struct json_storage *storage;

	memset(ret_structure, 0, table->size);
	if (root == NULL)
		return NULL;
	storage = g_new(struct json_storage, 1);
	*storage = (struct json_storage){ root,
		g_ptr_array_new_with_free_func(g_free) };
	fill_structure(storage, table, root, ret_structure);
	return storage;
}

void
json_table_free(struct json_storage *storage)
{
	if (storage == NULL)
		return;
	g_ptr_array_unref(storage->blocks);
	json_object_put(storage->root);
	g_free(storage);
}

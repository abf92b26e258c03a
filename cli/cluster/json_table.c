/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/json_table.h"

#include <json-c/json.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "lib/why.h"

/* The memory of one element of a list. */
struct block {
	struct block *next;
	max_align_t element[];
};

struct json_storage {
	struct json_object *root; /* owns the strings */
	struct block *blocks;
};

static struct json_object *
parse_with(
    struct json_tokener *tokener, const char *text, int flags, struct why *why)
{
	size_t n = strlen(text);
	struct json_object *root;
	enum json_tokener_error error;

	if (n >= INT_MAX) {
		why_set(why, "not JSON: the text is too long");
		return NULL;
	}
	json_tokener_reset(tokener);
	json_tokener_set_flags(tokener, flags);
	/* The parser gets the NUL too, so that it expects no more input. */
	root = json_tokener_parse_ex(tokener, text, (int)n + 1);
	error = json_tokener_get_error(tokener);
	if (root == NULL && error == json_tokener_success)
		why_set(why, "the JSON text has no value");
	else if (root == NULL)
		why_set(why, "not JSON: %s at byte %d",
		    json_tokener_error_desc(error), tokener->char_offset);
	return root;
}

/*
 * Parses the text in json-c's strict mode, because only that mode rejects
 * comments and text after the value. In json-c 0.18 it also rejects every byte
 * above 0x7f, so the strict check runs on a copy in which those bytes are
 * replaced.
 */
static struct json_object *
parse_strictly(
    struct json_tokener *tokener, const char *text, char *copy, struct why *why)
{
	struct json_object *root;

	for (char *at = copy; *at != '\0'; at++)
		if ((unsigned char)*at > 0x7f)
			*at = '?';
	root = parse_with(tokener, copy, JSON_TOKENER_STRICT, why);
	if (root == NULL || strcmp(copy, text) == 0)
		return root;
	json_object_put(root);
	return parse_with(tokener, text, 0, why);
}

struct json_object *
json_table_parse_tree(const char *text, struct why *why)
{
	struct json_tokener *tokener =
	    json_tokener_new_ex(JSON_TABLE_DEPTH_MAX);
	struct json_object *root = NULL;
	char *copy = strdup(text);

	if (tokener == NULL || copy == NULL)
		why_set(why, "there is not enough memory to parse JSON");
	else
		root = parse_strictly(tokener, text, copy, why);
	if (tokener != NULL)
		json_tokener_free(tokener);
	free(copy);
	return root;
}

static bool fill_structure(struct json_storage *storage,
    const struct json_table *table, struct json_object *value, void *structure);

/*
 * Converts a JSON array to a linked list, and stores the pointer to its first
 * element at the address "link".
 */
static bool
fill_list(struct json_storage *storage, const struct json_table *table,
    struct json_object *list, void *link)
{
	if (!json_object_is_type(list, json_type_array))
		return true;
	for (size_t i = 0; i < json_object_array_length(list); i++) {
		struct json_object *value = json_object_array_get_idx(list, i);
		struct block *block = calloc(1, sizeof(*block) + table->size);
		void *element;

		if (block == NULL)
			return false;
		block->next = storage->blocks;
		storage->blocks = block;
		element = block->element;
		if (!fill_structure(storage, table, value, element))
			return false;
		memcpy(link, &element, sizeof(element));
		link = element;
	}
	return true;
}

/* The types are checked here, because json-c's getters convert any value. */
static bool
fill_member(struct json_storage *storage, const struct json_row *row,
    struct json_object *parent, void *member)
{
	struct json_object *value = row->key == NULL ? parent : NULL;
	const bool is_present =
	    row->key == NULL ||
	    json_object_object_get_ex(parent, row->key, &value);
	const enum json_type type = json_object_get_type(value);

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
		*(const char **)member = type == json_type_string
					     ? json_object_get_string(value)
					     : "";
		break;
	case JSON_ROW_HAS:
		*(bool *)member = is_present;
		break;
	case JSON_ROW_OBJECT:
		return fill_structure(storage, row->table, value, member);
	case JSON_ROW_LIST:
		return fill_list(storage, row->table, value, member);
	}
	return true;
}

/* Returns false if memory is short.  The recursion is only as deep as the
 * tables are nested. */
static bool
fill_structure(struct json_storage *storage, const struct json_table *table,
    struct json_object *value, void *structure)
{
	for (size_t i = 0; i < table->nrows; i++) {
		const struct json_row *row = &table->rows[i];

		if (!fill_member(
			storage, row, value, (char *)structure + row->offset))
			return false;
	}
	return true;
}

struct json_storage *
json_table_parse(const char *text, const struct json_table *table,
    void *ret_structure, struct why *why)
{
	struct json_storage *storage = calloc(1, sizeof(*storage));

	memset(ret_structure, 0, table->size);
	if (storage == NULL) {
		why_set(why, "there is not enough memory to parse JSON");
		return NULL;
	}
	storage->root = json_table_parse_tree(text, why);
	if (storage->root != NULL) {
		if (fill_structure(
			storage, table, storage->root, ret_structure))
			return storage;
		why_set(why, "there is not enough memory to parse JSON");
	}
	json_table_free(storage);
	return NULL;
}

void
json_table_free(struct json_storage *storage)
{
	if (storage == NULL)
		return;
	while (storage->blocks != NULL) {
		struct block *block = storage->blocks;

		storage->blocks = block->next;
		free(block);
	}
	json_object_put(storage->root);
	free(storage);
}

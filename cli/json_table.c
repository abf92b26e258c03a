/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/json_table.h"

#include <stdlib.h>
#include <string.h>

#include "cli/json_read.h"
#include "lib/why.h"

/* The memory of one element of a list. */
struct block {
	struct block *next;
	max_align_t element[];
};

struct json_storage {
	struct json_document document; /* has the texts */
	struct block *blocks;
};

static bool fill_structure(struct json_storage *storage,
    const struct json_table *table, const struct json_value *value,
    void *structure);

/* link: where the pointer to the first element goes. */
static bool
fill_list(struct json_storage *storage, const struct json_table *table,
    const struct json_value *list, void *link)
{
	if (list->kind != JSON_LIST)
		return true;
	for (const struct json_value *value = list->first; value != NULL;
	     value = value->next) {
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

/* value: NULL if the key is absent. */
static bool
fill_member(struct json_storage *storage, const struct json_row *row,
    const struct json_value *value, void *member)
{
	static const struct json_value null = { .kind = JSON_NULL, .text = "" };
	const bool is_present = value != NULL;

	if (!is_present)
		value = &null;
	switch (row->kind) {
	case JSON_ROW_FLAG:
		*(bool *)member = value->flag;
		break;
	case JSON_ROW_NUMBER:
		*(int64_t *)member = value->number;
		break;
	case JSON_ROW_TEXT:
		*(const char **)member = value->text;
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
    const struct json_value *value, void *structure)
{
	for (size_t i = 0; i < table->nrows; i++) {
		const struct json_row *row = &table->rows[i];

		if (!fill_member(storage, row,
			row->key == NULL ? value
					 : json_read_member(value, row->key),
			(char *)structure + row->offset))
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
		why_set(why, "out of memory");
		return NULL;
	}
	if (json_read_open(text, strlen(text), &storage->document, why)) {
		if (fill_structure(
			storage, table, storage->document.root, ret_structure))
			return storage;
		why_set(why, "out of memory");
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
	json_read_close(&storage->document);
	free(storage);
}

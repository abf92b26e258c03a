/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/json_table.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "cli/cluster/keeper_status.h"
#include "lib/why.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* Every text of a structure can be read, and every list ends. */
static void
walk_structure(
    const struct json_table *table, const char *structure, size_t size)
{
	for (size_t i = 0; i < table->nrows; i++) {
		const struct json_row *row = &table->rows[i];
		const char *member = structure + row->offset;

		if (row->kind == JSON_ROW_TEXT &&
		    strlen(*(const char *const *)member) > size)
			abort();
		if (row->kind == JSON_ROW_OBJECT)
			walk_structure(row->table, member, size);
		while (row->kind == JSON_ROW_LIST &&
		       (member = *(const char *const *)member) != NULL)
			walk_structure(row->table, member, size);
	}
}

/* The input replaces the whole reply, a database, or a node.  A short run would
 * not find the keys that lead there. */
static void
parse_replies(const uint8_t *data, size_t size)
{
	static const char *const frames[][2] = { { "", "" },
		{ "{\"databases\":[", "]}" },
		{ "{\"databases\":[{\"nodes\":[", "]}]}" } };
	struct keeper_status status;
	struct keeper_history history;
	struct why why;
	char *text;

	for (size_t i = 0; i < sizeof(frames) / sizeof(frames[0]); i++) {
		if (asprintf(&text, "%s%.*s%s", frames[i][0], (int)size,
			(const char *)data, frames[i][1]) < 0)
			return;
		if (keeper_status_parse(text, &status, &why))
			walk_structure(
			    &keeper_status_table, (const char *)&status, size);
		keeper_status_free(&status);
		if (keeper_history_parse(text, &history, &why))
			walk_structure(&keeper_history_table,
			    (const char *)&history, size);
		keeper_history_free(&history);
		free(text);
	}
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	parse_replies(data, size);
	return 0;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The values of restore --table and --into, on the first and the second line.
 */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backup/restore/decide_tables.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* The names that were accepted mean the same when they are quoted for SQL. */
static void
parse(const char *table, const char *into)
{
	struct table_move move, again;

	if (!decide_table_moves(&table, 1, into, &move, NULL))
		return;
	g_autofree char *from = decide_table_sql(
	    "%I.%I.%I", move.database, move.from.schema, move.from.name);
	g_autofree char *to =
	    decide_table_sql("%I.%I", move.to.schema, move.to.name);

	if (!decide_table_moves(
		(const char *const[]){ from }, 1, to, &again, NULL) ||
	    strcmp(again.database, move.database) != 0 ||
	    strcmp(again.from.schema, move.from.schema) != 0 ||
	    strcmp(again.from.name, move.from.name) != 0 ||
	    strcmp(again.to.schema, move.to.schema) != 0 ||
	    strcmp(again.to.name, move.to.name) != 0)
		abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	g_autofree char *text =
	    g_strndup(size > 0 ? (const char *)data : "", size);
	char *into = strchr(text, '\n');

	if (into != NULL)
		*into++ = '\0';
	parse(text, into);
	parse("a.b.c", text);
	return 0;
}

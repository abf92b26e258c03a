/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/history_table.h"

#include <inttypes.h>
#include <time.h>

#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/table.h"

enum history_column {
	COLUMN_WHEN,
	COLUMN_FROM,
	COLUMN_TO,
	COLUMN_TERM,
	COLUMN_LSN,
	COLUMN_TOOK,
	COLUMN_CAUSE,
	COLUMNS_COUNT,
};

static const char *const headings[] = {
	[COLUMN_WHEN] = N_("WHEN"),
	[COLUMN_FROM] = N_("FROM"),
	[COLUMN_TO] = N_("TO"),
	[COLUMN_TERM] = N_("TERM"),
	[COLUMN_LSN] = "LSN",
	[COLUMN_TOOK] = N_("TOOK"),
	[COLUMN_CAUSE] = N_("CAUSE"),
};

enum fencing_column {
	FENCING_WHEN,
	FENCING_TARGET,
	FENCING_BY,
	FENCING_DEVICE,
	FENCING_PROOF,
	FENCINGS_COUNT,
};

static const char *const fencing_headings[] = {
	[FENCING_WHEN] = N_("WHEN"),
	[FENCING_TARGET] = N_("FENCED"),
	[FENCING_BY] = N_("BY"),
	[FENCING_DEVICE] = N_("DEVICE"),
	[FENCING_PROOF] = N_("PROOF"),
};

static void
put_when(struct table *table, size_t column, time_t when)
{
	struct tm local;
	char text[40] = "";

	if (localtime_r(&when, &local) != NULL)
		(void)strftime(text, sizeof(text), "%F %T%z", &local);
	table_set(table, column, "%s", text);
}

static void
put_promotion(struct table *table, const struct history_promotion *promotion)
{
	const char *from = promotion->from;
	const char *passed = promotion->passed_over.sentence;
	int64_t duration_ms = promotion->duration_ms;

	table_row(table);
	put_when(table, COLUMN_WHEN, (time_t)promotion->when);
	table_set(table, COLUMN_FROM, "%s", from[0] == '\0' ? "-" : from);
	table_set(table, COLUMN_TO, "%s", promotion->to);
	table_set(table, COLUMN_TERM, "%" PRId64, promotion->term);
	table_set(table, COLUMN_LSN, "%s", promotion->lsn);
	table_set(table, COLUMN_TOOK, "%" PRId64 ".%03" PRId64 " s",
	    duration_ms / 1000, duration_ms % 1000);
	table_set(table, COLUMN_CAUSE, "%s%s%s", promotion->cause,
	    passed[0] == '\0' ? "" : "; ", passed);
}

static void
print_database(const struct history_database *database, FILE *out)
{
	static struct table table;
	const struct history_promotion *promotion = database->promotions;

	fprintf(out, "%s:", database->name);
	if (promotion == NULL) {
		language_print(out, " no promotion yet\n");
		return;
	}
	fputc('\n', out);
	table_begin(&table, headings, COLUMNS_COUNT);
	for (; promotion != NULL; promotion = promotion->next)
		put_promotion(&table, promotion);
	table_print(&table, out);
}

static void
print_fallbacks(const struct history_fallback *fallback, FILE *out)
{
	enum { WHEN, NODE, SETTINGS, COUNT };
	static const char *const titles[] = { N_("WHEN"), N_("NODE"),
		N_("SETTINGS") };
	static struct table table;

	if (fallback == NULL)
		return;
	language_print(
	    out, "\nlast starts with the values from before gaussha set:\n");
	table_begin(&table, titles, COUNT);
	for (; fallback != NULL; fallback = fallback->next) {
		table_row(&table);
		put_when(&table, WHEN, (time_t)fallback->when);
		table_set(&table, NODE, "%s", fallback->node);
		table_set(&table, SETTINGS, "%s", fallback->settings);
	}
	table_print(&table, out);
}

/* The proof is the keeper's text.  For a Chinese terminal, the proof of
 * Pacemaker's fencings is formatted again, and any other is quoted. */
static void
put_proof(struct table *table, const char *proof)
{
	char client[64], origin[64];

	if (!language_is_chinese() || proof[0] == '\0')
		table_set(table, FENCING_PROOF, "%s", proof);
	else if (sscanf(proof,
		     "reported by Pacemaker, requested by %63s on %63s", client,
		     origin) == 2)
		table_set(table, FENCING_PROOF,
		    "reported by Pacemaker, requested by %s on %s", client,
		    origin);
	else
		table_set(
		    table, FENCING_PROOF, "in its own words: \"%s\"", proof);
}

static void
put_fencing(struct table *table, const struct history_fencing *fencing)
{
	table_row(table);
	put_when(table, FENCING_WHEN, (time_t)fencing->when);
	table_set(table, FENCING_TARGET, "%s", fencing->target);
	table_set(table, FENCING_BY, "%s", fencing->by);
	table_set(table, FENCING_DEVICE, "%s", fencing->device);
	put_proof(table, fencing->proof);
}

/* Prints the table of fencings, or nothing if no node was fenced. */
static void
print_fencings(const struct history_fencing *fencing, FILE *out)
{
	static struct table table;

	if (fencing == NULL)
		return;
	language_print(out, "\nfencings:\n");
	table_begin(&table, fencing_headings, FENCINGS_COUNT);
	for (; fencing != NULL; fencing = fencing->next)
		put_fencing(&table, fencing);
	table_print(&table, out);
}

void
history_table_print(const struct keeper_history *history, FILE *out)
{
	const struct history_database *database = history->databases;

	if (database == NULL)
		output_line(out,
		    "the keeper knows no database yet: an agent registers it when it is started");
	for (; database != NULL; database = database->next) {
		print_database(database, out);
		print_fallbacks(database->fallbacks, out);
		if (database->next != NULL)
			fputc('\n', out);
	}
	print_fencings(history->fencings, out);
}

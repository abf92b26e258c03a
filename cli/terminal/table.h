/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * table.h - prints tables on a terminal.
 *
 * Columns without any text are omitted.  Control characters are printed as "?",
 * because some text comes from other nodes.
 */
#ifndef CLI_TERMINAL_TABLE_H
#define CLI_TERMINAL_TABLE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "cli/terminal/output.h"

#define TABLE_COLUMNS_MAX 16
#define TABLE_ROWS_MAX    64
#define TABLE_CELL_MAX    256

struct table_cell {
	char text[TABLE_CELL_MAX];
	enum color color;
	bool is_changed;
};

struct table {
	size_t ncolumns;
	const char *const *heads;
	size_t nrows;
	struct table_cell cells[TABLE_ROWS_MAX][TABLE_COLUMNS_MAX];
};

/*
 * Starts an empty table with n columns, at most TABLE_COLUMNS_MAX. The array
 * "heads" is not copied, and must stay valid.
 */
void table_begin(struct table *table, const char *const heads[], size_t n);

/* Adds an empty row.  Once the table is full, overwrites the last one. */
void table_row(struct table *table);

/* Adds a row with these texts in its first columns; the last argument is NULL.
 */
void table_add(struct table *table, ...) __attribute__((sentinel));

/* Sets a cell of the last row.  Text that is too long is cut. */
void table_set(struct table *table, size_t column, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* Sets the colour of a cell of the last row. */
void table_color(struct table *table, size_t column, enum color color);

/* Marks the cells of a column that differ from those in *before.  Rows
 * correspond if their first cells are equal. */
void table_mark_changes(
    struct table *table, size_t column, const struct table *before);

void table_print(const struct table *table, FILE *out);

/* Keeps the columns of a table in place when it is printed repeatedly. */
struct table_layout {
	/* Minimum widths.  A column that has one is shown even while it is
	 * empty. */
	size_t reserved[TABLE_COLUMNS_MAX];
	size_t last; /* this column is moved to the right end */
	size_t
	    widths[TABLE_COLUMNS_MAX]; /* 0 until the column is first shown */
};

/* Prints the table with the widths in *layout.  A text that is wider than its
 * column shifts only the rest of its own row. */
void table_print_steady(
    const struct table *table, struct table_layout *layout, FILE *out);

#endif

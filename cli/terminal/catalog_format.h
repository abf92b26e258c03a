/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * catalog_format.h - translates a printf() format by a message catalog, and
 * fills in its arguments.  Pure.  po/README.md has the rules for the catalog's
 * entries.
 */
#ifndef CLI_TERMINAL_CATALOG_FORMAT_H
#define CLI_TERMINAL_CATALOG_FORMAT_H

#include <stdarg.h>
#include <stdbool.h>
#include <stddef.h>

#define CATALOG_TEXT_MAX 4096

struct catalog {
	/*
	 * These callbacks look up a translation, and return NULL if there is
	 * none.
	 */
	const char *(*find_entry)(const char *english);
	const char *(*find_formatted)(const char *english);
	/* Returns how many columns the text occupies on a terminal. */
	size_t (*width)(const char *text);
};

/* Returns false if neither the format nor an argument has a translation, or if
 * the result does not fit. */
bool catalog_format(const struct catalog *catalog,
    char ret_text[CATALOG_TEXT_MAX], const char *format, va_list ap);

/* Like catalog_format(), but for a complete text: a constant, or the result of
 * an earlier formatting. */
bool catalog_text(const struct catalog *catalog,
    char ret_text[CATALOG_TEXT_MAX], const char *english);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * translation.h - translates a finished English sentence by a catalog of
 * gettext.  Pure.
 *
 * Most sentences arrive formatted, from the keeper or from another node, and
 * contain further sentences.  So a sentence is matched against the catalog's
 * printf formats.  The text of each conversion is translated in the same way,
 * and inserted into the format's translation.  Text that matches no format,
 * such as a name, a command or a line of a log, is copied.
 */
#ifndef CLI_TRANSLATION_H
#define CLI_TRANSLATION_H

#include <stdbool.h>
#include <stddef.h>

struct translation_entry {
	const char *english, *translated;
};

struct translation_catalog {
	size_t n;
	struct translation_entry *entries;
};

/* Lists the entries of a file that msgfmt has made.  They point into bytes.
 * Returns false if the file is damaged.  The caller frees the entries. */
bool translation_parse(
    const char *bytes, size_t size, struct translation_catalog *ret_catalog);

enum translation_extent {
	TRANSLATION_NONE,   /* also if the result does not fit */
	TRANSLATION_PARTLY, /* an English sentence remains in it */
	TRANSLATION_WHOLE,
};

enum translation_extent translation_make(
    const struct translation_catalog *catalog, const char *english,
    char *ret_text, size_t size);

#endif

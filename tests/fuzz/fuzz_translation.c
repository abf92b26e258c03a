/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The input is read as another node's translations, and as a catalog's entry.
 */
#include "cli/terminal/catalog_format.h"

#include <stdlib.h>
#include <string.h>

#include "cli/terminal/formatted_texts.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static char *input;

static const char *
find_entry(const char *english)
{
	(void)english;
	return input;
}

static const struct catalog catalog = { find_entry, formatted_texts_find,
	strlen };

__attribute__((format(printf, 1, 2))) static void
translate(const char *format, ...)
{
	char text[CATALOG_TEXT_MAX];
	va_list ap;

	va_start(ap, format);
	(void)catalog_format(&catalog, text, format, ap);
	va_end(ap);
	(void)catalog_text(&catalog, text, input);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static bool is_open;

	is_open = is_open || formatted_texts_open();
	input = strndup((const char *)data, size);
	if (is_open && input != NULL) {
		formatted_texts_parse(input, formatted_texts_add);
		translate("df %s   # %-9s has %u", input, input, 1u);
	}
	free(input);
	return 0;
}

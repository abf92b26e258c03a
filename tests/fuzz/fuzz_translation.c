/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The input is read as a catalog's file, and as a format, its translation and a
 * sentence, one on each line. */
#include "cli/translation.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct translation_entry entries[] = { { "%s: %s", "%s: %s" },
		{ "%u a%s", "%u b%.0s" }, { "", "" } };
	struct translation_catalog catalog;
	char *text = strndup((const char *)data, size), *rest = text, out[256];

	if (translation_parse((const char *)data, size, &catalog)) {
		(void)translation_make(&catalog, "1 a: b", out, sizeof(out));
		free(catalog.entries);
	}
	entries[2].english = strsep(&rest, "\n");
	entries[2].translated = strsep(&rest, "\n");
	catalog = (struct translation_catalog){ 3, entries };
	if (rest != NULL)
		(void)translation_make(&catalog, rest, out, sizeof(out));
	free(text);
	return 0;
}

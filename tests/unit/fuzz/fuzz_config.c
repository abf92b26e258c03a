/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The file of gaussha apply: what is accepted is printed, and read again alike.
 */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "cli/config/decide_apply.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void
read_twice(const char *bytes, size_t size)
{
	static const struct config_state none = { .sample = "" };
	static struct plan plan;
	struct config_file first, second;
	struct why why;

	if (config_parse(bytes, size, &first, &why)) {
		g_autofree char *text = config_format(&first), *again = NULL;

		if (!config_parse(text, strlen(text), &second, &why))
			abort();
		again = config_format(&second);
		if (strcmp(text, again) != 0)
			abort();
		(void)decide_apply(&first, &none, &plan, &why);
		config_clear(&second);
	}
	config_clear(&first);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const char *const heads[] = { "",
		"settings:\n  a: ", "rules:\n  - host all ",
		"parameters:\n  zones: ", "addresses:\n  - ",
		"backup:\n  keep: 1\n  directory: " };

	read_twice((const char *)data, size);
	for (size_t i = 0; i < G_N_ELEMENTS(heads); i++) {
		g_autofree char *text = g_strdup_printf(
		    "nodes: {n1: }\n%s%.*s", heads[i], (int)size, data);

		read_twice(text, strlen(text));
	}
	return 0;
}

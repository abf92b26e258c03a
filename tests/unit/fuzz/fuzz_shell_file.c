/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_environment.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct shell_file file;
	char source[SHELL_VALUE_MAX];
	char *text = malloc(size + 1), *rest = text, *line;

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	text[size] = 0;
	file.nvariables = 0;
	while ((line = strsep(&rest, "\n")) != NULL)
		environment_parse_shell_line(&file, line, source);
	if (file.nvariables > SHELL_VARIABLES_MAX)
		abort();
	free(text);
	return 0;
}

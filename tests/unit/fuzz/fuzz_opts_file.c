/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/server_files.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = malloc(size + 1);
	char home[32];

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	text[size] = 0;
	(void)server_opts_parse_gausshome(text, home, sizeof(home));
	size = strlen(text);
	if (server_opts_strip_number(text) && strlen(text) != size)
		abort();
	free(text);
	return 0;
}

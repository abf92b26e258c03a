/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/markers/restore_files.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct restore_mark mark;
	char *text = malloc(size + 1);

	if (text == NULL)
		abort();
	if (size > 0)
		memcpy(text, data, size);
	text[size] = '\0';
	if (restore_mark_parse(text, &mark) ? strstr(text, mark.origin) == NULL
					    : mark.time_s != 0)
		abort();
	free(text);
	return 0;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/shutdown.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct control control;
	char *text = malloc(size + 1);

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	text[size] = 0;
	(void)shutdown_control_parse(text, &control);
	free(text);
	return 0;
}

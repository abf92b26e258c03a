/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/hba.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = malloc(size + 1);

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	text[size] = 0;
	(void)hba_trusts(text, "omm", "10.0.0.2");
	(void)hba_trusts(text, "omm", "fd99::2");
	(void)hba_find_obstacle(text, "omm", "10.0.0.2");
	(void)hba_allows_start(text, size % 2 == 0, NULL);
	(void)hba_find_plain_rule(text);
	(void)hba_hash(text);
	free(text);
	return 0;
}

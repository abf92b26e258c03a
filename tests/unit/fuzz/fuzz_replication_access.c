/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/replication_access.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = calloc(1, size + 1);

	if (text == NULL)
		abort();
	if (size > 0)
		memcpy(text, data, size);
	if (!replication_access_is_valid(text) &&
	    !replication_access_is_closed(text, false))
		abort();
	free(text);
	return 0;
}

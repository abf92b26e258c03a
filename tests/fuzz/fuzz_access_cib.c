/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_cib.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const char first[] =
	    "<nvpair name=\"datadir\" value=\"/d\"/><nvpair name=\"regions\"";
	char *text = calloc(1, sizeof(first) + size);
	struct access_cib cib;

	if (text == NULL)
		abort();
	memcpy(text, first, sizeof(first));
	if (size > 0)
		memcpy(text + strlen(first), data, size);
	access_cib_parse(text, &cib);
	if (strstr(text, cib.regions) == NULL ||
	    strchr(cib.regions, '"') != NULL)
		abort();
	free(text);
	return 0;
}

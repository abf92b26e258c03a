/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/virtual_ips.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const char first[] = "<nvpair value=\"";
	char *text = calloc(1, sizeof(first) + size);
	struct virtual_ips ips;

	if (text == NULL)
		abort();
	memcpy(text, first, sizeof(first));
	if (size > 0)
		memcpy(text + strlen(first), data, size);
	virtual_ips_parse(text, &ips);
	for (unsigned i = 0; i < ips.n; i++)
		if (strspn(ips.addresses[i], "0123456789abcdefABCDEF.:") !=
		    strlen(ips.addresses[i]))
			abort();
	free(text);
	return 0;
}

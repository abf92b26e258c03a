/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/regions.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "lib/why.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = calloc(1, size + 1);
	struct regions regions;
	struct why why;

	if (text == NULL)
		abort();
	if (size > 0)
		memcpy(text, data, size);
	if (regions_parse(text, &regions, &why) &&
	    (regions_find(&regions, regions.sides[1].hosts[0]) != 1 ||
		regions.sides[0].nhosts + regions.sides[1].nhosts >
		    REGIONS_HOSTS_MAX))
		abort();
	free(text);
	return 0;
}

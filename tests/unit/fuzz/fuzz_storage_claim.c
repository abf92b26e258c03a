/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "lib/why.h"
#include "protocol/storage_claim.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	const struct storage_permit own = { .term = 6,
		.boot = 2,
		.is_primary = true,
		.met_term = 6,
		.promotions = "6@9 5@8" };
	char *text = calloc(1, size + 1), again[STORAGE_PERMIT_TEXT_MAX];
	struct storage_claim claim = { .exists = true };
	struct storage_permit second;
	struct why why;

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	if (storage_permit_parse(text, &claim.holder)) {
		storage_permit_format(&claim.holder, again);
		if (!storage_permit_parse(again, &second) ||
		    decide_storage_claim(&second, &claim, 0, &why) !=
			STORAGE_HELD)
			abort();
	}
	(void)decide_storage_claim(&own, &claim, 100, &why);
	free(text);
	return 0;
}

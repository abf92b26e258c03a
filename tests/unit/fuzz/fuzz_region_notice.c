/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/region_notice.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char *text = calloc(1, size + 1);
	static const uint8_t key[SHA256_BYTES] = { 1 };
	struct region_answers answers;
	struct region_notice notice;
	char again[WHY_MAX];

	if (text == NULL)
		abort();
	if (size > 0)
		memcpy(text, data, size);
	if (region_notice_get(text, &notice)) {
		region_notice_put(&notice, again);
		if (!region_notice_get(again, &notice))
			abort();
	}
	region_notice_get_answers(text, REGIONS_HOSTS_MAX, &answers);
	if (answers.n > REGION_ANSWERS_MAX ||
	    region_signature_check(text, key, "::1", 1) ==
		REGION_SIGNATURE_VALID)
		abort();
	/* Random bytes rarely get past the words of format 1. */
	snprintf(
	    again, sizeof(again), "1 a 0 0 0 0 0 0 2 1 . . 0 0 0 0 2 %s", text);
	if (!region_notice_get(again, &notice) ||
	    notice.answers.n > REGION_ANSWERS_MAX ||
	    (region_signature_add(again, key, "::1", 1) &&
		region_signature_check(again, key, "::1", 1) !=
		    REGION_SIGNATURE_VALID))
		abort();
	snprintf(again, sizeof(again), "1 hmac:%s", text);
	if (region_signature_check(again, key, "::1", 1) ==
	    REGION_SIGNATURE_VALID)
		abort();
	free(text);
	return 0;
}

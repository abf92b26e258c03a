/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/pooler_code.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const char first[] = "group 1\ndatabase db\npooler ";
	char *text = calloc(1, sizeof(first) + size), written[POOLER_ORDER_MAX];
	struct pooler_order order, again;
	unsigned paused;

	if (text == NULL)
		abort();
	memcpy(text, first, sizeof(first));
	if (size > 0)
		memcpy(text + strlen(first), data, size);
	if (pooler_order_parse(text, &order)) {
		pooler_order_format(&order, written);
		if (!pooler_order_parse(written, &again) ||
		    memcmp(order.poolers, again.poolers,
			sizeof(order.poolers)) != 0)
			abort();
	}
	(void)pooler_message_get(data, size, &paused);
	free(text);
	return 0;
}

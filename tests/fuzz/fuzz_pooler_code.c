/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/pooler_code.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	unsigned paused;

	(void)pooler_message_get(data, size, &paused);
	return 0;
}

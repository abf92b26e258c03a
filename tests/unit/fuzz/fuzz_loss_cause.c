/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/promotion/loss_limit.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	char cause[HISTORY_CAUSE_MAX];
	struct loss loss = { 1234567, 1234500 };

	/* Random bytes would hardly ever get past the fixed words. */
	memset(cause, 0, sizeof(cause));
	history_write_loss(&loss, cause);
	for (size_t i = 0; i + 1 < size; i += 2)
		cause[data[i] % (sizeof(cause) - 1)] = (char)data[i + 1];
	if (history_read_loss(cause, &loss) &&
	    (loss.unreported_ms < 0 || loss.bytes > INT64_MAX))
		abort();
	return 0;
}

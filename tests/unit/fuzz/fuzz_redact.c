/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/redact.h"

#include <stdint.h>
#include <stdlib.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct redact_known known;
	size_t n;

	known.n = known.nnames = 0;
	for (int format = REDACT_XML; format >= REDACT_LINES; format--)
		free(redact_text(&known, (enum redact_format)format,
		    (const char *)data, size, &n));
	return 0;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/time_span.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "lib/why.h"

#define NOW   1798761600
#define LIMIT 40

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct time_span span = { 0, NOW };
	struct log_span found =
	    time_span_find_in_log((const char *)data, size, span, NOW, LIMIT);
	char *text = strndup((const char *)data, size);
	struct why why;

	if (found.begin > found.end || found.end > size ||
	    found.end - found.begin > LIMIT)
		abort();
	if ((time_span_parse(text, NULL, NULL, NOW, &span, &why) ||
		time_span_parse(NULL, text, NULL, NOW, &span, &why)) &&
	    span.from > span.to)
		abort();
	free(text);
	return 0;
}

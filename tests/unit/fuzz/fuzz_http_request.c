/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/health_http.h"

#include <stdint.h>
#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* One that was read has a path. */
int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct http_request request;
	char *text = malloc(size + 1);

	if (text == NULL)
		return 0;
	memcpy(text, data, size);
	text[size] = '\0';
	(void)http_request_is_whole(text, size);
	if (http_request_read(text, &request) == 0 && request.path[0] != '/')
		abort();
	free(text);
	return 0;
}

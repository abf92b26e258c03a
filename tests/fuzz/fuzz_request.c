/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/request.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static unsigned char value[REQUEST_EXTENSION_MAX];
	struct request request = { 0 };

	if (size > 0)
		memcpy(request.extension, data,
		    size < sizeof(value) ? size : sizeof(value));
	for (unsigned tag = 0; tag < 4; tag++)
		(void)request_read_extension(
		    &request, (enum request_tag)tag, value, sizeof(value));
	if (request_used_size(&request) > sizeof(request))
		abort();
	return 0;
}

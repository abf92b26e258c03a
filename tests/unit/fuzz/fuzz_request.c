/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdlib.h>
#include <string.h>

#include "protocol/requests.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* The first byte is the kind, and the rest fills the frame's extension and its
 * arguments. A request that was decoded can be encoded again. */
int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct request_frame frame, again;
	struct request request;

	if (size-- == 0)
		return 0;
	frame = (struct request_frame){ .version = REQUEST_VERSION,
		.kind = *data++ };
	memcpy(frame.arguments, data,
	    size < sizeof(frame.arguments) ? size : sizeof(frame.arguments));
	memcpy(frame.extension, data,
	    size < sizeof(frame.extension) ? size : sizeof(frame.extension));
	if (request_get(&frame, sizeof(frame), &request) &&
	    request_put(&request, &again, NULL) == 0)
		abort();
	return 0;
}

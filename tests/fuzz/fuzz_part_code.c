/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/part_code.h"

#include <stdlib.h>

#include "lib/wire.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static struct part_message message;
	struct wire_packet packet = { .kind = PART_CODE_PIECE,
		.in = { data, size, 0, true } };

	if (part_code_get(&packet, &message) &&
	    (message.nbytes > sizeof(message.bytes) ||
		message.nbytes > message.size - message.offset))
		abort();
	return 0;
}

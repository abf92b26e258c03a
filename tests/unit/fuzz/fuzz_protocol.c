/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * Decodes the input as every message and file of protocol/. What is accepted
 * must be encoded again, and those bytes must survive another round. They may
 * differ from the input, which can have data of a later release.
 */
#include <stdlib.h>
#include <string.h>

#include "protocol/files.h"
#include "protocol/messages.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void
try_format(const struct field_format *format, const uint8_t *data, size_t size)
{
	static unsigned char once[65536], again[65536];
	struct wire_packet packet = { .kind = format->kind,
		.in = { data + 1, size - 1, 0, true } };
	/* On the heap, so that the sanitizer sees a write beyond the struct. */
	void *value = malloc(format->size);
	size_t n;

	if (format->last_kind != 0)
		packet.kind +=
		    data[0] / 2 % (format->last_kind - format->kind + 1);
	packet.kind += data[0] % 2 * format->longer.step;
	if (fields_decode(format, &packet, value)) {
		n = fields_encode(format, once, sizeof(once), "db", value);
		if (n == 0 ||
		    !fields_decode_bytes(format, once, n, "db", value) ||
		    fields_encode(format, again, sizeof(again), "db", value) !=
			n ||
		    memcmp(once, again, n) != 0)
			abort();
	}
	free(value);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	if (size < 1 || size > 32768)
		return 0;
	for (unsigned id = 0; id < PACKET_IDS; id++)
		try_format(&message_rows[id].format, data, size);
	for (unsigned id = 0; id < STORED_IDS; id++)
		try_format(&stored_files[id].format, data, size);
	return 0;
}

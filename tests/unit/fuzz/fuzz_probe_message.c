/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/path_probes.h"

#include <stdlib.h>
#include <string.h>

#include "protocol/messages.h"

#define SIGNED_BYTES (PROBE_MESSAGE_BYTES - SHA256_BYTES)

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* No sequence of messages leads to a probe that does not fit its buffer. */
static void
measure(struct path_mtu *path, const struct probe_message *message)
{
	unsigned sizes[PATH_MTU_PROBES];
	unsigned n = path_mtu_plan(path, message->mtu, sizes);

	for (unsigned i = 0; i < n; i++)
		if (sizes[i] < PATH_MTU_SHORT || sizes[i] > PATH_MTU_MAX)
			abort();
	path_mtu_record(path, message);
	(void)path_mtu_tick(path);
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const uint8_t key[SHA256_BYTES];
	uint8_t bytes[PROBE_MESSAGE_BYTES], again[PROBE_MESSAGE_BYTES];
	struct probe_message message;
	struct path_mtu path = { 0 };

	for (size_t at = 0; at + SIGNED_BYTES <= size; at += SIGNED_BYTES) {
		memcpy(bytes, data + at, SIGNED_BYTES);
		sha256_hmac(key, sizeof(key), bytes, SIGNED_BYTES,
		    bytes + SIGNED_BYTES);
		if (!MESSAGE_VERIFY(
			bytes, sizeof(bytes), key, PACKET_PROBE, &message))
			continue;
		if (!MESSAGE_SIGN(again, PROBE_MESSAGE_BYTES, key, PACKET_PROBE,
			&message) ||
		    memcmp(bytes, again, sizeof(bytes)) != 0)
			abort();
		measure(&path, &message);
	}
	return 0;
}

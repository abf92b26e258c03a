/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/link_message.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

/* What the input says, by the right key: what is believed can be said again. */
static void
read_signed(const uint8_t *data, size_t size)
{
	static const uint8_t key[SHA256_BYTES];
	static uint8_t bytes[LINK_MESSAGE_BYTES_MAX];
	static struct link_message message, again;
	size_t n;

	if (size > LINK_MESSAGE_BYTES_MAX - SHA256_BYTES)
		return;
	memcpy(bytes, data, size);
	sha256_hmac(key, sizeof(key), bytes, size, bytes + size);
	if (!link_message_get(bytes, size + SHA256_BYTES, key, &message))
		return;
	n = link_message_put(&message, key, bytes);
	if (n == 0 || !link_message_get(bytes, n, key, &again) ||
	    memcmp(&message, &again, sizeof(again)) != 0)
		abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static const uint8_t key[SHA256_BYTES] = { 1 };
	static struct link_message message;

	(void)link_message_get(data, size, key, &message);
	read_signed(data, size);
	return 0;
}

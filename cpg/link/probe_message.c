/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/probe_message.h"

#include "cpg/link/config.h"
#include "lib/wire.h"

#define MAGIC        UINT32_C(0x504b4847) /* "GHKP" */
#define SIGNED_BYTES (PROBE_MESSAGE_BYTES - SHA256_BYTES)

bool
probe_message_put(const struct probe_message *message,
    const uint8_t key[SHA256_BYTES], uint8_t ret_bytes[PROBE_MESSAGE_BYTES])
{
	struct wire_out out = { ret_bytes, SIGNED_BYTES, 0, true };

	wire_put(&out, MAGIC, 4);
	wire_put(&out, message->is_echo, 1);
	wire_put(&out, message->sender, 4);
	wire_put(&out, message->life, 8);
	wire_put(&out, message->link, 1);
	wire_put(&out, message->round, 4);
	wire_put(&out, message->size, 2);
	wire_put(&out, message->mtu, 2);
	wire_put(&out, message->longest, 2);
	return out.ok && sha256_hmac(key, SHA256_BYTES, ret_bytes, out.n,
			     ret_bytes + out.n);
}

bool
probe_message_get(const void *bytes, size_t nbytes,
    const uint8_t key[SHA256_BYTES], struct probe_message *ret_message)
{
	struct wire_in in = { bytes, SIGNED_BYTES, 0, true };

	if (nbytes < PROBE_MESSAGE_BYTES || wire_get(&in, 4) != MAGIC ||
	    !sha256_is_signed(bytes, PROBE_MESSAGE_BYTES, key))
		return false;
	ret_message->is_echo = wire_get_upto(&in, 1, 1) != 0;
	ret_message->sender = (uint32_t)wire_get(&in, 4);
	ret_message->life = wire_get(&in, 8);
	ret_message->link = wire_get_upto(&in, 1, CONFIG_ADDRESSES_MAX - 1);
	ret_message->round = (uint32_t)wire_get(&in, 4);
	ret_message->size = (unsigned)wire_get(&in, 2);
	ret_message->mtu = (unsigned)wire_get(&in, 2);
	ret_message->longest = (unsigned)wire_get(&in, 2);
	return wire_is_read(&in);
}

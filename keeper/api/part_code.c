/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/api/part_code.h"

#include "lib/wire.h"

size_t
part_code_put(unsigned char *buf, size_t size, const char *database,
    const struct part_message *message)
{
	struct wire_out out = wire_begin(buf, size, message->kind, database);

	wire_put(&out, message->id, 4);
	wire_put(&out, message->from_s, 4);
	wire_put(&out, message->to_s, 4);
	wire_put(&out, message->offset, 4);
	wire_put(&out, message->size, 4);
	wire_put_text(&out, message->why.text);
	wire_put(&out, message->nbytes, 2);
	for (uint32_t i = 0; i < message->nbytes; i++)
		wire_put(&out, message->bytes[i], 1);
	return wire_end(&out);
}

bool
part_code_get(
    const struct wire_packet *packet, struct part_message *ret_message)
{
	struct wire_in in = packet->in;

	if (packet->kind < PART_CODE_COLLECT || packet->kind > PART_CODE_FAILED)
		return false;
	ret_message->kind = (enum part_code_kind)packet->kind;
	ret_message->id = (uint32_t)wire_get(&in, 4);
	ret_message->from_s = (uint32_t)wire_get(&in, 4);
	ret_message->to_s = (uint32_t)wire_get(&in, 4);
	ret_message->offset = (uint32_t)wire_get(&in, 4);
	ret_message->size = (uint32_t)wire_get(&in, 4);
	wire_get_text(
	    &in, ret_message->why.text, sizeof(ret_message->why.text));
	ret_message->nbytes = wire_get_upto(&in, 2, PART_CODE_PIECE_MAX);
	for (uint32_t i = 0; i < ret_message->nbytes; i++)
		ret_message->bytes[i] = (unsigned char)wire_get(&in, 1);
	return wire_is_read(&in) &&
	       (uint64_t)ret_message->offset + ret_message->nbytes <=
		   (ret_message->kind == PART_CODE_PIECE ? ret_message->size
							 : UINT32_MAX);
}

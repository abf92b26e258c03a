/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/part_code.h"

#include "lib/field.h"
#include "lib/wire.h"

/* A node's part of the report is sent in pieces. In each packet, the bytes of
 * one piece follow these fields. */
static const struct field fields[] = {
	{ FIELD_IS_NUMBER(struct part_message, id, 4) },
	{ FIELD_IS_NUMBER(struct part_message, from_s, 4) },
	{ FIELD_IS_NUMBER(struct part_message, to_s, 4) },
	{ FIELD_IS_NUMBER(struct part_message, offset, 4) },
	{ FIELD_IS_NUMBER(struct part_message, size, 4) },
	{ FIELD_IS_TEXT(struct part_message, why.text) },
	{ FIELD_END },
};

size_t
part_code_put(unsigned char *buf, size_t size, const char *database,
    const struct part_message *message)
{
	struct wire_out out = wire_begin(buf, size, message->kind, database);

	fields_put(&out, fields, message);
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
	fields_get(&in, fields, ret_message);
	ret_message->nbytes = wire_get_upto(&in, 2, PART_CODE_PIECE_MAX);
	for (uint32_t i = 0; i < ret_message->nbytes; i++)
		ret_message->bytes[i] = (unsigned char)wire_get(&in, 1);
	return wire_is_read(&in) &&
	       (uint64_t)ret_message->offset + ret_message->nbytes <=
		   (ret_message->kind == PART_CODE_PIECE ? ret_message->size
							 : UINT32_MAX);
}

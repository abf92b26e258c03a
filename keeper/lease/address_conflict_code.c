/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/address_conflict_code.h"

#include <string.h>

#include "lib/wire.h"

size_t
address_conflict_code_put(unsigned char *buf, size_t size,
    const struct address_conflict_message *message)
{
	struct wire_out out =
	    wire_begin(buf, size, ADDRESS_CONFLICT_CODE_KIND, WIRE_NO_DATABASE);

	wire_put(&out, message->is_question, 1);
	wire_put_text(&out, message->address);
	return wire_end(&out);
}

bool
address_conflict_code_get(const struct wire_packet *packet,
    struct address_conflict_message *ret_message)
{
	struct wire_in in = packet->in;
	struct address_conflict_message message = { .is_question = false };

	if (packet->kind != ADDRESS_CONFLICT_CODE_KIND)
		return false;
	message.is_question = wire_get_upto(&in, 1, 1) != 0;
	wire_get_text(&in, message.address, sizeof(message.address));
	if (!wire_is_read(&in) || message.address[0] == '\0')
		return false;
	*ret_message = message;
	return true;
}

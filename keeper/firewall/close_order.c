/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/close_order.h"

#include <string.h>

#include "keeper/message_code.h"
#include "keeper/peers.h"
#include "lib/wire.h"

size_t
close_order_put(unsigned char *buf, size_t size, const char *database,
    const struct close_order *order)
{
	struct wire_out out =
	    wire_begin(buf, size, MESSAGE_CODE_CLOSE, database);

	wire_put(&out, order->node, 4);
	wire_put(&out, order->access, 1);
	wire_put(&out, order->port, 2);
	wire_put_text(&out, order->owner);
	if (order->has_parameters) {
		size_t block = wire_begin_block(&out);

		wire_put_text(&out, order->replication_access);
		wire_put_text(&out, order->regions);
		wire_end_block(&out, block);
	}
	return wire_end(&out);
}

bool
close_order_get(const struct wire_packet *packet, struct close_order *ret_order)
{
	struct wire_in in = packet->in, block;

	if (packet->kind != MESSAGE_CODE_CLOSE)
		return false;
	memset(ret_order, 0, sizeof(*ret_order));
	ret_order->node = (uint32_t)wire_get(&in, 4);
	ret_order->access =
	    (enum local_access)wire_get_upto(&in, 1, LOCAL_ACCESS_OWNER);
	ret_order->port = (unsigned)wire_get(&in, 2);
	wire_get_text(&in, ret_order->owner, sizeof(ret_order->owner));
	if (!wire_is_read(&in) || ret_order->access == LOCAL_ACCESS_ALL)
		return false;
	ret_order->has_parameters = wire_get_block(&in, &block);
	if (!ret_order->has_parameters)
		return true;
	wire_get_text(&block, ret_order->replication_access,
	    sizeof(ret_order->replication_access));
	wire_get_text(&block, ret_order->regions, sizeof(ret_order->regions));
	return wire_is_read(&block);
}

bool
close_order_is_understood(const struct report *report)
{
	return strverscmp(report->version, "0.5") >= 0;
}

bool
close_order_is_met(const struct peer *peer, enum local_access access)
{
	const struct report *report = &peer->report;

	return access == LOCAL_ACCESS_ALL ||
	       (peer->is_current && (report->access.rules >= 1 + access ||
					!close_order_is_understood(report)));
}

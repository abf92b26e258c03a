/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/message_code.h"

#include <stdlib.h>
#include <string.h>

#include "keeper/features/access/close_order.h"
#include "lib/wire.h"
#include "tests/fuzz/again.h"

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static unsigned char buf[65536], again[65536];

/* Gives the fuzzer's bytes a header that lets them through. */
static size_t
seal(unsigned kind, const uint8_t *data, size_t size)
{
	struct wire_out out = wire_begin(buf, sizeof(buf), kind, "db");

	for (size_t i = 0; i < size; i++)
		wire_put(&out, data[i], 1);
	return wire_end(&out);
}

/* A later release may send a longer block, so its bytes cannot be compared.
 * The known fields must survive another round. */
static void
write_report_again(const struct report *report)
{
	static unsigned char once[65536];
	struct wire_packet packet;
	struct report same;
	size_t n = message_code_put_report(once, sizeof(once), "db", report);

	if (n == 0 || wire_open(once, n, &packet) != WIRE_GOOD ||
	    !message_code_get_report(&packet, 1, &same) ||
	    same.has_more != report->has_more ||
	    message_code_put_report(again, sizeof(again), "db", &same) != n ||
	    memcmp(once, again, n) != 0)
		abort();
}

/* The same for the block of an order. */
static void
write_parameters_again(const struct close_order *order)
{
	static unsigned char once[65536];
	struct wire_packet packet;
	struct close_order same;
	size_t n = close_order_put(once, sizeof(once), "db", order);

	if (n == 0 || wire_open(once, n, &packet) != WIRE_GOOD ||
	    !close_order_get(&packet, &same) || !same.has_parameters ||
	    strcmp(same.replication_access, order->replication_access) != 0 ||
	    strcmp(same.regions, order->regions) != 0)
		abort();
}

/* A value of a later release is read as "unknown", and its byte is lost. */
static bool
has_unknown_value(const struct report *report)
{
	return report->percent < 0 || report->watchdog == WATCHDOG_UNKNOWN ||
	       report->role == ROLE_UNKNOWN ||
	       report->db_state == DB_STATE_UNKNOWN ||
	       report->detail == DETAIL_UNKNOWN;
}

static size_t
write_again(const struct wire_packet *packet)
{
	struct message message;
	struct report report;
	struct message_call call;
	struct promotion_entry entry;
	struct switchover_message switchover;
	struct task_message task;
	struct new_peer_message peer;
	struct close_order order;

	if (message_code_get_message(packet, 1, &message))
		return message_code_put_message(
		    again, sizeof(again), "db", &message);
	if (message_code_get_report(packet, 1, &report)) {
		write_report_again(&report);
		if (has_unknown_value(&report))
			return 0;
		report.has_more = false;
		return message_code_put_report(
		    again, sizeof(again), "db", &report);
	}
	if (message_code_get_call(packet, &call))
		return message_code_put_call(
		    again, sizeof(again), "db", packet->kind, &call);
	if (message_code_get_promotion(packet, &entry))
		return message_code_put_promotion(
		    again, sizeof(again), "db", &entry);
	if (message_code_get_switchover(packet, &switchover)) {
		/* The cause is in a block, which may be longer. */
		switchover.cause[0] = '\0';
		return message_code_put_switchover(
		    again, sizeof(again), "db", &switchover);
	}
	if (message_code_get_task(packet, &task))
		return message_code_put_task(again, sizeof(again), "db", &task);
	if (message_code_get_peer(packet, &peer))
		return message_code_put_peer(again, sizeof(again), "db", &peer);
	if (close_order_get(packet, &order)) {
		if (order.has_parameters)
			write_parameters_again(&order);
		order.has_parameters = false;
		return close_order_put(again, sizeof(again), "db", &order);
	}
	return 0;
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct wire_packet packet;
	size_t n, nagain;

	if (size < 1 || size > 32768)
		return 0;
	n = seal(data[0] % (MESSAGE_CODE_CLOSE + 1), data + 1, size - 1);
	if (wire_open(buf, n, &packet) != WIRE_GOOD)
		abort();
	nagain = write_again(&packet);
	if (nagain != 0)
		again_must_be(buf, n, again, nagain);
	return 0;
}

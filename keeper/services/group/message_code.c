/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/message_code.h"

#include "keeper/services/group/report_code.h"
#include "keeper/services/store/history_code.h"
#include "keeper/services/store/record_code.h"
#include "lib/field.h"
#include "lib/wire.h"

static void
put_flag(struct wire_out *out, bool flag)
{
	wire_put(out, flag, 1);
}

static bool
get_flag(struct wire_in *in)
{
	return wire_get_upto(in, 1, 1) != 0;
}

static bool
has_record(enum message_kind kind)
{
	return kind == MESSAGE_PROMISE || kind == MESSAGE_UPDATE;
}

static const struct electors *
electors_of(const struct message *message)
{
	return has_record(message->kind) ? &message->record.electors
					 : &message->greeting.electors;
}

/*
 * A message that lists electors (the nodes that count toward a majority) gets
 * another packet kind, so that keepers of older GaussHA versions, which know no
 * electors, drop it. They would otherwise take part, and count a majority among
 * all nodes.
 */
size_t
message_code_put_message(unsigned char *buf, size_t size, const char *database,
    const struct message *message)
{
	const struct electors *electors = electors_of(message);
	unsigned kind =
	    message->kind + (electors->n > 0 ? MESSAGE_CODE_ELECTORS : 0);
	struct wire_out out = wire_begin(buf, size, kind, database);

	wire_put(&out, message->ring.node, 4);
	wire_put(&out, message->ring.seq, 8);
	wire_put(&out, message->attempt, 8);
	wire_put(&out, message->view, 8);
	wire_put(&out, message->seq, 8);
	wire_put(&out, message->greeting.promise, 8);
	put_flag(&out, message->greeting.counts);
	put_flag(&out, message->greeting.blank);
	if (has_record(message->kind))
		record_code_put(&out, &message->record);
	if (electors->n > 0) {
		wire_put(&out, message->greeting.view, 8);
		wire_put(&out, message->greeting.seq, 8);
		record_code_put_electors(&out, electors);
	}
	return wire_end(&out);
}

static bool
is_message(unsigned kind)
{
	return kind >= MESSAGE_GREETING && kind <= MESSAGE_STORED;
}

static void
get_electors(struct wire_in *in, struct message *message)
{
	struct electors electors;

	message->greeting.view = wire_get(in, 8);
	message->greeting.seq = wire_get(in, 8);
	record_code_get_electors(in, &electors);
	if (has_record(message->kind))
		message->record.electors = electors;
	else
		message->greeting.electors = electors;
}

bool
message_code_get_message(const struct wire_packet *packet, uint32_t sender,
    struct message *ret_message)
{
	struct wire_in in = packet->in;
	struct message message = { .sender = sender };
	bool has_electors = packet->kind >= MESSAGE_CODE_ELECTORS;
	unsigned kind =
	    packet->kind - (has_electors ? MESSAGE_CODE_ELECTORS : 0);

	if (!is_message(kind))
		return false;
	message.kind = (enum message_kind)kind;
	message.ring.node = (uint32_t)wire_get(&in, 4);
	message.ring.seq = wire_get(&in, 8);
	message.attempt = wire_get(&in, 8);
	message.view = wire_get(&in, 8);
	message.seq = wire_get(&in, 8);
	message.greeting.promise = wire_get(&in, 8);
	message.greeting.counts = get_flag(&in);
	message.greeting.blank = get_flag(&in);
	if (has_record(message.kind))
		record_code_get(&in, &message.record);
	if (has_electors)
		get_electors(&in, &message);
	if (!wire_is_read(&in))
		return false;
	*ret_message = message;
	return true;
}

size_t
message_code_put_report(unsigned char *buf, size_t size, const char *database,
    const struct report *report)
{
	struct wire_out out =
	    wire_begin(buf, size, MESSAGE_CODE_REPORT, database);

	report_code_put(&out, report);
	return wire_end(&out);
}

bool
message_code_get_report(const struct wire_packet *packet, uint32_t sender,
    struct report *ret_report)
{
	struct wire_in in = packet->in;
	struct report report = { .node = sender };

	if (packet->kind != MESSAGE_CODE_REPORT ||
	    !report_code_get(&in, &report))
		return false;
	*ret_report = report;
	return true;
}

static const struct field call_fields[] = {
	{ NULL, FIELD_IS_NUMBER(struct message_call, serial, 8) },
	{ NULL, FIELD_IS_NUMBER(struct message_call, view, 8) },
	{ NULL, FIELD_IS_NUMBER(struct message_call, term, 8) },
	{ FIELD_END },
};

size_t
message_code_put_call(unsigned char *buf, size_t size, const char *database,
    enum message_code_kind kind, const struct message_call *call)
{
	struct wire_out out = wire_begin(buf, size, kind, database);

	fields_put(&out, call_fields, call);
	return wire_end(&out);
}

bool
message_code_get_call(
    const struct wire_packet *packet, struct message_call *ret_call)
{
	struct wire_in in = packet->in;
	struct message_call call = { 0 };

	fields_get(&in, call_fields, &call);
	if ((packet->kind != MESSAGE_CODE_REFUSE &&
		packet->kind != MESSAGE_CODE_OVER) ||
	    !wire_is_read(&in))
		return false;
	*ret_call = call;
	return true;
}

size_t
message_code_put_promotion(unsigned char *buf, size_t size,
    const char *database, const struct promotion_entry *entry)
{
	struct wire_out out =
	    wire_begin(buf, size, MESSAGE_CODE_HISTORY, database);

	history_code_put(&out, entry);
	if (history_code_needs_details(entry))
		history_code_put_details(&out, entry);
	return wire_end(&out);
}

bool
message_code_get_promotion(
    const struct wire_packet *packet, struct promotion_entry *ret_entry)
{
	struct wire_in in = packet->in;
	struct promotion_entry entry;

	history_code_get(&in, &entry);
	history_code_get_details(&in, &entry);
	if (packet->kind != MESSAGE_CODE_HISTORY || !wire_is_read(&in))
		return false;
	*ret_entry = entry;
	return true;
}

size_t
message_code_put_switchover(unsigned char *buf, size_t size,
    const char *database, const struct switchover_message *switchover)
{
	struct wire_out out =
	    wire_begin(buf, size, MESSAGE_CODE_SWITCHOVER, database);

	wire_put(&out, switchover->node, 4);
	put_flag(&out, switchover->is_forced);
	wire_put(&out, switchover->for_ms, 4);
	if (switchover->cause[0] != '\0') {
		size_t block = wire_begin_block(&out);

		wire_put_text(&out, switchover->cause);
		wire_end_block(&out, block);
	}
	return wire_end(&out);
}

bool
message_code_get_switchover(
    const struct wire_packet *packet, struct switchover_message *ret_switchover)
{
	struct wire_in in = packet->in, block;
	struct switchover_message switchover = { .node = (uint32_t)wire_get(
						     &in, 4) };

	switchover.is_forced = get_flag(&in);
	switchover.for_ms = (uint32_t)wire_get(&in, 4);
	if (packet->kind != MESSAGE_CODE_SWITCHOVER || !wire_is_read(&in))
		return false;
	if (wire_get_block(&in, &block))
		wire_get_text(
		    &block, switchover.cause, sizeof(switchover.cause));
	*ret_switchover = switchover;
	return true;
}

static const struct field task_fields[] = {
	{ NULL, FIELD_IS_NUMBER(struct task_message, node, 4) },
	{ NULL, FIELD_IS_NUMBER(struct task_message, task, 1) },
	{ NULL, FIELD_IS_NUMBER(struct task_message, source, 4) },
	{ NULL, FIELD_IS_NUMBER(struct task_message, for_ms, 4) },
	{ FIELD_END },
};

size_t
message_code_put_task(unsigned char *buf, size_t size, const char *database,
    const struct task_message *task)
{
	struct wire_out out =
	    wire_begin(buf, size, MESSAGE_CODE_TASK, database);

	fields_put(&out, task_fields, task);
	return wire_end(&out);
}

bool
message_code_get_task(
    const struct wire_packet *packet, struct task_message *ret_task)
{
	struct wire_in in = packet->in;
	struct task_message task = { 0 };

	fields_get(&in, task_fields, &task);
	if (packet->kind != MESSAGE_CODE_TASK || !wire_is_read(&in))
		return false;
	*ret_task = task;
	return true;
}

size_t
message_code_put_peer(unsigned char *buf, size_t size, const char *database,
    const struct new_peer_message *peer)
{
	struct wire_out out =
	    wire_begin(buf, size, MESSAGE_CODE_PEER, database);

	wire_put_text(&out, peer->from);
	wire_put_text(&out, peer->to);
	return wire_end(&out);
}

bool
message_code_get_peer(
    const struct wire_packet *packet, struct new_peer_message *ret_peer)
{
	struct wire_in in = packet->in;
	struct new_peer_message peer = { .from = "" };

	wire_get_text(&in, peer.from, sizeof(peer.from));
	wire_get_text(&in, peer.to, sizeof(peer.to));
	if (packet->kind != MESSAGE_CODE_PEER || !wire_is_read(&in))
		return false;
	*ret_peer = peer;
	return true;
}

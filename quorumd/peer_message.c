/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/peer_message.h"

#include <string.h>

#include "lib/field.h"
#include "lib/wire.h"

#define MAGIC   UINT32_C(0x57514847) /* "GHQW" */
#define VERSION 1

bool
peer_message_lists(const struct peer_message_nodes *nodes, uint32_t id)
{
	for (unsigned i = 0; i < nodes->n; i++)
		if (nodes->ids[i] == id)
			return true;
	return false;
}

bool
peer_message_key(
    const void *secret, size_t nsecret, uint8_t ret_key[SHA256_BYTES])
{
	static const char purpose[] = "GaussHA witness 1";

	return sha256_hmac(secret, nsecret, purpose, sizeof(purpose), ret_key);
}

static const struct field head_fields[] = {
	{ FIELD_IS_NUMBER(struct peer_message, sender, 4) },
	{ FIELD_IS_NUMBER(struct peer_message, epoch, 8) },
	{ FIELD_IS_NUMBER(struct peer_message, counter, 8) },
	{ FIELD_IS_NUMBER(struct peer_message, way, 1),
	    .max = PEER_MESSAGE_WAYS - 1 },
	{ FIELD_IS_NUMBER(struct peer_message, ring.node, 4) },
	{ FIELD_IS_NUMBER(struct peer_message, ring.seq, 8) },
	{ FIELD_END },
};

/* In a message, these fields follow the list of the view's members. */
static const struct field view_fields[] = {
	{ FIELD_IS_NUMBER(struct peer_message, nmembers, 1) },
	{ FIELD_IS_NUMBER(struct peer_message, yields, 8) },
	{ FIELD_IS_NUMBER(struct peer_message, rank.view, 8) },
	{ FIELD_IS_NUMBER(struct peer_message, rank.seq, 8) },
	{ FIELD_IS_NUMBER(struct peer_message, rank.node, 4) },
	{ FIELD_END },
};

static void
put_nodes(struct wire_out *out, const struct peer_message_nodes *nodes)
{
	wire_put(out, nodes->n, 1);
	for (unsigned i = 0; i < nodes->n; i++)
		wire_put(out, nodes->ids[i], 4);
}

static void
get_nodes(struct wire_in *in, struct peer_message_nodes *nodes)
{
	nodes->n = wire_get_upto(in, 1, VOTE_NODES_MAX);
	for (unsigned i = 0; i < nodes->n; i++)
		nodes->ids[i] = (uint32_t)wire_get(in, 4);
}

static unsigned
pack_flags(const struct peer_message *message)
{
	const bool flags[] = { message->has_corosync, message->has_keeper,
		message->is_complete, message->is_continuous,
		message->has_gateway, message->is_due, message->casts,
		message->may_act, message->rank.has_primary };
	unsigned packed = 0;

	for (unsigned i = 0; i < sizeof(flags) / sizeof(flags[0]); i++)
		packed |= (unsigned)flags[i] << i;
	return packed;
}

static void
unpack_flags(unsigned packed, struct peer_message *message)
{
	bool *const flags[] = { &message->has_corosync, &message->has_keeper,
		&message->is_complete, &message->is_continuous,
		&message->has_gateway, &message->is_due, &message->casts,
		&message->may_act, &message->rank.has_primary };

	for (unsigned i = 0; i < sizeof(flags) / sizeof(flags[0]); i++)
		*flags[i] = packed >> i & 1;
}

enum {
	ENTITLED = 1,
	DECLARES = 2,
	KNOWS_DECLARATION = 4,
	RELIES = 8,
	USES_SWITCH = 16
};

/* Writes the optional fields, of which zeros at the end are left out. */
static void
put_block(struct wire_out *out, const struct peer_message *message)
{
	unsigned flags = (message->is_entitled ? ENTITLED : 0) |
			 (message->declares ? DECLARES : 0) |
			 (message->knows_declaration ? KNOWS_DECLARATION : 0) |
			 (message->relies ? RELIES : 0) |
			 (message->uses_switch ? USES_SWITCH : 0);
	size_t block;

	if (message->installation == 0 && flags == 0)
		return;
	block = wire_begin_block(out);
	wire_put(out, message->installation, 4);
	if (flags != 0)
		wire_put(out, flags, 1);
	wire_end_block(out, block);
}

static void
get_block(struct wire_in *in, struct peer_message *message)
{
	struct wire_in block;
	uint64_t flags;

	if (!wire_get_block(in, &block))
		return;
	message->installation = (uint32_t)wire_get(&block, 4);
	flags = wire_get(&block, 1);
	message->is_entitled = (flags & ENTITLED) != 0;
	message->declares = (flags & DECLARES) != 0;
	message->knows_declaration = (flags & KNOWS_DECLARATION) != 0;
	message->relies = (flags & RELIES) != 0;
	message->uses_switch = (flags & USES_SWITCH) != 0;
}

size_t
peer_message_put(const struct peer_message *message,
    const uint8_t key[SHA256_BYTES], uint8_t ret_bytes[PEER_MESSAGE_BYTES_MAX])
{
	struct wire_out out = { .bytes = ret_bytes,
		.size = PEER_MESSAGE_BYTES_MAX - SHA256_BYTES,
		.ok = true };

	wire_put(&out, MAGIC, 4);
	wire_put(&out, VERSION, 2);
	fields_put(&out, head_fields, message);
	wire_put(&out, pack_flags(message), 2);
	wire_put(&out, message->view, 8);
	put_nodes(&out, &message->members);
	fields_put(&out, view_fields, message);
	put_nodes(&out, &message->hears);
	put_nodes(&out, &message->yielded);
	put_nodes(&out, &message->relayed);
	put_block(&out, message);
	if (!out.ok || !sha256_hmac(key, SHA256_BYTES, ret_bytes, out.n,
			   ret_bytes + out.n))
		return 0;
	return out.n + SHA256_BYTES;
}

static void
read_fields(struct wire_in *in, struct peer_message *message)
{
	fields_get(in, head_fields, message);
	unpack_flags(wire_get_upto(in, 2, 0x1ff), message);
	message->view = wire_get(in, 8);
	get_nodes(in, &message->members);
	fields_get(in, view_fields, message);
	get_nodes(in, &message->hears);
	get_nodes(in, &message->yielded);
	get_nodes(in, &message->relayed);
	get_block(in, message);
}

bool
peer_message_get(const void *bytes, size_t nbytes,
    const uint8_t key[SHA256_BYTES], struct peer_message *ret_message)
{
	struct wire_in in = { bytes, nbytes - SHA256_BYTES, 0, true };

	memset(ret_message, 0, sizeof(*ret_message));
	if (nbytes > PEER_MESSAGE_BYTES_MAX ||
	    !sha256_is_signed(bytes, nbytes, key))
		return false;
	if (wire_get(&in, 4) != MAGIC || wire_get(&in, 2) != VERSION)
		return false;
	read_fields(&in, ret_message);
	return wire_is_read(&in) && ret_message->way >= PEER_MESSAGE_DIRECT &&
	       ret_message->sender != 0 && ret_message->epoch != 0;
}

/*
 * Returns the index of the entry for this run of the sender's daemon (epoch).
 * If the run is unknown, returns the index of the one that was heard longest
 * ago.
 */
static unsigned
find_epoch(const struct peer_message_past *past, uint64_t epoch)
{
	unsigned i = 0;

	while (
	    i < PEER_MESSAGE_EPOCHS_MAX - 1 && past->epochs[i].epoch != epoch)
		i++;
	return i;
}

static void
put_first(struct peer_message_past *past, const struct peer_message *message)
{
	unsigned at = find_epoch(past, message->epoch);
	struct peer_message_epoch epoch = past->epochs[at];

	if (epoch.epoch != message->epoch)
		epoch = (struct peer_message_epoch){ .epoch = message->epoch };
	epoch.counter[message->way] = message->counter;
	memmove(&past->epochs[1], &past->epochs[0], at * sizeof(epoch));
	past->epochs[0] = epoch;
}

bool
peer_message_is_new(
    struct peer_message_past *past, const struct peer_message *message)
{
	const struct peer_message_epoch *epoch =
	    &past->epochs[find_epoch(past, message->epoch)];

	if (epoch->epoch == message->epoch &&
	    message->counter <= epoch->counter[message->way])
		return false;
	put_first(past, message);
	return true;
}

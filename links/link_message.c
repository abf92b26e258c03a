/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/link_message.h"

#include <string.h>

#include "lib/field.h"
#include "lib/wire.h"

#define ASK_MS 1000

bool
link_nonce_is_due(const struct freshness *freshness, struct moment now)
{
	return freshness->question == 0 ||
	       moment_between_ms(freshness->asked, now) >= ASK_MS;
}

void
link_nonce_renew(
    struct freshness *freshness, uint64_t random, struct moment now)
{
	freshness->former = freshness->question;
	freshness->question = random;
	freshness->asked = now;
}

bool
link_message_is_fresh(
    const struct freshness *freshness, const struct freshness_numbers *numbers)
{
	return numbers->answer != 0 &&
	       (numbers->answer == freshness->question ||
		   numbers->answer == freshness->former);
}

#define MAGIC   UINT32_C(0x4c4b4847) /* "GHKL" */
#define VERSION 1

bool
link_message_key(
    const void *secret, size_t nsecret, uint8_t ret_key[SHA256_BYTES])
{
	static const char purpose[] = "GaussHA links 1";

	return sha256_hmac(secret, nsecret, purpose, sizeof(purpose), ret_key);
}

static const struct field size_fields[] = {
	{ FIELD_IS_NUMBER(struct heartbeat_sizes, blocked, 2) },
	{ FIELD_IS_NUMBER(struct heartbeat_sizes, suspected, 2) },
	{ FIELD_IS_NUMBER(struct heartbeat_sizes, narrow, 2) },
	{ FIELD_IS_NUMBER(struct heartbeat_sizes, links, 1) },
	{ FIELD_IS_NUMBER(struct heartbeat_sizes, limit, 2) },
	{ FIELD_END },
};

static const struct field question_fields[] = {
	{ FIELD_IS_NUMBER(struct lease_question, group, 8) },
	{ FIELD_IS_NUMBER(struct lease_question, epoch, 8) },
	{ FIELD_IS_NUMBER(struct lease_question, number, 8) },
	{ FIELD_IS_NUMBER(struct lease_question, lease_ms, 4) },
	{ FIELD_END },
};

static const struct field reply_fields[] = {
	{ FIELD_IS_NUMBER(struct lease_reply, node, 4) },
	{ FIELD_IS_NUMBER(struct lease_reply, epoch, 8) },
	{ FIELD_IS_NUMBER(struct lease_reply, number, 8) },
	{ FIELD_END },
};

static const struct field identity_fields[] = {
	{ FIELD_IS_NUMBER(struct link_identity, cluster, 4) },
	{ FIELD_IS_NUMBER(struct link_identity, installation, 4) },
	{ FIELD_IS_FLAG(struct link_identity, is_left_out) },
	{ FIELD_IS_FLAG(struct link_identity, awaits) },
	{ FIELD_IS_NUMBER(struct link_identity, removed_s, 4) },
	{ FIELD_END },
};

/*
 * Encodes a node's findings about lost long packets, or nothing if there are
 * none.
 */
static void
put_sizes(struct wire_out *out, const struct heartbeat_sizes *sizes)
{
	if ((sizes->blocked | sizes->suspected | sizes->narrow | sizes->links |
		sizes->limit) == 0)
		return;
	fields_put(out, size_fields, sizes);
}

static void
put_heartbeat(struct wire_out *out, const struct heartbeat *heartbeat)
{
	const bool flags[] = { heartbeat->has_corosync, heartbeat->has_primary,
		heartbeat->has_lost_token, heartbeat->is_unfit,
		heartbeat->reports_fitness, heartbeat->sizes.is_reported,
		heartbeat->sizes.is_stalled, heartbeat->awaited != 0 };
	size_t block = wire_begin_block(out);
	unsigned packed = 0;

	for (unsigned i = 0; i < sizeof(flags) / sizeof(flags[0]); i++)
		packed |= (unsigned)flags[i] << i;
	wire_put(out, heartbeat->epoch, 8);
	wire_put(out, heartbeat->number, 8);
	wire_put(out, packed, 1);
	wire_put(out, heartbeat->deaf, 4);
	wire_put(out, heartbeat->hears, 4);
	wire_put(out, heartbeat->outside, 4);
	if (heartbeat->awaited != 0)
		wire_put(out, (unsigned)__builtin_ctz(heartbeat->awaited), 1);
	put_sizes(out, &heartbeat->sizes);
	wire_end_block(out, block);
}

static void
put_lease(struct wire_out *out, const struct lease_direct_message *lease)
{
	size_t block = wire_begin_block(out);

	fields_put(out, question_fields, &lease->question);
	wire_put(out, lease->nreplies, 1);
	for (unsigned i = 0; i < lease->nreplies; i++)
		fields_put(out, reply_fields, &lease->replies[i]);
	wire_end_block(out, block);
}

/*
 * Writes the optional blocks at the end of a message. They are identified by
 * their position, so a later one requires those before it.
 */
static void
put_rest(struct wire_out *out, const struct link_message *message)
{
	const struct freshness_numbers *numbers = &message->numbers;
	bool has_identity = message->identity.installation != 0;
	bool has_numbers =
	    has_identity || numbers->question != 0 || numbers->answer != 0;
	size_t block;

	if (has_numbers || message->lease.question.number != 0 ||
	    message->lease.nreplies != 0)
		put_lease(out, &message->lease);
	if (!has_numbers)
		return;
	block = wire_begin_block(out);
	wire_put(out, numbers->question, 8);
	wire_put(out, numbers->answer, 8);
	wire_end_block(out, block);
	if (!has_identity)
		return;
	block = wire_begin_block(out);
	fields_put(out, identity_fields, &message->identity);
	wire_end_block(out, block);
}

size_t
link_message_put(const struct link_message *message,
    const uint8_t key[SHA256_BYTES], uint8_t ret_bytes[LINK_MESSAGE_BYTES_MAX])
{
	struct wire_out out = { .bytes = ret_bytes,
		.size = LINK_MESSAGE_BYTES_MAX - SHA256_BYTES,
		.ok = true };

	wire_put(&out, MAGIC, 4);
	wire_put(&out, VERSION, 2);
	wire_put(&out, message->sender, 4);
	wire_put(&out, message->served_s, 4);
	wire_put(&out, message->is_answer, 1);
	wire_put(&out, message->nnodes, 1);
	for (unsigned i = 0; i < message->nnodes; i++) {
		wire_put(&out, message->nodes[i], 4);
		put_heartbeat(&out, &message->heartbeats[i]);
	}
	put_rest(&out, message);
	if (!out.ok || !sha256_hmac(key, SHA256_BYTES, ret_bytes, out.n,
			   ret_bytes + out.n))
		return 0;
	return out.n + SHA256_BYTES;
}

static bool
get_heartbeat(struct wire_in *in, struct heartbeat *heartbeat)
{
	struct wire_in block;
	unsigned flags;

	if (!wire_get_block(in, &block))
		return false;
	heartbeat->epoch = wire_get(&block, 8);
	heartbeat->number = wire_get(&block, 8);
	flags = (unsigned)wire_get(&block, 1);
	heartbeat->has_corosync = flags & 1;
	heartbeat->has_primary = flags >> 1 & 1;
	heartbeat->has_lost_token = flags >> 2 & 1;
	heartbeat->is_unfit = flags >> 3 & 1;
	heartbeat->reports_fitness = flags >> 4 & 1;
	heartbeat->sizes.is_reported = flags >> 5 & 1;
	heartbeat->sizes.is_stalled = flags >> 6 & 1;
	heartbeat->deaf = (uint32_t)wire_get(&block, 4);
	heartbeat->hears = (uint32_t)wire_get(&block, 4);
	heartbeat->outside = (uint32_t)wire_get(&block, 4);
	if ((flags >> 7 & 1) != 0)
		heartbeat->awaited = UINT32_C(1) << wire_get_upto(
					 &block, 1, CONFIG_NODES_MAX - 1);
	if (block.at != block.size)
		fields_get(&block, size_fields, &heartbeat->sizes);
	return block.ok;
}

/*
 * Reads the lease request and the replies. This block is missing if the sender
 * had neither.
 */
static bool
get_lease(struct wire_in *in, struct lease_direct_message *lease)
{
	struct wire_in block;

	if (!wire_get_block(in, &block))
		return true;
	fields_get(&block, question_fields, &lease->question);
	lease->nreplies = wire_get_upto(&block, 1, LEASE_NODES_MAX);
	for (unsigned i = 0; i < lease->nreplies; i++)
		fields_get(&block, reply_fields, &lease->replies[i]);
	return block.ok;
}

static bool
get_numbers(struct wire_in *in, struct freshness_numbers *numbers)
{
	struct wire_in block;

	if (!wire_get_block(in, &block))
		return true;
	numbers->question = wire_get(&block, 8);
	numbers->answer = wire_get(&block, 8);
	return block.ok;
}

static bool
get_identity(struct wire_in *in, struct link_identity *identity)
{
	struct wire_in block;

	if (!wire_get_block(in, &block))
		return true;
	fields_get(&block, identity_fields, identity);
	return block.ok && identity->installation != 0;
}

bool
link_message_get(const void *bytes, size_t nbytes,
    const uint8_t key[SHA256_BYTES], struct link_message *ret_message)
{
	struct wire_in in = { bytes, nbytes - SHA256_BYTES, 0, true };

	memset(ret_message, 0, sizeof(*ret_message));
	if (nbytes > LINK_MESSAGE_BYTES_MAX ||
	    !sha256_is_signed(bytes, nbytes, key))
		return false;
	if (wire_get(&in, 4) != MAGIC || wire_get(&in, 2) != VERSION)
		return false;
	ret_message->sender = (uint32_t)wire_get(&in, 4);
	ret_message->served_s = (unsigned)wire_get(&in, 4);
	ret_message->is_answer = wire_get_upto(&in, 1, 1) != 0;
	ret_message->nnodes = wire_get_upto(&in, 1, CONFIG_NODES_MAX);
	for (unsigned i = 0; i < ret_message->nnodes; i++) {
		ret_message->nodes[i] = (uint32_t)wire_get(&in, 4);
		if (!get_heartbeat(&in, &ret_message->heartbeats[i]))
			return false;
	}
	return wire_is_read(&in) && get_lease(&in, &ret_message->lease) &&
	       get_numbers(&in, &ret_message->numbers) &&
	       get_identity(&in, &ret_message->identity);
}

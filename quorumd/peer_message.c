/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "quorumd/peer_message.h"

#include <string.h>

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

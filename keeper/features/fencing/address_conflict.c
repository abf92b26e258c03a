/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/fencing/address_conflict.h"

#include <string.h>

#include "keeper/keeper.h"
#include "lib/text.h"
#include "protocol/messages.h"

#define ASK_MS 200 /* between two queries to the other nodes */
/* A reply stays valid for this long. That is longer than the round trip of a
 * query, but shorter than the agent waits. */
#define FRESH_MS 1000

static struct address_claim *
find_claim(struct keeper *keeper, const char *address)
{
	for (unsigned i = 0; i < ADDRESSES_MAX; i++)
		if (strcmp(keeper->address_conflict.claims[i].address,
			address) == 0)
			return &keeper->address_conflict.claims[i];
	return NULL;
}

/* Returns the entry for this address. If it is new, it replaces the one with
 * the oldest query. */
static struct address_claim *
claim_of(struct keeper *keeper, const char *address)
{
	struct address_conflict *conflict = &keeper->address_conflict;
	struct address_claim *claim = find_claim(keeper, address);

	if (claim != NULL)
		return claim;
	claim = &conflict->claims[0];
	for (unsigned i = 1; i < ADDRESSES_MAX; i++)
		if (conflict->claims[i].asked.ms < claim->asked.ms)
			claim = &conflict->claims[i];
	memset(claim, 0, sizeof(*claim));
	TEXT_FORMAT(claim->address, "%.63s", address);
	return claim;
}

static void
send_message(struct keeper *keeper, bool is_question, const char *address)
{
	struct address_conflict_message message = { .is_question =
							is_question };

	TEXT_FORMAT(message.address, "%.63s", address);
	(void)CONNECTION_SEND(keeper, PACKET_ADDRESS, &message);
}

/*
 * Handles another node's query for an address. If the address is on an
 * interface here without being assigned to this node, replies and removes it.
 * Ignores the query unless the sender's lease requests show that the address is
 * assigned to the sender.
 */
static void
on_question(struct keeper *keeper, uint32_t sender, const char *address)
{
	if (!lease_has_hash(
		node_lease_lease(keeper), sender, addresses_hash(address)) ||
	    !addresses_strays(keeper, address))
		return;
	send_message(keeper, false, address);
	addresses_expel(keeper, address);
}

bool
address_conflict_on_packet(struct keeper *keeper, uint32_t sender,
    const struct wire_packet *packet, struct moment now)
{
	struct address_conflict_message message;
	struct address_claim *claim;

	if (!MESSAGE_GET(packet, PACKET_ADDRESS, &message))
		return false;
	if (sender == connection_nodeid(keeper))
		return true;
	if (message.is_question) {
		on_question(keeper, sender, message.address);
	} else if ((claim = find_claim(keeper, message.address)) != NULL) {
		claim->node = sender;
		claim->answered = now;
	}
	return true;
}

void
address_conflict_ask(struct keeper *keeper, const struct request *request,
    struct moment now, struct answer *answer)
{
	struct address_claim *claim = claim_of(keeper, request->address.ip);

	if (moment_between_ms(claim->asked, now) >= ASK_MS) {
		claim->asked = now;
		send_message(keeper, true, claim->address);
	}
	if (claim->node == 0 ||
	    moment_between_ms(claim->answered, now) >= FRESH_MS)
		return;
	answer->kind = ANSWER_WAITING;
	TEXT_COPY(
	    answer->around.primary, connection_name_of(keeper, claim->node));
	why_set(&answer->why, "%s has the address and should not",
	    answer->around.primary);
}

bool
decide_address_yield(const struct database *database,
    const struct held_address *held, struct moment now)
{
	uint32_t primary = view_last_record(&database->view)->primary.node;
	const struct report *report =
	    peers_find(&database->peers, primary, now);

	return (held->database[0] == '\0' ||
		   strcmp(held->database, database->name) == 0) &&
	       primary != database->self && report != NULL &&
	       report_is_primary(report) &&
	       lease_has_hash(node_lease_lease(database->keeper), primary,
		   addresses_hash(held->address));
}

void
address_conflict_tick(struct database *database, struct moment now)
{
	struct keeper *keeper = database->keeper;
	const struct record *record = view_record(&database->view);

	for (unsigned i = 0; record != NULL && i < ADDRESSES_MAX; i++) {
		const struct held_address *held = &keeper->addresses.held[i];

		if (held->address[0] != '\0' &&
		    decide_address_yield(database, held, now))
			addresses_yield(keeper, held->address,
			    peers_name(&database->peers, record->primary.node));
	}
}

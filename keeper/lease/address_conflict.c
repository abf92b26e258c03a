/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/address_conflict.h"

#include <stdio.h>
#include <string.h>

#include "keeper/api/request.h"
#include "keeper/connection.h"
#include "keeper/lease/addresses.h"
#include "keeper/lease/node_lease.h"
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

#define ASK_MS 200 /* between two queries to the other nodes */
/* How long a reply counts. Longer than a query takes, but shorter than the
 * agent waits. */
#define FRESH_MS 1000

/* An address that an agent on this node wants, and the node that has it. */
struct claim {
	char address[ADDRESS_MAX];
	struct moment asked, answered;
	uint32_t node;
};

static struct {
	bool (*send)(const void *bytes, size_t nbytes);
	struct claim claims[ADDRESSES_MAX];
} us;

void
address_conflict_init(bool (*send)(const void *bytes, size_t nbytes))
{
	memset(&us, 0, sizeof(us));
	us.send = send;
}

static struct claim *
find_claim(const char *address)
{
	for (unsigned i = 0; i < ADDRESSES_MAX; i++)
		if (strcmp(us.claims[i].address, address) == 0)
			return &us.claims[i];
	return NULL;
}

/* Returns the entry for this address. If it is new, it replaces the one with
 * the oldest query. */
static struct claim *
claim_of(const char *address)
{
	struct claim *claim = find_claim(address);

	if (claim != NULL)
		return claim;
	claim = &us.claims[0];
	for (unsigned i = 1; i < ADDRESSES_MAX; i++)
		if (us.claims[i].asked.ms < claim->asked.ms)
			claim = &us.claims[i];
	memset(claim, 0, sizeof(*claim));
	snprintf(claim->address, sizeof(claim->address), "%.63s", address);
	return claim;
}

static void
send_message(bool is_question, const char *address)
{
	struct address_conflict_message message = { .is_question =
							is_question };
	unsigned char buf[256];
	size_t n;

	snprintf(message.address, sizeof(message.address), "%.63s", address);
	n = address_conflict_code_put(buf, sizeof(buf), &message);
	if (n > 0)
		(void)us.send(buf, n);
}

/* If this node has the address without an assignment, replies that, and removes
 * the address. Ignores other senders than the node to which the address was
 * assigned, as its lease requests show. */
static void
on_question(uint32_t sender, const char *address)
{
	if (!lease_has_hash(
		node_lease_lease(), sender, addresses_hash(address)) ||
	    !addresses_strays(address))
		return;
	send_message(false, address);
	addresses_expel(address);
}

bool
address_conflict_on_packet(
    uint32_t sender, const struct wire_packet *packet, struct moment now)
{
	struct address_conflict_message message;
	struct claim *claim;

	if (!address_conflict_code_get(packet, &message))
		return false;
	if (sender == connection_nodeid())
		return true;
	if (message.is_question) {
		on_question(sender, message.address);
	} else if ((claim = find_claim(message.address)) != NULL) {
		claim->node = sender;
		claim->answered = now;
	}
	return true;
}

void
address_conflict_ask(
    const struct request *request, struct moment now, struct answer *answer)
{
	struct claim *claim = claim_of(request->address);

	if (moment_between_ms(claim->asked, now) >= ASK_MS) {
		claim->asked = now;
		send_message(true, claim->address);
	}
	if (claim->node == 0 ||
	    moment_between_ms(claim->answered, now) >= FRESH_MS)
		return;
	answer->kind = ANSWER_WAITING;
	snprintf(answer->around.primary, sizeof(answer->around.primary), "%s",
	    connection_name_of(claim->node));
	why_set(&answer->why, "%s has the address and should not",
	    answer->around.primary);
}

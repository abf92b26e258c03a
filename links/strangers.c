/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/strangers.h"

#include "lib/array.h"
#include "lib/text.h"
#include "lib/why.h"
#include "links/link_text.h"

/*
 * A server that uses the cluster's key without being one of its nodes is
 * reported after this time. That is longer than the nodes need to read a
 * changed corosync.conf, and to accept the heartbeats of a node whose clock was
 * set back.
 */
#define LASTING_MS 7000
#define GONE_MS    3000

enum sender_kind
decide_sender(const struct roster *roster, const struct sender_facts *facts,
    int64_t *ret_when_s)
{
	uint32_t seated = roster_seat_of(roster, facts->node).installation;
	bool is_foreign = roster->cluster != 0 && facts->cluster != 0 &&
			  roster->cluster != facts->cluster;
	const struct roster_retired *retired =
	    facts->installation == 0
		? NULL
		: roster_find_retired(roster, facts->node, facts->installation);

	if (facts->is_at_address && facts->has_same_list && !facts->has_rival &&
	    (retired != NULL || is_foreign))
		return SENDER_NEWCOMER;
	if (retired == NULL && is_foreign)
		return SENDER_FOREIGN;
	if (retired == NULL && facts->is_at_address)
		return SENDER_NODE;
	/*
	 * The sender may be the real node, at a new address that this node's
	 * list lacks. So classify it as SENDER_COPY, which unlike a removed
	 * server is not told to stop.
	 */
	if (retired == NULL && facts->is_listed &&
	    (seated == 0 || seated == facts->installation ||
		facts->cluster == roster->cluster))
		return SENDER_COPY;
	if (retired == NULL && facts->cluster == 0)
		retired = roster_find_retired(roster, facts->node, 0);
	if (retired == NULL)
		return SENDER_UNLISTED;
	*ret_when_s = retired->when_s;
	return SENDER_REMOVED;
}

static bool
is_heard(const struct stranger *stranger, struct moment now)
{
	return moment_is_recent(stranger->last, GONE_MS, now);
}

/*
 * Returns the index of the stranger that is sending from this address, or
 * STRANGERS_MAX.
 */
static unsigned
index_of(const struct strangers *strangers, const struct ip *address,
    struct moment now)
{
	unsigned i = 0;

	while (i < STRANGERS_MAX &&
	       (!is_heard(&strangers->all[i], now) ||
		   !ip_equal(&strangers->all[i].address, address)))
		i++;
	return i;
}

bool
strangers_note(struct strangers *strangers, const struct ip *address,
    uint32_t node, enum sender_kind kind, struct moment now)
{
	unsigned i = index_of(strangers, address, now);
	bool is_new = i == STRANGERS_MAX;
	struct moment since = is_new ? now : strangers->all[i].since;

	for (unsigned j = 0; i == STRANGERS_MAX && j < STRANGERS_MAX; j++)
		if (!is_heard(&strangers->all[j], now))
			i = j;
	if (i == STRANGERS_MAX)
		return false;
	strangers->all[i] =
	    (struct stranger){ *address, node, kind, since, now };
	return is_new;
}

bool
strangers_overlap(const struct strangers *strangers, const struct ip *address,
    struct moment heartbeat, struct moment now)
{
	unsigned i = index_of(strangers, address, now);

	return i < STRANGERS_MAX && moment_is_set(heartbeat) &&
	       moment_between_ms(strangers->all[i].since, heartbeat) >= GONE_MS;
}

static void
describe(const struct stranger *stranger, const struct config *config,
    struct why *why)
{
	const char *name = link_text_name(config, stranger->node);
	char host[IP_TEXT_MAX];

	(void)ip_text(&stranger->address, host);
	switch (stranger->kind) {
	case SENDER_NODE:
		TEXT_APPEND(
		    why->text, "a second server runs as %s at %s", name, host);
		break;
	case SENDER_UNLISTED:
		TEXT_APPEND(why->text,
		    "the server at %s runs as a node, but corosync.conf here does not list it",
		    host);
		break;
	case SENDER_REMOVED:
		TEXT_APPEND(why->text,
		    "the server at %s was removed or replaced, but still runs as a node",
		    host);
		break;
	case SENDER_COPY:
		TEXT_APPEND(why->text,
		    "the server at %s runs as %s, which has another address",
		    host, name);
		break;
	case SENDER_NEWCOMER:
		TEXT_APPEND(why->text,
		    "the server at %s runs as %s with the records of another cluster or an earlier membership",
		    host, name);
		break;
	case SENDER_FOREIGN:
		TEXT_APPEND(why->text,
		    "the server at %s belongs to another cluster, which has the same Corosync key and lists an address of this node",
		    host);
		break;
	}
}

void
strangers_text(const struct strangers *strangers, const struct config *config,
    struct moment now, struct why *ret_why)
{
	ret_why->text[0] = '\0';
	EACH_OF (stranger, strangers->all, STRANGERS_MAX) {
		if (!is_heard(stranger, now) ||
		    moment_between_ms(stranger->since, stranger->last) <
			LASTING_MS)
			continue;
		if (ret_why->text[0] != '\0')
			TEXT_APPEND(ret_why->text, "; ");
		describe(stranger, config, ret_why);
	}
}

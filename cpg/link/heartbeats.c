/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/heartbeats.h"

#include <string.h>

/* The epoch of a node grows when its keeper is restarted. After this
 * silence a lower one is accepted as well, because the node's clock may have
 * been set back. */
#define FORGET_MS 5000
/* A node sends this many messages in HEARING_ALIVE_MS. */
#define STALL_MESSAGES 5

#define BIT(i) (UINT32_C(1) << (i))

void
hearing_begin(struct hearing *heartbeats, unsigned nnodes, unsigned self,
    uint64_t epoch, struct moment now)
{
	memset(heartbeats, 0, sizeof(*heartbeats));
	heartbeats->nnodes =
	    nnodes < CONFIG_NODES_MAX ? nnodes : CONFIG_NODES_MAX;
	heartbeats->self = self;
	if (self >= heartbeats->nnodes)
		return;
	heartbeats->nodes[self].word.life = epoch;
	heartbeats->nodes[self].at = now;
}

bool
hearing_is_from_earlier_run(const struct hearing *heartbeats, unsigned index,
    const struct hearing_word *heartbeat, struct moment now)
{
	const struct hearing_node *node = &heartbeats->nodes[index];

	return index < heartbeats->nnodes && index != heartbeats->self &&
	       heartbeat->life != 0 && heartbeat->life < node->word.life &&
	       moment_between_ms(node->at, now) > FORGET_MS;
}

static bool
is_later(const struct hearing_node *node, const struct hearing_word *heartbeat,
    struct moment now)
{
	if (heartbeat->life == node->word.life)
		return heartbeat->number > node->word.number;
	return heartbeat->life > node->word.life ||
	       moment_between_ms(node->at, now) > FORGET_MS;
}

/* Messages that no node has forwarded either were lost in a stall, not on one
 * link. If this node's socket has overflowed, only their numbers show the gap.
 */
static bool
follows_stall(const struct hearing_node *node,
    const struct hearing_word *heartbeat, struct moment now)
{
	return moment_between_ms(node->at, now) >= HEARING_ALIVE_MS ||
	       heartbeat->number > node->word.number + STALL_MESSAGES;
}

static void
count_direct(struct hearing_node *node, uint64_t number)
{
	if (number <= node->direct)
		return; /* already received over another link */
	/* A single lost message does not count as a gap. */
	node->run = number - node->direct <= 2 ? node->run + 1 : 1;
	node->direct = number;
}

void
hearing_take(struct hearing *heartbeats, unsigned index,
    const struct hearing_word *heartbeat, bool is_direct, struct moment now)
{
	struct hearing_node *node = &heartbeats->nodes[index];

	if (index >= heartbeats->nnodes || index == heartbeats->self ||
	    heartbeat->life == 0)
		return;
	if (is_later(node, heartbeat, now)) {
		if (heartbeat->life != node->word.life) {
			node->first = heartbeat->number;
			node->direct = 0;
			node->run = 0;
		}
		if (heartbeats->forgives_stalls &&
		    follows_stall(node, heartbeat, now))
			node->first = heartbeat->number;
		node->word = *heartbeat;
		node->at = now;
	}
	if (!is_direct || heartbeat->life != node->word.life)
		return;
	count_direct(node, heartbeat->number);
	/* An older release may have forwarded this status without them. */
	if (heartbeat->number == node->word.number)
		node->word.sizes = heartbeat->sizes;
}

/* Counts the messages of the node's present epoch that other nodes received,
 * and this node did not, since it last received one. */
static uint64_t
count_missed(const struct hearing_node *node)
{
	uint64_t last = node->direct > node->first ? node->direct : node->first;

	return node->word.number > last ? node->word.number - last : 0;
}

void
hearing_judge(struct hearing *heartbeats, unsigned needed, uint32_t linked)
{
	struct hearing_word *own = &heartbeats->nodes[heartbeats->self].word;

	own->hears = 0;
	own->deaf &= ~linked;
	for (unsigned i = 0; i < heartbeats->nnodes; i++) {
		struct hearing_node *node = &heartbeats->nodes[i];

		if (i == heartbeats->self)
			continue;
		if (count_missed(node) >= needed) {
			node->run = 0;
			own->deaf |= BIT(i) & ~linked;
		}
		if (node->run < needed)
			continue;
		own->hears |= BIT(i);
		own->deaf &= ~BIT(i);
	}
}

bool
hearing_is_disturbed(const struct hearing *heartbeats)
{
	const struct hearing_word *own =
	    &heartbeats->nodes[heartbeats->self].word;
	bool is_disturbed = own->deaf != 0 || own->outside != 0;

	for (unsigned i = 0; i < heartbeats->nnodes; i++)
		is_disturbed |= i != heartbeats->self &&
				(count_missed(&heartbeats->nodes[i]) > 1 ||
				    heartbeats->nodes[i].word.deaf != 0);
	return is_disturbed;
}

uint32_t
hearing_alive(const struct hearing *heartbeats, struct moment now)
{
	uint32_t alive = 0;

	for (unsigned i = 0; i < heartbeats->nnodes; i++) {
		const struct hearing_node *node = &heartbeats->nodes[i];

		if (node->word.life != 0 && node->word.has_corosync &&
		    (i == heartbeats->self ||
			moment_between_ms(node->at, now) < HEARING_ALIVE_MS))
			alive |= BIT(i);
	}
	return alive;
}

uint32_t
hearing_beside(const struct hearing *heartbeats, struct moment now)
{
	uint32_t beside = 0;

	for (unsigned i = 0; i < heartbeats->nnodes; i++) {
		const struct hearing_node *node = &heartbeats->nodes[i];

		if (i != heartbeats->self && node->word.life != 0 &&
		    node->word.has_primary && !node->word.has_corosync &&
		    moment_between_ms(node->at, now) < HEARING_ALIVE_MS)
			beside |= BIT(i);
	}
	return beside;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/outside_facts.h"

static unsigned
count_votes(const struct link_watch *watch, const struct config_node *node)
{
	const struct link_order *order = &watch->order;

	if (order->nelectors == 0)
		return node->votes;
	for (unsigned i = 0; i < order->nelectors; i++)
		if (order->electors[i] == node->id)
			return 1;
	return 0;
}

static void
add_alive(
    const struct hearing_word *word, unsigned i, struct outside_facts *facts)
{
	facts->primaries |= (uint32_t)word->has_primary << i;
	facts->unfit |= (uint32_t)word->is_unfit << i;
	facts->is_troubled |= word->is_troubled;
}

/* Returns false while a path is being measured: the first verdict alone may
 * blame the wrong end. Also if a node has an older release, which would choose
 * another group. */
static bool
are_sizes_known(const struct hearing *hearing, uint32_t alive)
{
	for (unsigned i = 0; i < hearing->nnodes; i++) {
		const struct hearing_sizes *sizes =
		    &hearing->nodes[i].word.sizes;

		if ((alive >> i & 1) != 0 &&
		    (!sizes->is_told || (sizes->suspected & alive) != 0))
			return false;
	}
	return true;
}

/* A link that loses long packets counts as broken. It stalls the ring although
 * the token passes. Unlike a dead link it does not split a pair by itself, so
 * that is done here if the quorum device lets one half continue. */
static void
add_blocked(const struct link_watch *watch, struct outside_facts *facts)
{
	const struct config *config = &watch->corosync.config;

	for (unsigned i = 0; i < facts->nnodes; i++) {
		uint32_t blocked =
		    watch->hearing.nodes[i].word.sizes.blocked & facts->alive;

		if ((facts->alive >> i & 1) == 0 || blocked == 0)
			continue;
		facts->deaf[i] |= blocked;
		facts->is_troubled = true;
		/* An excluded primary whose paths heal one by one must not
		 * displace a healthy node. */
		facts->primaries &=
		    ~(facts->outside & (blocked | UINT32_C(1) << i));
		facts->may_halve =
		    config->has_device && config->device_votes > 0;
	}
}

void
outside_facts_gather(const struct link_watch *watch, struct moment now,
    struct outside_facts *ret_facts)
{
	bool all_tell = true;

	*ret_facts = (struct outside_facts){ .nnodes = watch->hearing.nnodes,
		.alive = hearing_alive(&watch->hearing, now),
		.outside = watch->outside };
	for (unsigned i = 0; i < watch->hearing.nnodes; i++) {
		const struct hearing_word *word = &watch->hearing.nodes[i].word;

		ret_facts->votes[i] =
		    count_votes(watch, &watch->corosync.config.nodes[i]);
		ret_facts->deaf[i] = word->deaf;
		ret_facts->hears[i] = word->hears;
		if ((ret_facts->alive >> i & 1) == 0)
			continue;
		add_alive(word, i, ret_facts);
		all_tell &= word->tells_fitness;
	}
	/* A node of an older release does not report its fitness, and ignores
	 * that of others. All nodes must choose the same group, so ignore it
	 * here too. */
	if (!all_tell)
		ret_facts->unfit = 0;
	if (are_sizes_known(&watch->hearing, ret_facts->alive))
		add_blocked(watch, ret_facts);
}

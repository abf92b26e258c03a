/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/left_out_facts.h"

/* Returns true if every other node of this node's list has sent the numbers of
 * freshness.h. */
static bool
is_upgraded(const struct link_watch *watch)
{
	const struct config *config = &watch->corosync.config;
	const struct freshness_numbers none = { 0 };

	for (unsigned i = 0; i < watch->hearing.nnodes; i++)
		if (config->nodes[i].id != config->self &&
		    freshness_is_proven(
			&watch->freshness, config->nodes[i].id, &none))
			return false;
	return watch->hearing.nnodes > 1;
}

/* A node that was removed from the cluster sends nothing any more, so
 * freshness.h cannot know its release. Once the whole cluster was upgraded, a
 * message without numbers is a replay of an old one. */
static bool
is_fresh(const struct link_watch *watch, const struct link_message *message)
{
	return freshness_is_proven(
		   &watch->freshness, message->sender, &message->numbers) &&
	       (message->numbers.answer != 0 || !is_upgraded(watch));
}

void
left_out_facts_gather(const struct link_watch *watch,
    const struct link_message *message, unsigned served_s,
    struct left_out_facts *ret_facts)
{
	const struct config *config = &watch->corosync.config;

	*ret_facts = (struct left_out_facts){
		.is_fresh = is_fresh(watch, message),
		.has_it =
		    config_place(config, message->sender) < CONFIG_NODES_MAX,
		.self = config->self,
		.other = message->sender,
		.served_s = served_s,
		.other_served_s = message->served_s,
	};
	for (unsigned i = 0; i < message->nnodes; i++)
		ret_facts->has_us |= message->nodes[i] == config->self;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/link_text.h"

#include <string.h>

#include "lib/text.h"

#define ADDRESSES_MAX 128

/* The paths that lose long packets and have one node in common. */
struct link_finding {
	unsigned index;
	/* The other ends of the paths that leave and that reach this node. */
	uint32_t to, from;
	struct heartbeat_sizes sizes;
};

static struct link_finding
find_paths(const struct heartbeats *heartbeats, uint32_t nodes, unsigned index)
{
	struct link_finding found = { .index = index,
		.sizes = heartbeats->nodes[index].heartbeat.sizes };

	found.to = found.sizes.narrow & nodes;
	for (unsigned i = 0; i < heartbeats->nnodes; i++) {
		const struct heartbeat_sizes *sizes =
		    &heartbeats->nodes[i].heartbeat.sizes;

		if ((nodes & NODE_BIT(i)) == 0 ||
		    (sizes->narrow & NODE_BIT(index)) == 0)
			continue;
		found.from |= NODE_BIT(i);
		if (found.to == 0)
			found.sizes = *sizes;
	}
	return found;
}

static unsigned
count_ends(const struct link_finding *found)
{
	return node_set_count(found->to | found->from);
}

static struct link_finding
find_worst(const struct heartbeats *heartbeats, uint32_t nodes)
{
	struct link_finding worst = { 0 };

	for (unsigned i = 0; i < heartbeats->nnodes; i++) {
		struct link_finding found = find_paths(heartbeats, nodes, i);

		if ((nodes & NODE_BIT(i)) != 0 &&
		    count_ends(&found) > count_ends(&worst))
			worst = found;
	}
	return worst;
}

static void
list_addresses(const struct config_node *node, unsigned links,
    char ret_text[ADDRESSES_MAX])
{
	char name[IP_TEXT_MAX];

	ret_text[0] = '\0';
	for (unsigned i = 0; i < node->naddresses; i++)
		if ((links & NODE_BIT(i)) != 0)
			text_append(ret_text, ADDRESSES_MAX, "%s%s",
			    ret_text[0] != '\0' ? ", " : "",
			    ip_text(&node->addresses[i], name));
}

/*
 * Describes paths that lose long packets and have one node in common, and
 * returns the nodes that the text names. If only one other node is affected,
 * both are named, because either may be the cause.
 */
static uint32_t
describe_narrow(const struct link_finding *found, const struct config *config,
    struct why *ret_why)
{
	const struct config_node *node = &config->nodes[found->index];
	uint32_t other = count_ends(found) == 1 ? found->to | found->from : 0;
	const char *one_way = found->to != 0 ? "from" : "to";
	char addresses[ADDRESSES_MAX];

	list_addresses(node, found->sizes.links, addresses);
	why_set(ret_why,
	    "packets of more than %u bytes are lost %s %s (%s)%s%s",
	    found->sizes.limit,
	    found->to != 0 && found->from != 0 ? "from and to" : one_way,
	    node->name, addresses, other != 0 ? " on its link with " : "",
	    other != 0 ? config->nodes[ffs((int)other) - 1].name : "");
	return NODE_BIT(found->index) | other;
}

uint32_t
link_text_narrow(const struct heartbeats *heartbeats,
    const struct config *config, uint32_t nodes, struct why *ret_why)
{
	uint32_t named = 0;

	ret_why->text[0] = '\0';
	for (;;) {
		struct link_finding worst = find_worst(heartbeats, nodes);
		struct why next;

		if (count_ends(&worst) == 0)
			return named;
		named |= describe_narrow(&worst, config, &next);
		nodes &= ~NODE_BIT(worst.index);
		/*
		 * Append another finding only if that leaves room for the
		 * caller's own text.
		 */
		if (ret_why->text[0] == '\0')
			*ret_why = next;
		else if (strlen(ret_why->text) + strlen(next.text) <
			 WHY_MAX / 2)
			why_set(ret_why, "%s; %s", ret_why->text, next.text);
	}
}

#define NAMES_MAX 160

const char *
link_text_name(const struct config *config, uint32_t id)
{
	unsigned index = config_index(config, id);

	return index < CONFIG_NODES_MAX ? config->nodes[index].name : "others";
}

static void
list_names(
    const struct config *config, uint32_t nodes, char ret_names[NAMES_MAX])
{
	ret_names[0] = '\0';
	for (unsigned i = 0; i < config_count(config); i++)
		if ((nodes >> i & 1) != 0)
			text_append(ret_names, NAMES_MAX, "%s%s",
			    ret_names[0] != '\0' ? ", " : "",
			    config->nodes[i].name);
}

/* Describes the broken links of the first node that does not receive the
 * messages of all others. */
static void
describe_broken(const struct heartbeats *heartbeats,
    const struct config *config, uint32_t alive, struct why *ret_why)
{
	char names[NAMES_MAX];

	why_set(ret_why, "%s", "");
	NODE_SET_EACH (i, alive) {
		uint32_t unheard = heartbeats->nodes[i].heartbeat.deaf & alive;
		uint32_t mutual = 0;

		if (unheard == 0)
			continue;
		NODE_SET_EACH (j, unheard)
			if ((heartbeats->nodes[j].heartbeat.deaf &
				NODE_BIT(i)) != 0)
				mutual |= NODE_BIT(j);
		list_names(config, mutual != 0 ? mutual : unheard, names);
		why_set(ret_why,
		    mutual != 0 ? "%s and %s do not hear each other"
				: "%s does not hear %s",
		    config->nodes[i].name, names);
		return;
	}
}

static void
describe_outside(const struct heartbeats *heartbeats,
    const struct config *config, uint32_t outside, uint32_t alive,
    struct why *ret_why)
{
	char names[NAMES_MAX];

	describe_broken(heartbeats, config, alive, ret_why);
	if ((outside & alive) == 0)
		return;
	list_names(config, outside & alive, names);
	if (ret_why->text[0] == '\0')
		why_set(ret_why, "%s", "a link between two nodes was broken");
	why_set(ret_why,
	    "%.200s: the cluster goes on without %s until every node hears "
	    "every other one",
	    ret_why->text, names);
}

void
link_text(const struct heartbeats *heartbeats, const struct config *config,
    uint32_t outside, struct moment now, struct why *ret_why)
{
	uint32_t alive = heartbeats_alive(heartbeats, now);
	struct why narrow, broken;
	/*
	 * Include the nodes that are kept out of the ring, so that the text
	 * still names them after they were fenced.
	 */
	uint32_t named =
	    link_text_narrow(heartbeats, config, alive | outside, &narrow);
	char names[NAMES_MAX];

	describe_outside(heartbeats, config, outside & ~named, alive, &broken);
	list_names(config, outside & named, names);
	why_set(ret_why, "%s%s%s%s%s", broken.text,
	    broken.text[0] != '\0' && named != 0 ? "; " : "", narrow.text,
	    names[0] != '\0' ? ": the cluster goes on without " : "", names);
}

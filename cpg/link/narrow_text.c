/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/narrow_text.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "lib/node_set.h"

#define ADDRESSES_MAX 128

#define BIT(i) (UINT32_C(1) << (i))

/* The narrow paths that have one node in common. */
struct finding {
	unsigned place;
	uint32_t to, from; /* their other ends */
	struct hearing_sizes sizes;
};

static struct finding
find_paths(const struct hearing *hearing, uint32_t nodes, unsigned place)
{
	struct finding found = { .place = place,
		.sizes = hearing->nodes[place].word.sizes };

	found.to = found.sizes.narrow & nodes;
	for (unsigned i = 0; i < hearing->nnodes; i++) {
		const struct hearing_sizes *sizes =
		    &hearing->nodes[i].word.sizes;

		if ((nodes & BIT(i)) == 0 || (sizes->narrow & BIT(place)) == 0)
			continue;
		found.from |= BIT(i);
		if (found.to == 0)
			found.sizes = *sizes;
	}
	return found;
}

static unsigned
count_ends(const struct finding *found)
{
	return node_set_count(found->to | found->from);
}

static struct finding
find_worst(const struct hearing *hearing, uint32_t nodes)
{
	struct finding worst = { 0 };

	for (unsigned i = 0; i < hearing->nnodes; i++) {
		struct finding found = find_paths(hearing, nodes, i);

		if ((nodes & BIT(i)) != 0 &&
		    count_ends(&found) > count_ends(&worst))
			worst = found;
	}
	return worst;
}

static void
list_addresses(const struct config_node *node, unsigned links,
    char ret_text[ADDRESSES_MAX])
{
	size_t n = 0;

	ret_text[0] = '\0';
	for (unsigned i = 0; i < node->naddresses && n < ADDRESSES_MAX; i++) {
		const struct address *address = &node->addresses[i];
		char name[INET6_ADDRSTRLEN];

		if ((links & BIT(i)) != 0 &&
		    inet_ntop(address->family, address->bytes, name,
			sizeof(name)) != NULL)
			n += (size_t)snprintf(ret_text + n, ADDRESSES_MAX - n,
			    "%s%s", n > 0 ? ", " : "", name);
	}
}

static const char *
direction(bool from, bool to)
{
	if (from && to)
		return "from and to";
	return from ? "from" : "to";
}

/* Returns the nodes that the text names. With a single other end, either node
 * may be the cause. */
static uint32_t
describe(const struct finding *found, const struct config *config,
    struct why *ret_why)
{
	const struct config_node *node = &config->nodes[found->place];
	uint32_t other = count_ends(found) == 1 ? found->to | found->from : 0;
	char addresses[ADDRESSES_MAX];

	list_addresses(node, found->sizes.links, addresses);
	why_set(ret_why,
	    "packets of more than %u bytes are lost %s %s (%s)%s%s",
	    found->sizes.limit, direction(found->to != 0, found->from != 0),
	    node->name, addresses, other != 0 ? " on its link with " : "",
	    other != 0 ? config->nodes[ffs((int)other) - 1].name : "");
	return BIT(found->place) | other;
}

uint32_t
narrow_text(const struct hearing *hearing, const struct config *config,
    uint32_t nodes, struct why *ret_why)
{
	uint32_t named = 0;

	ret_why->text[0] = '\0';
	for (;;) {
		struct finding worst = find_worst(hearing, nodes);
		struct why before = *ret_why, next;

		if (count_ends(&worst) == 0)
			return named;
		named |= describe(&worst, config, &next);
		nodes &= ~BIT(worst.place);
		/* Leave room for the caller's part of the sentence. */
		if (before.text[0] == '\0')
			*ret_why = next;
		else if (strlen(before.text) + strlen(next.text) < WHY_MAX / 2)
			why_set(ret_why, "%s; %s", before.text, next.text);
	}
}

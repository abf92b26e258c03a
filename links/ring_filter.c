/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/ring_filter.h"

#include <arpa/inet.h>
#include <string.h>
#include <sys/socket.h>

#include "lib/run.h"
#include "lib/text.h"

#define NFT_MS 1000

/* Input for nft that removes the table. It adds the table first, because nft
 * cannot delete one that does not exist. */
#define NO_TABLE                                                               \
	"add table inet " RING_FILTER_TABLE "\n"                               \
	"delete table inet " RING_FILTER_TABLE "\n"

static void
add_node(char *text, const struct config_node *node,
    const uint16_t ports[CONFIG_ADDRESSES_MAX], const char *which)
{
	char name[IP_TEXT_MAX];

	for (unsigned i = 0; i < node->naddresses; i++)
		text_append(text, RING_FILTER_TEXT_MAX,
		    "%s %s %s meta l4proto { udp, sctp } th dport %u drop\n",
		    node->addresses[i].family == AF_INET ? "ip" : "ip6", which,
		    ip_text(&node->addresses[i], name), (unsigned)ports[i]);
}

static void
add_chain(char *text, const struct config *config,
    const uint16_t ports[CONFIG_ADDRESSES_MAX], uint32_t nodes,
    const char *hook, const char *which)
{
	text_append(text, RING_FILTER_TEXT_MAX,
	    "chain %s {\ntype filter hook %s priority 0\n", hook, hook);
	for (unsigned i = 0; i < config_count(config); i++)
		if ((nodes >> i & 1) != 0)
			add_node(text, &config->nodes[i], ports, which);
	text_append(text, RING_FILTER_TEXT_MAX, "}\n");
}

bool
ring_filter_write(const struct config *config,
    const uint16_t ports[CONFIG_ADDRESSES_MAX], uint32_t nodes,
    char ret_text[RING_FILTER_TEXT_MAX])
{
	strcpy(ret_text, NO_TABLE);
	if (nodes == 0)
		return true;
	text_append(ret_text, RING_FILTER_TEXT_MAX,
	    "table inet " RING_FILTER_TABLE " {\n");
	add_chain(ret_text, config, ports, nodes, "input", "saddr");
	add_chain(ret_text, config, ports, nodes, "output", "daddr");
	/*
	 * If an earlier append was truncated, the buffer is full, so this
	 * append fails too.
	 */
	return text_append(ret_text, RING_FILTER_TEXT_MAX, "}\n");
}

bool
ring_filter_set_within(const char *text, int64_t ms, struct why *why)
{
	const char *const argv[] = { "nft", text, NULL };
	static struct run nft;

	nft = (struct run){ .argv = argv,
		.deadline = moment_after(moment_now(), ms) };
	return run(&nft, why);
}

bool
ring_filter_set(const char *text, struct why *why)
{
	return ring_filter_set_within(text, NFT_MS, why);
}

void
ring_filter_clear(void)
{
	(void)ring_filter_set(NO_TABLE, NULL);
}

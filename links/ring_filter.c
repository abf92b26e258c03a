/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/ring_filter.h"

#include "lib/run.h"
#include "lib/text.h"

#define NFT_MS 1000

/* Input for nft that removes the table. It adds the table first, because nft
 * cannot delete one that does not exist. */
#define NO_TABLE                                                               \
	"add table inet " RING_FILTER_TABLE "\n"                               \
	"delete table inet " RING_FILTER_TABLE "\n"

static void
add_chain(struct text_buffer *text, const struct config *config,
    const uint16_t ports[CONFIG_ADDRESSES_MAX], uint32_t nodes,
    const char *hook, const char *which)
{
	char name[IP_TEXT_MAX];

	text_buffer_add(
	    text, "chain %s {\ntype filter hook %s priority 0\n", hook, hook);
	NODE_SET_EACH (i, nodes & config_all(config))
		for (unsigned j = 0; j < config->nodes[i].naddresses; j++) {
			const struct ip *ip = &config->nodes[i].addresses[j];

			text_buffer_add(text,
			    "%s %s %s meta l4proto { udp, sctp } th dport %u drop\n",
			    ip->family == AF_INET ? "ip" : "ip6", which,
			    ip_text(ip, name), (unsigned)ports[j]);
		}
	text_buffer_add(text, "}\n");
}

bool
ring_filter_write(const struct config *config,
    const uint16_t ports[CONFIG_ADDRESSES_MAX], uint32_t nodes,
    char ret_text[RING_FILTER_TEXT_MAX])
{
	struct text_buffer text =
	    text_buffer_begin(ret_text, RING_FILTER_TEXT_MAX);

	text_buffer_add(&text, NO_TABLE);
	if (nodes == 0)
		return true;
	text_buffer_add(&text, "table inet " RING_FILTER_TABLE " {\n");
	add_chain(&text, config, ports, nodes, "input", "saddr");
	add_chain(&text, config, ports, nodes, "output", "daddr");
	text_buffer_add(&text, "}\n");
	return text.ok;
}

bool
ring_filter_set_within(const char *text, int64_t ms, struct why *why)
{
	const char *const argv[] = { "nft", text, NULL };
	static struct run nft;

	nft = (struct run){ .argv = argv, .deadline = moment_in(ms) };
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

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/ring_state.h"

#include <stdlib.h>
#include <string.h>

#include "cpg/corosync_map.h"
#include "lib/why.h"

#define TOKEN_MS   3000 /* corosync's own defaults */
#define FIRST_PORT 5405

struct ring_state_source {
	cmap_handle_t config, stats;
};

struct ring_state_source *
ring_state_open(struct why *why)
{
	struct ring_state_source *source = calloc(1, sizeof(*source));

	if (source == NULL) {
		why_set(why,
		    "there is not enough memory to read the state of corosync's ring");
		return NULL;
	}
	if (corosync_map_open(CMAP_MAP_DEFAULT, &source->config, why)) {
		if (corosync_map_open(CMAP_MAP_STATS, &source->stats, why))
			return source;
		(void)cmap_finalize(source->config);
	}
	free(source);
	return NULL;
}

void
ring_state_close(struct ring_state_source *source)
{
	if (source == NULL)
		return;
	(void)cmap_finalize(source->stats);
	(void)cmap_finalize(source->config);
	free(source);
}

static bool
has_links(cmap_handle_t config)
{
	char transport[16];

	return !corosync_map_text(
		   config, transport, sizeof(transport), "totem.transport") ||
	       strcmp(transport, "knet") == 0;
}

/* Returns true if corosync has a link with this number. The numbers may have
 * gaps, and need not start at 0. */
static bool
has_link(cmap_handle_t config, unsigned link)
{
	char address[CONFIG_VALUE_MAX];

	return corosync_map_text(config, address, sizeof(address),
	    "nodelist.node.0.ring%u_addr", link);
}

void
ring_state_read_shape(
    struct ring_state_source *source, struct ring_shape *ret_shape)
{
	memset(ret_shape, 0, sizeof(*ret_shape));
	ret_shape->has_links = has_links(source->config);
	ret_shape->token_ms = corosync_map_number(
	    source->config, TOKEN_MS, "runtime.config.totem.token");
	for (unsigned link = 0; link < CONFIG_ADDRESSES_MAX; link++) {
		if (!has_link(source->config, link))
			continue;
		ret_shape->ports[ret_shape->nlinks] =
		    (uint16_t)corosync_map_number(source->config,
			FIRST_PORT + link, "totem.interface.%u.mcastport",
			link);
		ret_shape->links[ret_shape->nlinks++] = link;
	}
}

static uint32_t
find_linked(cmap_handle_t stats, const struct config *config,
    const struct ring_shape *shape)
{
	uint32_t linked = 0;

	for (unsigned i = 0; i < config->nnodes && i < CONFIG_NODES_MAX; i++)
		for (unsigned j = 0; j < shape->nlinks; j++)
			if (corosync_map_number(stats, 0,
				"stats.knet.node%u.link%u.connected",
				config->nodes[i].id, shape->links[j]) != 0)
				linked |= UINT32_C(1) << i;
	return linked;
}

bool
ring_state_read(struct ring_state_source *source, const struct config *config,
    const struct ring_shape *shape, struct ring_state *ret_state)
{
	uint64_t silent_ms;

	memset(ret_state, 0, sizeof(*ret_state));
	if (cmap_get_uint64(source->stats,
		"stats.srp.time_since_token_last_received",
		&silent_ms) != CS_OK ||
	    cmap_get_uint64(source->stats, "stats.srp.gather_entered",
		&ret_state->gathers) != CS_OK)
		return false;
	(void)cmap_get_uint64(
	    source->stats, "stats.srp.mcast_retx", &ret_state->retransmits);
	ret_state->silent_ms = (unsigned)silent_ms;
	ret_state->linked = find_linked(source->stats, config, shape);
	return true;
}

uint32_t
ring_state_members(
    struct ring_state_source *source, const struct config *config)
{
	uint32_t members = 0;

	for (unsigned i = 0; i < config->nnodes && i < CONFIG_NODES_MAX; i++) {
		char status[16];

		(void)corosync_map_text(source->config, status, sizeof(status),
		    "runtime.members.%u.status", config->nodes[i].id);
		members |= (uint32_t)(strcmp(status, "joined") == 0) << i;
	}
	return members;
}

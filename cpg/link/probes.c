/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/link/probes.h"

#include <sys/socket.h>

#include "cpg/link/link_watch.h"

#define PAUSE_TICKS   5  /* between two probes of a healthy path */
#define STALL_QUERIES 10 /* with retransmits, in a row */

#define BIT(i) (UINT32_C(1) << (i))

/* Returns the length of the IP and UDP headers. */
static unsigned
header_bytes(const struct address *address)
{
	return address->family == AF_INET ? 20 + 8 : 40 + 8;
}

/* The caller sets is_echo, link, round and size. */
static void
send_message(const struct link_watch *watch, unsigned place,
    struct probe_message message)
{
	static uint8_t bytes[PATH_MTU_MAX];
	const struct config *config = &watch->corosync.config;
	const struct address *to =
	    &config->nodes[place].addresses[message.link];
	const struct path_mtu *path =
	    &watch->probes.nodes[place].paths[message.link];

	message.sender = config->self;
	message.life = watch->hearing.nodes[place].word.life;
	message.mtu = path->mtu;
	message.longest = path->received;
	if (probe_message_put(&message, watch->key, bytes))
		peer_socket_send(&watch->socket, message.link, to, bytes,
		    message.is_echo ? PROBE_MESSAGE_BYTES
				    : message.size - header_bytes(to));
}

static void
probe_node(struct link_watch *watch, unsigned place, bool is_due)
{
	const struct config_node *node = &watch->corosync.config.nodes[place];
	struct narrow *narrow = &watch->probes.nodes[place];

	for (unsigned link = 0; link < node->naddresses; link++) {
		struct path_mtu *path = &narrow->paths[link];
		unsigned sizes[PATH_MTU_PROBES], n;

		watch->probes.has_limit |= path->limit != 0;
		if (!is_due && !narrow_is_urgent(narrow, link))
			continue;
		n = path_mtu_plan(path,
		    peer_socket_mtu(
			&watch->socket, link, &node->addresses[link]),
		    sizes);
		for (unsigned i = 0; i < n; i++)
			send_message(watch, place,
			    (struct probe_message){ .link = link,
				.round = path->round,
				.size = sizes[i] });
	}
}

void
probes_tick(struct link_watch *watch, struct moment now)
{
	struct probes *probes = &watch->probes;
	struct hearing *hearing = &watch->hearing;
	uint32_t alive = hearing_alive(hearing, now);
	struct hearing_sizes own = { .is_told = true,
		.is_stalled = probes->nrising >= STALL_QUERIES };
	bool is_due = probes->ticks++ % PAUSE_TICKS == 0, is_stalled = false;

	for (unsigned i = 0; i < hearing->nnodes; i++) {
		const struct hearing_sizes *sizes =
		    &hearing->nodes[i].word.sizes;

		if ((alive & BIT(i)) == 0)
			continue;
		/* All paths are measured before a node is excluded. */
		is_due |= (sizes->suspected & alive) != 0;
		is_stalled |= sizes->is_stalled;
	}
	probes->unclear = 0;
	probes->has_limit = false;
	for (unsigned i = 0; i < hearing->nnodes; i++) {
		struct narrow *narrow = &probes->nodes[i];

		if (i == hearing->self || !hearing->nodes[i].word.sizes.is_told)
			continue;
		if ((alive & BIT(i)) != 0) {
			narrow_tick(narrow, is_stalled);
			probe_node(watch, i, is_due);
		} else {
			narrow_pause(narrow);
		}
		narrow_report(narrow, i, &own);
		if (!narrow_is_clear(narrow))
			probes->unclear |= BIT(i);
	}
	hearing->nodes[hearing->self].word.sizes = own;
}

bool
probes_take(struct link_watch *watch, const void *bytes, size_t nbytes)
{
	const struct config *config = &watch->corosync.config;
	const struct hearing *hearing = &watch->hearing;
	struct probe_message message;
	unsigned place;

	if (!probe_message_get(bytes, nbytes, watch->key, &message))
		return false;
	place = config_place(config, message.sender);
	if (place >= hearing->nnodes ||
	    message.link >= config->nodes[place].naddresses ||
	    message.life != hearing->nodes[hearing->self].word.life)
		return true;
	if (!message.is_echo &&
	    message.size !=
		nbytes +
		    header_bytes(&config->nodes[place].addresses[message.link]))
		return true;
	path_mtu_take(
	    &watch->probes.nodes[place].paths[message.link], &message);
	if (!message.is_echo) {
		message.is_echo = true;
		send_message(watch, place, message);
	}
	return true;
}

void
probes_note_retransmits(struct probes *probes, uint64_t retransmits)
{
	bool is_rising = probes->has_limit && retransmits > probes->retransmits;

	probes->nrising = is_rising ? probes->nrising + 1 : 0;
	probes->retransmits = retransmits;
}

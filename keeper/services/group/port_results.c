/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/port_results.h"

#define STATE_BITS 2
#define STATE_MASK 3U

_Static_assert(32 / STATE_BITS >= PARTITION_NODES_MAX, "all nodes fit");

/*
 * Returns the position of the node's bits in service_state.ports, or -1 if the
 * node is not in the group.
 */
static int
shift_of(const struct peers *peers, uint32_t node)
{
	int index = peers_member_index(peers, node);

	return index < 0 ? -1 : index * STATE_BITS;
}

uint32_t
port_results_bits(
    const struct peers *peers, uint32_t node, enum port_state state)
{
	int shift = shift_of(peers, node);

	return shift < 0 ? 0 : (uint32_t)state << shift;
}

enum port_state
port_results_get(const struct peers *peers, const struct report *from,
    uint32_t to, enum port_kind kind)
{
	int shift = shift_of(peers, to);

	if (shift < 0)
		return PORT_UNKNOWN;
	return (enum port_state)(
	    (from->service.ports[kind] >> shift) & STATE_MASK);
}

bool
port_results_is_failure(enum port_state state)
{
	return state == PORT_CLOSED || state == PORT_LOSES_LONG;
}

static bool
is_reached(const struct peers *peers, uint32_t node, enum port_kind kind,
    struct moment now)
{
	PEERS_EACH_REPORTING (from, peers, now)
		if (port_results_get(peers, from, node, kind) == PORT_OPEN)
			return true;
	return false;
}

bool
port_results_is_unreachable(const struct peers *peers, uint32_t node,
    enum port_kind kind, struct moment now)
{
	if (is_reached(peers, node, kind, now))
		return false;
	PEERS_EACH_REPORTING (from, peers, now)
		if (port_results_is_failure(
			port_results_get(peers, from, node, kind)))
			return true;
	return false;
}

bool
port_results_is_worse(const struct peers *peers, uint32_t node,
    enum port_kind kind, struct moment now)
{
	if (!port_results_is_unreachable(peers, node, kind, now))
		return false;
	PEERS_EACH_REPORTING (other, peers, now)
		if (is_reached(peers, other->node, kind, now))
			return true;
	return false;
}

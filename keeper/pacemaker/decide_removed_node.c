/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/decide_removed_node.h"

#define SOON_MS     1000
#define CHANGING_MS 30000
#define LATER_MS    10000

bool
decide_removed_node(const struct removed_node_facts *facts)
{
	return facts->is_lost && (facts->is_replaced || !facts->is_in_cib);
}

bool
decide_removed_node_look(bool is_done, int64_t changed_ms, int64_t searched_ms)
{
	return !is_done &&
	       searched_ms >= (changed_ms < CHANGING_MS ? SOON_MS : LATER_MS);
}

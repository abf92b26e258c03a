/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cpg/nodelist_hash.h"

#include <string.h>

#include "cpg/connection.h"
#include "lib/fnv1a.h"
#include "ocf/known_nodes.h"

uint32_t
nodelist_hash(void)
{
	uint32_t hash = FNV1A_BEGIN, node;
	char name[NODE_NAME_MAX];
	unsigned n = 0;

	for (; connection_node_at(n, &node, name, sizeof(name)); n++) {
		hash = fnv1a_add(hash, (const char *)&node, sizeof(node));
		hash = fnv1a_add(hash, name, strlen(name) + 1);
	}
	return n == 0 ? 0 : hash;
}

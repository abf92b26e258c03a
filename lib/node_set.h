/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * node_set.h - a set of nodes as a bit mask. The caller defines which bit is
 * which node.
 */
#ifndef LIB_NODE_SET_H
#define LIB_NODE_SET_H

#include <stdint.h>

static inline unsigned
node_set_count(uint32_t set)
{
	unsigned n = 0;

	for (; set != 0; set &= set - 1)
		n++;
	return n;
}

#endif

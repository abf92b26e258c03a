/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * elsewhere.h - chooses the exit code of a failed start, by whether another
 * node can have the address. Each node stores the time of its last failed start
 * in the node attribute RESOURCE-failed.
 */
#ifndef AGENTS_VIP_ELSEWHERE_H
#define AGENTS_VIP_ELSEWHERE_H

#include <stdbool.h>
#include <stdint.h>

#include "ocf/agent.h"

struct why;

/*
 * If the address's start fails, Pacemaker moves the address, and the primary
 * with it. If no node can have the address, this would stop a healthy primary
 * repeatedly, for nothing.
 */

/*
 * For this long after a failed start, a node is assumed to be unable to have
 * the address.
 */
#define ELSEWHERE_S 600

struct elsewhere_node {
	bool is_self;
	int64_t failed_s; /* time of its last failed start; 0: none known */
};

bool decide_elsewhere(
    const struct elsewhere_node *nodes, unsigned nnodes, int64_t now_s);

/* Returns status, or OCF_ERR_CONFIGURED if no other node can have the address,
 * so that Pacemaker does not move the primary. */
enum ocf_status elsewhere_status(
    enum ocf_status status, const struct call *call, struct why *why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/vip/elsewhere.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "lib/why.h"
#include "ocf/pacemaker.h"

/* Ignores times in the future, which occur if the clock was set back. */
static bool
has_failed_recently(const struct elsewhere_node *node, int64_t now_s)
{
	return node->failed_s != 0 && node->failed_s <= now_s &&
	       now_s - node->failed_s < ELSEWHERE_S;
}

bool
decide_elsewhere(
    const struct elsewhere_node *nodes, unsigned nnodes, int64_t now_s)
{
	for (unsigned i = 0; i < nnodes; i++)
		if (!nodes[i].is_self && !has_failed_recently(&nodes[i], now_s))
			return true;
	/*
	 * In a cluster of one node the primary cannot be moved, so the exit
	 * code of the failed start need not be changed.
	 */
	return nnodes < 2;
}

#define PACEMAKER_MS 3000

static int64_t
failed_at(
    const struct node_attribute marks[], unsigned nmarks, const char *node)
{
	for (unsigned i = 0; i < nmarks; i++)
		if (strcmp(marks[i].node, node) == 0)
			return strtoll(marks[i].value, NULL, 10);
	return 0;
}

/* If the other nodes' state is unknown, assumes that one of them can have the
 * address. */
static bool
may_be_elsewhere(
    const char *mark, const char *self, int64_t now_s, struct moment deadline)
{
	static struct node_attribute marks[NODES_MAX];
	static struct elsewhere_node nodes[NODES_MAX];
	static struct nodes members;
	unsigned nmarks = 0;
	struct why unknown;

	if (!pacemaker_members(&members, deadline, &unknown) ||
	    !pacemaker_get_everywhere(mark, marks, &nmarks, deadline))
		return true;
	for (unsigned i = 0; i < members.n; i++)
		nodes[i] = (struct elsewhere_node){
			.is_self = strcmp(members.name[i], self) == 0,
			.failed_s = failed_at(marks, nmarks, members.name[i]),
		};
	return decide_elsewhere(nodes, members.n, now_s);
}

enum ocf_status
elsewhere_status(
    enum ocf_status status, const struct call *call, struct why *why)
{
	struct moment deadline = moment_within(call->deadline, PACEMAKER_MS);
	char mark[ATTRIBUTE_MAX], value[24], self[NODE_NAME_MAX];
	struct attribute failed = { mark, value };
	int64_t now_s = time(NULL);
	struct why unknown, reason = *why;

	if (status == OCF_SUCCESS || !pacemaker_is_there(deadline) ||
	    !pacemaker_node_name(self, deadline, &unknown))
		return status;
	pacemaker_failed_attribute(call->instance, mark);
	snprintf(value, sizeof(value), "%" PRId64, now_s);
	if (!pacemaker_set_attributes(&failed, 1, deadline, &unknown) ||
	    may_be_elsewhere(mark, self, now_s, deadline))
		return status;
	why_set(why,
	    "%s; no other node could have the address either: the primary stays here",
	    reason.text);
	return OCF_ERR_CONFIGURED;
}

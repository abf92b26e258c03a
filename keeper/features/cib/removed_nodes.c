/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/removed_nodes.h"

#include <arpa/inet.h>
#include <stdint.h>
#include <stdio.h>

#include "keeper/keeper.h"
#include "keeper/services/group/connection.h"
#include "lib/background_task.h"
#include "lib/log.h"
#include "lib/run.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"

#define SOON_MS     1000
#define CHANGING_MS 30000
#define LATER_MS    10000

bool
decide_removed_node(const struct removed_node_facts *facts)
{
	return facts->is_lost && (facts->is_replaced || !facts->is_in_cib);
}

bool
decide_removed_node_search(
    bool is_done, int64_t changed_ms, int64_t searched_ms)
{
	return !is_done &&
	       searched_ms >= (changed_ms < CHANGING_MS ? SOON_MS : LATER_MS);
}

#define TOOLS_MS 20000

/* The next functions run in a child process, with the nodes that corosync.conf
 * had when it started. */

/*
 * Returns false only if Pacemaker confirms that the CIB does not have the node.
 */
static bool
is_in_cib(const char *name, struct moment deadline)
{
	char path[NODE_NAME_MAX + 64];
	const char *const argv[] = { "cibadmin", "--query", "--node-path",
		"--xpath", path, NULL };
	struct run query = { .argv = argv, .deadline = deadline };

	snprintf(path, sizeof(path),
	    "/cib/configuration/nodes/node[@uname='%s']", name);
	return run(&query, NULL) || query.exit_status != PACEMAKER_NO_SUCH;
}

/* Returns true if corosync.conf has the node. A node without a name there is
 * listed by its address, and is found by its id. */
static bool
is_listed(const struct keeper *keeper, const struct known_node *node)
{
	const char *listed = connection_name_of(keeper, node->id);
	unsigned char address[sizeof(struct in6_addr)];

	return connection_node_of(keeper, node->name) != 0 ||
	       inet_pton(AF_INET, listed, address) == 1 ||
	       inet_pton(AF_INET6, listed, address) == 1;
}

static bool
forget_node(const struct keeper *keeper, const struct known_node *node,
    struct moment deadline)
{
	struct removed_node_facts facts = {
		.is_lost = node->is_lost,
		.is_replaced = connection_name_of(keeper, node->id)[0] != '\0',
		.is_in_cib = is_in_cib(node->name, deadline),
	};
	struct why why;

	if (!decide_removed_node(&facts))
		return false;
	log_info(
	    "%s was removed from the cluster, and Pacemaker's controller still has it: it is removed there too",
	    node->name);
	if (pacemaker_forget_node(node->name, deadline, &why))
		return true;
	log_warning("%s", why.text);
	return false;
}

/* Removes the nodes that are not in corosync.conf from the controller's cache.
 * Returns true if none of them is left there. */
static bool
forget_removed(const void *subject)
{
	const struct keeper *keeper = subject;
	struct moment deadline = moment_after(moment_now(), TOOLS_MS);
	struct known_nodes known;
	bool is_done = true;

	if (!pacemaker_known_nodes(&known, deadline, NULL))
		return false;
	for (unsigned i = 0; i < known.n; i++)
		if (known.nodes[i].id != 0 &&
		    !is_listed(keeper, &known.nodes[i]))
			is_done &=
			    forget_node(keeper, &known.nodes[i], deadline);
	return is_done;
}

static void
on_search_end(void *context)
{
	struct keeper *keeper = context;
	struct removed_nodes *state = &keeper->removed_nodes;

	state->is_done = state->task.is_done;
	state->searched_at = keeper_now(keeper);
}

void
removed_nodes_tick(struct keeper *keeper, struct moment now)
{
	struct removed_nodes *state = &keeper->removed_nodes;
	uint32_t nodes = connection_nodelist_hash(keeper);

	if (nodes == 0 || background_task_is_under_way(&state->task))
		return;
	if (nodes != state->nodes) {
		state->changed = now;
		state->is_done = false;
	}
	state->nodes = nodes;
	if (!decide_removed_node_search(state->is_done,
		moment_between_ms(state->changed, now),
		moment_between_ms(state->searched_at, now)))
		return;
	keeper->io->background_task_begin(
	    &state->task, forget_removed, keeper, on_search_end, keeper);
}

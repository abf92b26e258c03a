/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/pacemaker/removed_nodes.h"

#include <arpa/inet.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#include "keeper/connection.h"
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
/* Exit status of cibadmin if nothing matches (CRM_EX_NOSUCH). */
#define STATUS_NO_SUCH 105

static struct {
	struct background_task task;
	struct moment changed, searched_at;
	uint32_t nodes; /* hash of the nodes in corosync.conf */
	bool is_done;   /* the controller's cache has no removed node */
} us;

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
	return run(&query, NULL) || query.exit_status != STATUS_NO_SUCH;
}

/* Returns true if corosync.conf has the node. A node without a name there is
 * listed by its address, and is found by its id. */
static bool
is_listed(const struct known_node *node)
{
	const char *listed = connection_name_of(node->id);
	unsigned char address[sizeof(struct in6_addr)];

	return connection_node_of(node->name) != 0 ||
	       inet_pton(AF_INET, listed, address) == 1 ||
	       inet_pton(AF_INET6, listed, address) == 1;
}

static bool
forget_node(const struct known_node *node, struct moment deadline)
{
	struct removed_node_facts facts = {
		.is_lost = node->is_lost,
		.is_replaced = connection_name_of(node->id)[0] != '\0',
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
	struct moment deadline = moment_after(moment_now(), TOOLS_MS);
	struct known_nodes known;
	bool is_done = true;

	(void)subject;
	if (!pacemaker_known_nodes(&known, deadline, NULL))
		return false;
	for (unsigned i = 0; i < known.n; i++)
		if (known.nodes[i].id != 0 && !is_listed(&known.nodes[i]))
			is_done &= forget_node(&known.nodes[i], deadline);
	return is_done;
}

static void
on_search_end(void *context)
{
	(void)context;
	us.is_done = us.task.is_done;
	us.searched_at = moment_now();
}

void
removed_nodes_tick(struct moment now)
{
	uint32_t nodes = connection_nodelist_hash();

	if (nodes == 0 || background_task_is_under_way(&us.task))
		return;
	if (nodes != us.nodes) {
		us.changed = now;
		us.is_done = false;
	}
	us.nodes = nodes;
	if (!decide_removed_node_search(us.is_done,
		moment_between_ms(us.changed, now),
		moment_between_ms(us.searched_at, now)))
		return;
	us.task.may_be_left = true;
	background_task_begin(
	    &us.task, forget_removed, NULL, on_search_end, NULL);
}

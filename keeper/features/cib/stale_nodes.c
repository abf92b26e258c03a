/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/cib/stale_nodes.h"

#include <arpa/inet.h>
#include <time.h>

#include "keeper/keeper.h"
#include "lib/array.h"
#include "lib/log.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"
#include "ocf/pacemaker.h"
#include "protocol/properties.h"

#define SOON_MS     1000
#define CHANGING_MS 30000
#define LATER_MS    10000

bool
decide_removed_node(bool is_lost, bool is_replaced, bool is_in_cib)
{
	return is_lost && (is_replaced || !is_in_cib);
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

	TEXT_FORMAT(path, "/cib/configuration/nodes/node[@uname='%s']", name);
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
	bool is_replaced = connection_name_of(keeper, node->id)[0] != '\0';
	struct why why;

	if (!decide_removed_node(
		node->is_lost, is_replaced, is_in_cib(node->name, deadline)))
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
	struct moment deadline = moment_in(TOOLS_MS);
	struct known_nodes known;
	bool is_done = true;

	if (!pacemaker_known_nodes(&known, deadline, NULL))
		return false;
	EACH_OF (node, known.nodes, known.n)
		if (node->id != 0 && !is_listed(keeper, node))
			is_done &= forget_node(keeper, node, deadline);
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

static void
search_removed(struct keeper *keeper, struct moment now)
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

/* Delays of the first and the last read of the CIB after a change of the
 * membership. The former DC's stale update usually arrives within a second. */
#define FIRST_READ_MS 3000
#define LAST_READ_MS  48000

int64_t
decide_pending_node_read_ms(int64_t changed_ms)
{
	for (int64_t ms = LAST_READ_MS; ms >= FIRST_READ_MS; ms /= 4)
		if (changed_ms >= ms)
			return ms;
	return 0;
}

/*
 * Sets expected="member" for the given nodes in the CIB. Uses one update for
 * all, because Pacemaker would promote a standby that came online before the
 * primary. The XPath checks that the nodes are still pending, because one may
 * have begun to shut down since the snapshot, or another keeper may have
 * corrected them.
 */
static bool
expect_as_members(const struct nodes *ids, struct moment deadline)
{
	char path[NODES_MAX * (sizeof(SNAPSHOT_FALSELY_PENDING) + 32)] =
	    "/cib/status";
	char status[NODES_MAX * 64] = "<status>";
	const char *const argv[] = { "cibadmin", "--modify", "--xpath", path,
		"--xml-text", status, NULL };
	struct run update = { .argv = argv, .deadline = deadline };
	struct why why;

	for (unsigned i = 0; i < ids->n; i++) {
		TEXT_APPEND(path, "[%s/@id='%s']", SNAPSHOT_FALSELY_PENDING,
		    ids->name[i]);
		TEXT_APPEND(status, "<node_state id='%s' expected='member'/>",
		    ids->name[i]);
	}
	TEXT_APPEND(status, "</status>");
	if (run(&update, &why))
		return true;
	if (update.exit_status != PACEMAKER_NO_SUCH)
		log_warning(
		    "Pacemaker shows nodes as pending although they have joined the cluster, and the CIB could not be corrected: %s",
		    why.text);
	return false;
}

/*
 * Changes an attribute to start a transition, because a changed node_state does
 * not start one.
 */
static bool
start_transition(struct moment deadline, struct why *why)
{
	char now_s[32];
	const struct attribute attribute = { ATTRIBUTE_NAME_REJOINED, now_s };

	TEXT_FORMAT(now_s, "%lld", (long long)time(NULL));
	return pacemaker_set_attributes(&attribute, 1, deadline, why);
}

/* Runs in a child process, because Pacemaker's tools may be slow. */
static bool
correct_nodes(const void *ids)
{
	struct moment deadline = moment_in(TOOLS_MS);
	char name[NODE_NAME_MAX];
	struct why why;

	if (!pacemaker_node_name(name, deadline, NULL) ||
	    !pacemaker_has_joined(name, deadline, NULL) ||
	    !expect_as_members(ids, deadline))
		return false;
	log_warning(
	    "Pacemaker showed nodes as pending although they had joined the cluster: the CIB was corrected");
	if (start_transition(deadline, &why))
		return true;
	log_warning(
	    "the correction takes effect only with Pacemaker's next transition: %s",
	    why.text);
	return false;
}

static void
on_correction_end(void *context)
{
	struct keeper *keeper = context;

	keeper->pending_node.changed_at = keeper_now(keeper);
}

void
stale_nodes_on_group(struct keeper *keeper, uint32_t self,
    const struct partition_group *group, struct moment now)
{
	(void)self, (void)group;
	keeper->pending_node.changed_at = now;
}

void
stale_nodes_tick(struct keeper *keeper, struct moment now)
{
	struct pending_node *state = &keeper->pending_node;
	int64_t read_ms = decide_pending_node_read_ms(
	    moment_between_ms(state->changed_at, now));
	struct moment since = moment_after(state->changed_at, read_ms);
	const struct snapshot_cib *cib;

	search_removed(keeper, now);
	if (moment_is_set(state->changed_at) && read_ms > 0)
		snapshot_want(keeper, SNAPSHOT_CIB, since);
	cib = snapshot_current_cib(keeper, since);
	if (cib == NULL || cib->falsely_pending.n == 0)
		return;
	keeper->io->background_task_begin(&state->task, correct_nodes,
	    &cib->falsely_pending, on_correction_end, keeper);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/access/firewalld_nodes.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "keeper/features/access/peer_host.h"
#include "keeper/keeper.h"
#include "lib/array.h"
#include "lib/firewalld_sets.h"
#include "lib/log.h"
#include "lib/process.h"
#include "lib/run.h"
#include "links/cmap_config.h"

/* The sets are also updated at this interval, because a new Corosync link does
 * not change connection_nodelist_hash(). */
#define AGAIN_MS 60000
#define SOON_MS  1000
/* Time that Corosync needs to reload its configuration. */
#define RELOAD_MS  3000
#define COMMAND_MS 30000

#define PCSD_DIRECTORY  "/var/lib/pcsd"
#define KNOWN_HOSTS_MAX 65536

#define ENTRIES_MAX (CONFIG_NODES_MAX * CONFIG_ADDRESSES_MAX)

static const struct set {
	int family;
	const char *option, *file, *query;
} sets[FIREWALLD_NODES_SETS] = {
	{ AF_INET, "--ipset=" FIREWALLD_SET_IPV4,
	    FIREWALLD_SET_FILE(FIREWALLD_SET_IPV4),
	    "--query-rich-rule=" FIREWALLD_SERVICE_RULE(FIREWALLD_SET_IPV4) },
	{ AF_INET6, "--ipset=" FIREWALLD_SET_IPV6,
	    FIREWALLD_SET_FILE(FIREWALLD_SET_IPV6),
	    "--query-rich-rule=" FIREWALLD_SERVICE_RULE(FIREWALLD_SET_IPV6) },
};

/* The functions up to update_firewalld() run in a child process. So does the
 * test whether the sets exist, because the disk of /etc may hang. */

/* Runs firewall-cmd on the set, or with NULL on the zone. Returns its output as
 * one line, or NULL on failure. */
static const char *
firewall_cmd(struct firewalld_outcome *outcome, const struct set *set,
    bool is_permanent, const char *option)
{
	const char *argv[5] = { "firewall-cmd" }, **next = argv + 1;
	static struct run tool;

	if (set != NULL)
		*next++ = set->option;
	*next++ = option;
	*next = is_permanent ? "--permanent" : NULL;
	tool = (struct run){ .argv = argv, .deadline = moment_in(COMMAND_MS) };
	if (!run(&tool, set != NULL ? &outcome->why : &outcome->left_open))
		return NULL;
	for (char *at = tool.output; (at = strchr(at, '\n')) != NULL;)
		*at = ' ';
	return tool.output;
}

/*
 * Adds an address to the firewalld set, or removes it; "verb" is "add" or
 * "remove". Does nothing if the address is listed in the argument "entries".
 */
static bool
change_entry(struct firewalld_outcome *outcome, const struct set *set,
    bool is_permanent, const char *verb, const struct ip *address,
    const char *entries)
{
	char host[IP_TEXT_MAX], option[IP_TEXT_MAX + 32];

	if (address->family != set->family ||
	    peer_host_is_listed(entries, ip_text(address, host)))
		return true;
	snprintf(option, sizeof(option), "--%s-entry=%s", verb, host);
	return firewall_cmd(outcome, set, is_permanent, option) != NULL;
}

/*
 * Makes the set match Corosync's addresses. Removes nothing while a node's name
 * cannot be resolved, because its address would look like a foreign one.
 */
static bool
fill_set(struct firewalld_outcome *outcome, const struct set *set,
    bool is_permanent, const struct config *cluster)
{
	static char entries[RUN_OUTPUT_MAX];
	const char *output =
	    firewall_cmd(outcome, set, is_permanent, "--get-entries");
	struct ip former[ENTRIES_MAX];
	unsigned nformer;

	if (output == NULL)
		return false;
	strcpy(entries, output);
	nformer = peer_host_strangers(cluster, entries, former, ENTRIES_MAX);
	EACH_OF (node, cluster->nodes, cluster->nnodes) {
		if (node->naddresses == 0)
			nformer = 0;
		EACH_OF (address, node->addresses, node->naddresses)
			if (!change_entry(outcome, set, is_permanent, "add",
				address, entries))
				return false;
	}
	for (unsigned i = 0; i < nformer; i++)
		if (!change_entry(
			outcome, set, is_permanent, "remove", &former[i], ""))
			return false;
	return true;
}

static bool
read_cluster(struct firewalld_outcome *outcome, struct config *ret_cluster)
{
	return cmap_config_read_once(ret_cluster, &outcome->why) &&
	       ret_cluster->nnodes > 0 &&
	       ret_cluster->nnodes <= CONFIG_NODES_MAX;
}

/* Changes the permanent configuration first, so that a reload of firewalld in
 * between loses nothing. */
static bool
fill_sets(struct firewalld_outcome *outcome)
{
	static struct config cluster;
	bool is_read = false;

	for (unsigned i = 0; i < FIREWALLD_NODES_SETS; i++) {
		struct config_node *filled = outcome->filled[i];

		if (access(sets[i].file, F_OK) != 0) {
			memset(filled, 0, sizeof(cluster.nodes));
			continue;
		}
		if (!is_read && !read_cluster(outcome, &cluster))
			return false;
		is_read = true;
		if (memcmp(filled, cluster.nodes, sizeof(cluster.nodes)) == 0)
			continue;
		memset(filled, 0, sizeof(cluster.nodes));
		if (!fill_set(outcome, &sets[i], true, &cluster) ||
		    !fill_set(outcome, &sets[i], false, &cluster))
			return false;
		memcpy(filled, cluster.nodes, sizeof(cluster.nodes));
	}
	return true;
}

/*
 * Returns true if pcs knows every node by a Corosync address. If pcs uses
 * another network, admitting only the addresses in firewalld's sets would lock
 * it out.
 */
static bool
sets_admit_pcs(struct firewalld_outcome *outcome)
{
	static char text[KNOWN_HOSTS_MAX];
	static struct config cluster;

	if (read_cluster(outcome, &cluster) &&
	    small_file_read(PCSD_DIRECTORY, "known-hosts", text, sizeof(text)) >
		0 &&
	    peer_host_quotes_all(&cluster, text))
		return true;
	return why_fail(&outcome->left_open,
	    "pcs does not know every node by one of Corosync's addresses: run pcs host auth with NODE addr=ADDRESS");
}

/*
 * Closes pcsd to other hosts. FIREWALLD_ORDER_FILE is removed only when both
 * the permanent and the runtime configuration are changed, so that a failure is
 * retried.
 */
static bool
close_service(struct firewalld_outcome *outcome)
{
	static const char remove[] = "--remove-service=" FIREWALLD_SERVICE;

	if (!sets_admit_pcs(outcome))
		return false;
	EACH_OF (set, sets, FIREWALLD_NODES_SETS)
		if (firewall_cmd(outcome, NULL, false, set->query) == NULL)
			return why_fail_in(&outcome->left_open,
			    "firewalld does not confirm the nodes' rules, which gaussha prepare adds");
	if (firewall_cmd(outcome, NULL, true, remove) == NULL ||
	    firewall_cmd(outcome, NULL, false, remove) == NULL)
		return false;
	(void)unlink(FIREWALLD_ORDER_FILE);
	return true;
}

static bool
update_firewalld(const void *subject)
{
	const struct firewalld_nodes *state = subject;
	struct firewalld_outcome *outcome = state->outcome;

	/* At the keeper's priority, firewall-cmd would delay Pacemaker's start
	 * on a node with one processor. */
	process_end_priority();
	outcome->has_closed = false;
	outcome->left_open.text[0] = '\0';
	if (!fill_sets(outcome))
		return false;
	if (access(FIREWALLD_ORDER_FILE, F_OK) == 0)
		outcome->has_closed = close_service(outcome);
	return true;
}

static void
on_updated(void *context)
{
	struct firewalld_nodes *state = context;

	if (!state->writer.is_done && !state->has_failed)
		log_warning(
		    "firewalld may keep nodes from the replication ports, because its set " FIREWALLD_SET_IPV4
		    " cannot be filled: %s",
		    state->outcome->why.text);
	state->has_failed = !state->writer.is_done;
	if (state->outcome->has_closed)
		log_info(
		    "firewalld now admits only the nodes to pcsd and Corosync");
	else if (state->outcome->left_open.text[0] != '\0' &&
		 !state->was_left_open)
		log_warning("pcsd stays open to every host: %s",
		    state->outcome->left_open.text);
	state->was_left_open = state->outcome->left_open.text[0] != '\0';
}

void
firewalld_nodes_tick(struct keeper *keeper, struct moment now)
{
	struct firewalld_nodes *state = &keeper->firewalld_nodes;
	uint32_t nodes = connection_nodelist_hash(keeper);
	bool is_new;

	if (nodes == 0 || background_task_is_under_way(&state->writer))
		return;
	if (nodes != state->nodes) {
		state->nodes = nodes;
		state->changed_at = now;
	}
	is_new =
	    moment_between_ms(state->changed_at, state->tried_at) < RELOAD_MS;
	if (moment_between_ms(state->tried_at, now) <
		(is_new ? SOON_MS : AGAIN_MS) ||
	    !KEEPER_IO_SHARE(keeper->io, state->outcome))
		return;
	state->tried_at = now;
	keeper->io->background_task_begin(
	    &state->writer, update_firewalld, state, on_updated, state);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/firewalld_nodes.h"

#include <arpa/inet.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "cpg/link/cmap_config.h"
#include "gauss/files/small_file.h"
#include "keeper/connection.h"
#include "keeper/replication/peer_host.h"
#include "lib/background_task.h"
#include "lib/firewalld_sets.h"
#include "lib/log.h"
#include "lib/process.h"
#include "lib/run.h"
#include "lib/why.h"

#define AGAIN_MS                                                               \
	60000 /* a new link does not change connection_nodelist_hash() */
#define SOON_MS    1000
#define RELOAD_MS  3000 /* for Corosync to reload its configuration */
#define COMMAND_MS 30000

#define PCSD_DIRECTORY  "/var/lib/pcsd"
#define KNOWN_HOSTS_MAX 65536

#define ENTRIES_MAX (CONFIG_NODES_MAX * CONFIG_ADDRESSES_MAX)

static const struct set {
	int family;
	const char *option, *file, *query;
} sets[] = {
	{ AF_INET, "--ipset=" FIREWALLD_SET_IPV4,
	    FIREWALLD_SET_FILE(FIREWALLD_SET_IPV4),
	    "--query-rich-rule=" FIREWALLD_SERVICE_RULE(FIREWALLD_SET_IPV4) },
	{ AF_INET6, "--ipset=" FIREWALLD_SET_IPV6,
	    FIREWALLD_SET_FILE(FIREWALLD_SET_IPV6),
	    "--query-rich-rule=" FIREWALLD_SERVICE_RULE(FIREWALLD_SET_IPV6) },
};

#define NSETS (sizeof(sets) / sizeof(sets[0]))

struct outcome {
	struct why why;
	bool has_closed;      /* pcsd, in the last run */
	struct why left_open; /* why pcsd was not closed, or "" */
	/* The nodes that each set was last filled with. */
	struct config_node filled[NSETS][CONFIG_NODES_MAX];
};

static struct {
	struct background_task writer;
	struct outcome *outcome; /* shared with the writer */
	uint32_t nodes;          /* connection_nodelist_hash() */
	struct moment changed_at, tried_at;
	bool has_failed, was_left_open;
} us;

/* The functions up to update_firewalld() run in a child process. So does the
 * test whether the sets exist, because the disk of /etc may hang. */

static bool
zone_command(bool is_permanent, const char *option)
{
	const char *const argv[] = { "firewall-cmd", option,
		is_permanent ? "--permanent" : NULL, NULL };
	static struct run tool;

	tool = (struct run){ .argv = argv,
		.deadline = moment_after(moment_now(), COMMAND_MS) };
	return run(&tool, &us.outcome->left_open);
}

/* Returns the output as one line, or NULL. */
static const char *
ipset_command(const struct set *set, bool is_permanent, const char *option)
{
	const char *const argv[] = { "firewall-cmd", set->option, option,
		is_permanent ? "--permanent" : NULL, NULL };
	static struct run tool;

	tool = (struct run){ .argv = argv,
		.deadline = moment_after(moment_now(), COMMAND_MS) };
	if (!run(&tool, &us.outcome->why))
		return NULL;
	for (char *at = tool.output; (at = strchr(at, '\n')) != NULL;)
		*at = ' ';
	return tool.output;
}

/* verb is "add" or "remove". Skips an address that entries has. */
static bool
change_entry(const struct set *set, bool is_permanent, const char *verb,
    const struct address *address, const char *entries)
{
	char host[INET6_ADDRSTRLEN], option[INET6_ADDRSTRLEN + 32];

	if (address->family != set->family ||
	    inet_ntop(set->family, address->bytes, host, sizeof(host)) ==
		NULL ||
	    peer_host_is_listed(entries, host))
		return true;
	snprintf(option, sizeof(option), "--%s-entry=%s", verb, host);
	return ipset_command(set, is_permanent, option) != NULL;
}

/* Removes nothing while a node's name cannot be resolved, because its address
 * would count as a stranger's. */
static bool
fill_set(const struct set *set, bool is_permanent, const struct config *cluster)
{
	static char entries[RUN_OUTPUT_MAX];
	const char *output = ipset_command(set, is_permanent, "--get-entries");
	struct address former[ENTRIES_MAX];
	unsigned nformer;

	if (output == NULL)
		return false;
	strcpy(entries, output);
	nformer = peer_host_strangers(cluster, entries, former, ENTRIES_MAX);
	for (unsigned i = 0; i < cluster->nnodes; i++) {
		const struct config_node *node = &cluster->nodes[i];

		if (node->naddresses == 0)
			nformer = 0;
		for (unsigned j = 0; j < node->naddresses; j++)
			if (!change_entry(set, is_permanent, "add",
				&node->addresses[j], entries))
				return false;
	}
	for (unsigned i = 0; i < nformer; i++)
		if (!change_entry(set, is_permanent, "remove", &former[i], ""))
			return false;
	return true;
}

static bool
read_cluster(struct config *ret_cluster)
{
	return cmap_config_read_once(ret_cluster, &us.outcome->why) &&
	       ret_cluster->nnodes > 0 &&
	       ret_cluster->nnodes <= CONFIG_NODES_MAX;
}

/* Changes the permanent configuration first, so that a reload of firewalld in
 * between loses nothing. */
static bool
fill_sets(void)
{
	static struct config cluster;
	bool is_read = false;

	for (unsigned i = 0; i < NSETS; i++) {
		struct config_node *filled = us.outcome->filled[i];

		if (access(sets[i].file, F_OK) != 0) {
			memset(filled, 0, sizeof(cluster.nodes));
			continue;
		}
		if (!is_read && !read_cluster(&cluster))
			return false;
		is_read = true;
		if (memcmp(filled, cluster.nodes, sizeof(cluster.nodes)) == 0)
			continue;
		memset(filled, 0, sizeof(cluster.nodes));
		if (!fill_set(&sets[i], true, &cluster) ||
		    !fill_set(&sets[i], false, &cluster))
			return false;
		memcpy(filled, cluster.nodes, sizeof(cluster.nodes));
	}
	return true;
}

/* pcs may use another network than Corosync, which the sets would lock out. */
static bool
sets_admit_pcs(void)
{
	static char text[KNOWN_HOSTS_MAX];
	static struct config cluster;

	if (read_cluster(&cluster) &&
	    small_file_read(PCSD_DIRECTORY, "known-hosts", text, sizeof(text)) >
		0 &&
	    peer_host_quotes_all(&cluster, text))
		return true;
	return why_fail(&us.outcome->left_open,
	    "pcs does not know every node by one of Corosync's addresses: run pcs host auth with NODE addr=ADDRESS");
}

/* The order stays until both of firewalld's configurations are closed, so a
 * failure is retried. */
static bool
close_service(void)
{
	static const char remove[] = "--remove-service=" FIREWALLD_SERVICE;

	if (!sets_admit_pcs())
		return false;
	for (unsigned i = 0; i < NSETS; i++)
		if (!zone_command(false, sets[i].query)) {
			why_prefix(&us.outcome->left_open,
			    "firewalld does not confirm the nodes' rules, which gaussha prepare adds");
			return false;
		}
	if (!zone_command(true, remove) || !zone_command(false, remove))
		return false;
	(void)unlink(FIREWALLD_ORDER_FILE);
	return true;
}

static bool
update_firewalld(const void *subject)
{
	(void)subject;
	/* At the keeper's priority, firewall-cmd would delay Pacemaker's start
	 * on a node with one processor. */
	process_end_priority();
	us.outcome->has_closed = false;
	us.outcome->left_open.text[0] = '\0';
	if (!fill_sets())
		return false;
	if (access(FIREWALLD_ORDER_FILE, F_OK) == 0)
		us.outcome->has_closed = close_service();
	return true;
}

static void
on_updated(void *context)
{
	(void)context;
	if (!us.writer.is_done && !us.has_failed)
		log_warning(
		    "firewalld may keep nodes from the replication ports, because its set " FIREWALLD_SET_IPV4
		    " cannot be filled: %s",
		    us.outcome->why.text);
	us.has_failed = !us.writer.is_done;
	if (us.outcome->has_closed)
		log_info(
		    "firewalld now admits only the nodes to pcsd and Corosync");
	else if (us.outcome->left_open.text[0] != '\0' && !us.was_left_open)
		log_warning("pcsd stays open to every host: %s",
		    us.outcome->left_open.text);
	us.was_left_open = us.outcome->left_open.text[0] != '\0';
}

void
firewalld_nodes_tick(struct moment now)
{
	uint32_t nodes = connection_nodelist_hash();
	bool is_new;

	if (nodes == 0 || background_task_is_under_way(&us.writer))
		return;
	if (nodes != us.nodes) {
		us.nodes = nodes;
		us.changed_at = now;
	}
	is_new = moment_between_ms(us.changed_at, us.tried_at) < RELOAD_MS;
	if (moment_between_ms(us.tried_at, now) < (is_new ? SOON_MS : AGAIN_MS))
		return;
	us.outcome = background_task_share(us.outcome, sizeof(*us.outcome));
	if (us.outcome == NULL)
		return;
	us.tried_at = now;
	us.writer.may_be_left = true;
	background_task_begin(
	    &us.writer, update_firewalld, NULL, on_updated, NULL);
}

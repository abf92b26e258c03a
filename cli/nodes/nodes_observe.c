/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/nodes/nodes_observe.h"

#include <stdlib.h>
#include <string.h>

#include "cli/check/check_host.h"
#include "cli/check/check_server_files.h"
#include "cli/cluster/cib.h"
#include "cli/cluster/corosync_settings.h"
#include "cli/cluster/pacemaker_state.h"
#include "cli/cluster/selection.h"
#include "cli/cluster/status_lookup.h"
#include "cli/items.h"
#include "cli/remote/remote.h"
#include "cli/remote/unfinished.h"
#include "cli/setup/decide_create.h"
#include "cli/setup/node_list.h"
#include "cli/setup/pcsd.h"
#include "cli/setup/plan_host.h"
#include "cli/setup/tcp_probe.h"
#include "cli/tls/tls_files.h"
#include "cli/tool.h"
#include "lib/array.h"
#include "lib/file.h"
#include "lib/text.h"
#include "ocf/pacemaker.h"
#include "ocf/xpath.h"
#include "protocol/findings.h"

bool
nodes_status_parse(const char *xml, size_t n,
    struct nodes_pacemaker *ret_pacemaker, struct why *why)
{
	const struct xpath_element *document = xpath_read(xml, n, why);

	memset(ret_pacemaker, 0, sizeof(*ret_pacemaker));
	XPATH_EACH (node, document, "nodes/node[@type='member']") {
		const char *name = xpath_attribute(node, "name");

		items_append(ret_pacemaker->known, NODES_LIST_MAX, name);
		if (xpath_has(node, "unclean", "true"))
			items_append(
			    ret_pacemaker->unclean, NODES_LIST_MAX, name);
		else if (xpath_has(node, "online", "true"))
			items_append(
			    ret_pacemaker->online, NODES_LIST_MAX, name);
	}
	return xpath_close(document);
}

static bool
streams(const struct status_database *status, const char *name,
    struct awaited_state *state)
{
	const struct status_node *node = status_lookup_node(status, name);

	if (node == NULL)
		return why_fail(
		    &state->missing, "%s has not joined the cluster yet", name);
	if (await_is_healthy(node, state))
		return true;
	/*
	 * The agent may have refused to copy the database. Naming the node in
	 * state->stopped makes the wait show the agent's reason, which
	 * Pacemaker has stored.
	 */
	if (node->wants_build || (node->building && state->percent == 0))
		TEXT_COPY(state->stopped, name);
	return false;
}

/*
 * Returns true if both the keepers' record and the primary's report show the
 * node as a synchronous standby. The report follows the record by a moment, and
 * later commands such as gaussha status use the report.
 */
static bool
is_synchronous(
    const struct status_database *status, const struct status_node *node)
{
	const struct status_rule *rule = status->record.rules;

	return rule != NULL && rule->next == NULL &&
	       status_lookup_rule_has(rule, node->name) &&
	       status_lookup_is_synchronous(
		   status_lookup_primary(status), node);
}

static bool
can_take_over(const struct status_database *status,
    const struct nodes_goal *goal, struct why *why)
{
	const struct status_node *node = status_lookup_node(status, goal->node);

	if (status_lookup_is_primary(node))
		return true;
	if (strcmp(node->guard, "no watchdog") == 0)
		return why_fail(why,
		    "%s has no watchdog, so it is never promoted: run gaussha prepare there",
		    goal->node);
	if (status_lookup_defect(node) != NULL)
		return why_fail(why,
		    "%s could not serve: gaussha check says why", goal->node);
	if (goal->is_synchronous && !is_synchronous(status, node))
		return why_fail(
		    why, "%s is not a synchronous standby yet", goal->node);
	return true;
}

static bool
reach_gateway(const struct status_database *status, struct why *why)
{
	EACH_ELEMENT (node, status->nodes) {
		const char *reach = node->gateway;

		if (!node->has_database ||
		    (reach[0] != '\0' && reach[0] != '0'))
			continue;
		return why_fail(why, "the quorum device of %s %s", node->name,
		    reach[0] == '0' ? _("gets no reply from the gateway")
				    : _("does not run yet"));
	}
	return true;
}

void
nodes_status_awaited(const void *context, const struct status_database *status,
    struct awaited_state *ret_state)
{
	const struct nodes_goal *goal = context;
	struct why *why = &ret_state->missing;

	*ret_state = (struct awaited_state){ .is_reached = false };
	if (status == NULL)
		why_set(why, "the keeper does not know the database yet");
	else if (goal->action == NODES_AWAIT_DEVICE)
		ret_state->is_reached = reach_gateway(status, why);
	else if (goal->action == NODES_AWAIT_COPY)
		ret_state->is_reached = streams(status, goal->node, ret_state);
	else if (goal->action == NODES_AWAIT_LEFT)
		ret_state->is_reached =
		    (status_lookup_node(status, goal->node) == NULL ||
			why_fail(why, "the keepers still count on %s",
			    goal->node)) &&
		    await_is_safe(status, ret_state);
	else
		ret_state->is_reached =
		    streams(status, goal->node, ret_state) &&
		    can_take_over(status, goal, why) &&
		    await_is_safe(status, ret_state);
}

static bool
may_be_synchronous(const struct cib_database *resource, const char *node)
{
	return !items_have(resource->never_sync, node) &&
	       !items_have(resource->cascades, node);
}

/*
 * Counts the other nodes that have this database. With clone-max, some nodes
 * may not have it.
 */
static void
count_others(const struct status_database *status, struct nodes_facts *facts,
    struct nodes_database *database)
{
	struct awaited_state state;

	EACH_ITEM (name, facts->others) {
		const struct status_node *node =
		    status_lookup_node(status, name);

		if (database->clone_max != 0 &&
		    (node == NULL || !node->has_database))
			continue;
		database->ncopies++;
		facts->lacks_device |= node == NULL || node->gateway[0] == '\0';
		if (strcmp(name, database->primary) == 0 ||
		    !may_be_synchronous(&database->resource, name))
			continue;
		database->nstandbys++;
		database->nstreaming += streams(status, name, &state);
	}
	/*
	 * If the primary is not among the other nodes, one of the counted
	 * standbys will be promoted, so count one standby less.
	 */
	if (!items_have(facts->others, database->primary) &&
	    database->nstandbys > 0)
		database->nstandbys--;
}

static void
find_own_commits(const struct status_database *status, const char *node,
    struct nodes_database *database)
{
	EACH_ELEMENT (listed, status->findings) {
		const struct finding finding = keeper_status_finding(listed);

		if (strcmp(finding.node, node) != 0 ||
		    !(finding_is(&finding, FINDING_COMMITS_LOST) ||
			finding_is(&finding, FINDING_COMMITS_LOST_ALLOWED) ||
			finding_is(&finding, FINDING_REBUILD_HELD)))
			continue;
		database->has_own_commits = true;
		why_set(&database->own_commits, "%s", finding.remedy);
	}
}

static void
read_keeper_facts(const struct status_database *status,
    struct nodes_facts *facts, struct nodes_database *database)
{
	const char *name = facts->node.name;
	const struct status_node *node = status_lookup_node(status, name);

	/*
	 * The keepers first agree on their membership (the "view") only when
	 * all nodes of corosync.conf are present, so the view is inactive while
	 * a new node has not started. Trust the reported primary in that case
	 * too, so that such a node can be removed.
	 */
	if (status->view.active || (facts->is_listed && node == NULL))
		TEXT_COPY(
		    database->primary, status_lookup_primary_name(status));
	database->is_paused = status->record.held;
	EACH_ELEMENT (rule, status->record.rules)
		database->is_promoting |=
		    strcmp(rule->owner.name, database->primary) != 0;
	facts->cast_votes = (unsigned)status->view.device_votes;
	find_own_commits(status, name, database);
	database->runs = status_lookup_runs(node);
}

void
nodes_status_read(const struct status_database *status,
    struct nodes_facts *facts, struct nodes_database *database)
{
	const char *name = facts->node.name;
	struct nodes_goal goal = { NODES_AWAIT_JOINED, name, false };
	struct awaited_state state;

	if (status != NULL)
		read_keeper_facts(status, facts, database);
	else
		facts->cast_votes = 0;
	database->clone_max =
	    (unsigned)strtoul(database->resource.clone_max, NULL, 10);
	count_others(status, facts, database);
	database->may_be_synchronous =
	    may_be_synchronous(&database->resource, name);
	goal.is_synchronous = decide_nodes_plan_is_synchronous(facts, database);
	nodes_status_awaited(&goal, status, &state);
	database->is_ready = state.is_reached;
}

#define PCSD_MS  3000
#define AGENT    "/usr/lib/ocf/resource.d/gaussha/opengauss"
#define KEY_FILE "/etc/corosync/authkey"

static void
read_controller(struct known_nodes *ret_known)
{
	if (!pacemaker_known_nodes(ret_known,
		moment_after(moment_now(), TOOL_MS), &(struct why){ "" }))
		ret_known->n = 0;
}

static bool
is_leaving(const char *node)
{
	return items_same(unfinished_read_payload(UNFINISHED_REMOVE), node);
}

/* Unlike items_append(), puts no blank before the first name, because the list
 * is printed. */
static void
append_name(char list[NODES_LIST_MAX], const char *name)
{
	(void)text_append(
	    list, NODES_LIST_MAX, "%s%s", list[0] != '\0' ? " " : "", name);
}

bool
nodes_observe_was_listed(const char *node)
{
	struct known_nodes known;
	struct pcsd_host host;

	if (is_leaving(node) || pcsd_host_read(node, &host))
		return true;
	read_controller(&known);
	return pacemaker_node_by_name(&known, node) != NULL;
}

static void
add_listed(const struct remote_node *node,
    const struct nodes_pacemaker *pacemaker, struct nodes_facts *facts)
{
	if (items_same(node->name, facts->node.name)) {
		/*
		 * Pacemaker and pcs need the name in the same case as in
		 * corosync.conf.
		 */
		strcpy(facts->node.name, node->name);
		facts->is_listed = true;
		facts->is_self = node->is_self;
		facts->is_online = items_have(pacemaker->online, node->name);
		facts->is_unclean = items_have(pacemaker->unclean, node->name);
		return;
	}
	facts->nothers++;
	append_name(facts->others, node->name);
	if (!items_have(pacemaker->online, node->name))
		append_name(facts->offline, node->name);
}

static bool
observe_members(
    const struct settings *corosync, struct nodes_facts *facts, struct why *why)
{
	static struct nodes_pacemaker pacemaker;
	static struct remote_nodes listed;
	const char *xml = pacemaker_read_status(why);
	struct known_nodes known;
	struct pcsd_host host;

	if (xml == NULL ||
	    !nodes_status_parse(xml, strlen(xml), &pacemaker, why))
		return false;
	remote_list(corosync, &listed);
	EACH_REMOTE (node, &listed)
		add_listed(node, &pacemaker, facts);
	read_controller(&known);
	for (unsigned i = 0; i < known.n; i++)
		if (known.nodes[i].id != 0)
			items_append(pacemaker.known, NODES_LIST_MAX,
			    known.nodes[i].name);
	EACH_ITEM (name, pacemaker.known)
		if (!settings_lists(corosync, name) &&
		    !items_have(pacemaker.online, name) &&
		    !items_have(facts->stale, name))
			items_append(facts->stale, NODES_LIST_MAX, name);
	facts->is_leaving = is_leaving(facts->node.name);
	facts->was_listed =
	    facts->is_leaving || items_have(facts->stale, facts->node.name) ||
	    pacemaker_node_by_name(&known, facts->node.name) != NULL ||
	    pcsd_host_read(facts->node.name, &host);
	facts->nlinks = settings_links(corosync);
	return true;
}

/*
 * Fills in the node's addresses. If the user has given none, the first one
 * comes from corosync.conf, or from resolving the node's name.
 */
static bool
observe_addresses(
    const struct cib *cib, struct nodes_facts *facts, struct why *why)
{
	static struct plan_host here;
	struct cluster_node *node = &facts->node;

	plan_host_read_cluster(&here);
	for (unsigned i = 0; i < here.naddresses && node->naddresses == 0; i++)
		if (strcmp(here.addresses[i].node, node->name) == 0 &&
		    items_is_ip(here.addresses[i].address))
			strcpy(node->addresses[node->naddresses++],
			    here.addresses[i].address);
	why_set(why, "%s has only a loopback address here: type %s=ADDRESS",
	    node->name, node->name);
	if (node->naddresses == 0)
		node_list_resolve(node, why);
	for (unsigned a = 0; a < node->naddresses; a++) {
		const char *user =
		    plan_host_find_node(&here, node->addresses[a]);

		facts->has_other_address |=
		    user == NULL || strcmp(user, node->name) != 0;
		EACH_OF (vip, cib->vips, cib->nvips)
			if (items_same(vip->ip, node->addresses[a]))
				user = vip->name;
		if (user != NULL)
			why_set(&facts->address_user, "%s is the address of %s",
			    node->addresses[a], user);
	}
	return node->naddresses > 0;
}

static void
try_new_device(struct nodes_facts *facts)
{
	static char before[COROSYNC_CONF_MAX], after[COROSYNC_CONF_MAX];
	const struct corosync_conf_device device = { .address = facts->gateway,
		.relay = "on" };
	struct why why;

	if (!corosync_file_read(before, &why) ||
	    !corosync_conf_enable(before, &device, after, &why))
		facts->device_obstacle = why;
	EACH_ITEM (address, facts->gateway)
		if (!items_is_ip(address))
			why_set(&facts->device_obstacle,
			    "\"%s\" is not an IP address", address);
}

static void
observe_device(const struct settings *corosync, const char *gateway,
    struct nodes_facts *facts)
{
	const char *model = settings_find(corosync, "quorum.device.model");
	enum known enabled[UNITS_COUNT] = { KNOWN_NOT };

	host_observe_boot_units(enabled);
	facts->starts_at_boot = enabled[UNIT_COROSYNC] != KNOWN_NO;
	if (model != NULL) {
		facts->device = strcmp(model, "gateway") == 0
				    ? NODES_DEVICE_GATEWAY
				    : NODES_DEVICE_FOREIGN;
		facts->votes = (unsigned)settings_number(
		    corosync, "quorum.device.votes", -1);
		return;
	}
	TEXT_COPY(facts->gateway, gateway);
	if (gateway[0] != '\0' || host_find_default_route(facts->gateway))
		try_new_device(facts);
}

static void
observe_databases(const struct cib *cib, struct nodes_facts *facts)
{
	facts->ndatabases = cib->ndatabases;
	(void)cib_has_open_upgrade(cib, "", &facts->upgrade);
	facts->has_power_fencing = cib->nstonith > 1;
	for (unsigned i = 0; i < cib->ndatabases; i++) {
		struct nodes_database *database = &facts->databases[i];
		struct why why;

		database->resource = cib->databases[i];
		database->has_certificate =
		    tls_files_exist(cib->databases[i].name);
		nodes_status_read(selection_peek(cib->databases[i].name, &why),
		    facts, database);
	}
}

static bool
answers(const char *address, unsigned port)
{
	struct tcp_probe probe = { address, port, false };

	tcp_probe_run(&probe, 1, true, moment_after(moment_now(), PCSD_MS));
	return probe.answers;
}

bool
nodes_observe_answers(const struct cluster_node *node)
{
	struct pcsd_host host;

	return answers(node->addresses[0],
	    pcsd_host_read(node->name, &host) ? host.port : PCSD_PORT);
}

bool
nodes_observe_rejects_token(const char *node)
{
	struct pcsd_host host;

	/* pcs would wait long for a server that is off. */
	return pcsd_host_read(node, &host) &&
	       (!items_is_ip(host.address) ||
		   answers(host.address, host.port)) &&
	       strstr(pcsd_ask(TEXT_LIST("pcs", "--request-timeout=20", "pcsd",
			  "status", node)),
		   "Unable to authenticate") != NULL;
}

/* Returns true if pcs has a token for this server.  A token under the same name
 * for another address does not count. */
static bool
probe_server(struct nodes_facts *facts)
{
	const struct cluster_node *node = &facts->node;
	struct pcsd_host host;

	facts->server.answers = nodes_observe_answers(node);
	return facts->server.answers && pcsd_host_read(node->name, &host) &&
	       (facts->is_listed ||
		   items_same(host.address, node->addresses[0]));
}

/* Applies the checks of gaussha create to the last node in *hosts. */
static void
check_last_host(struct create_facts *hosts, struct why *ret_fault)
{
	static struct findings findings;

	findings.n = 0;
	decide_create_peers(hosts, &findings);
	EACH_OF (finding, findings.list, findings.n)
		if (finding->severity == SEVERITY_FAULT)
			why_set(ret_fault, "%.300s%s%.150s", finding->what.text,
			    finding->remedy[0] == '\0' ? "" : _("; run "),
			    finding->remedy);
}

static void
observe_pcsd(bool with_node, struct nodes_facts *facts)
{
	static struct create_facts hosts;

	memset(&hosts, 0, sizeof(hosts));
	EACH_ITEM (name, facts->others)
		if (hosts.nnodes < OPERANDS_MAX - 1)
			strcpy(hosts.nodes[hosts.nnodes++].name, name);
	if (with_node) {
		hosts.nodes[hosts.nnodes++] = facts->node;
		pcsd_status_query(&hosts);
		facts->server.is_authorised = hosts.is_authorised;
		/* Ignore the host name from pcsd's certificate, because the
		 * nodes may share one certificate. */
		hosts.pcsd[hosts.nnodes - 1].hostname[0] = '\0';
		check_last_host(&hosts, &facts->server.fault);
		hosts.nnodes--;
	}
	if (!hosts.is_authorised)
		pcsd_status_query(&hosts);
	facts->reaches_others = hosts.is_authorised;
}

static void
observe_local_instance(struct nodes_database *database)
{
	const struct cib_database *resource = &database->resource;
	static struct instance instance;
	struct server_settings settings;
	struct trial_start trial;
	struct why problem;
	int64_t kb;

	if (!cib_open_instance(resource, &instance, &problem))
		return;
	if (server_settings_read(&instance, &settings))
		database->wal_senders = settings.wal_senders;
	/* This omits tablespaces and WAL, so a copy needs at least as much. */
	kb = tool_measure_kb(PATH_OF("%s/base", resource->datadir), 0, 0,
	    moment_after(moment_now(), TOOL_MS));
	database->size_mb = (uint32_t)((kb + 1023) / 1024);
	if (database->its_release != 0 &&
	    fitness_try_start(instance.owner, resource->gausshome, &trial))
		database->release = trial.release;
}

static bool
examine_server(struct nodes_facts *facts, struct nodes_database *database)
{
	const struct cib_database *resource = &database->resource;
	const char *const paths[] = { AGENT, COROSYNC_FILE, KEY_FILE,
		PATH_OF("%s/bin/gs_ctl", resource->gausshome),
		PATH_OF("%s/PG_VERSION", resource->datadir), NULL };
	struct nodes_server *server = &facts->server;
	struct why why;
	bool exist[5];

	if (!pcsd_files_exist(facts->node.name, paths, exist, &why)) {
		server->silence = why;
		return false;
	}
	server->has_gaussha = exist[0];
	server->has_cluster = exist[1];
	server->has_key = exist[2];
	database->has_programs = exist[3];
	database->has_data = exist[4];
	if (facts->is_listed)
		return true;
	database->its_release =
	    pcsd_marks_read(facts->node.name, resource->gausshome);
	database->free_mb =
	    pcsd_marks_read(facts->node.name, resource->datadir);
	return true;
}

static void
observe_new_server(struct nodes_facts *facts)
{
	struct nodes_server *server = &facts->server;

	server->is_examined = server->is_authorised;
	EACH_OF (database, facts->databases, facts->ndatabases) {
		server->is_examined =
		    server->is_examined && examine_server(facts, database);
		if (!facts->is_listed)
			observe_local_instance(database);
	}
}

bool
nodes_observe(const struct nodes_request *request,
    struct nodes_facts *ret_facts, struct why *why)
{
	static struct check_cluster cluster;
	static struct settings corosync;

	memset(ret_facts, 0, sizeof(*ret_facts));
	ret_facts->node = request->node;
	ret_facts->is_replacement = request->is_replacement;
	check_observe_cluster(&cluster);
	if (!settings_read(&corosync) || !cluster.is_there ||
	    cluster.cib.ndatabases == 0)
		return why_fail(why,
		    "no cluster with a database runs here: type the command on a running node of the cluster");
	if (!observe_members(&corosync, ret_facts, why) ||
	    (request->joins &&
		!observe_addresses(&cluster.cib, ret_facts, why)))
		return false;
	if (request->is_replacement && !request->joins) {
		observe_databases(&cluster.cib, ret_facts);
		return true;
	}
	/* Stop here if another node is off: the change will be refused, and pcs
	 * would wait for that node. */
	if (ret_facts->offline[0] != '\0' &&
	    request->joins != ret_facts->is_listed)
		return true;
	observe_device(&corosync, request->gateway, ret_facts);
	observe_pcsd(
	    request->joins ? probe_server(ret_facts) : ret_facts->is_online,
	    ret_facts);
	observe_databases(&cluster.cib, ret_facts);
	if (request->joins && !ret_facts->is_online)
		observe_new_server(ret_facts);
	return true;
}

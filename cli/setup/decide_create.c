/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/decide_create.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "cli/check/check_server_files.h"
#include "cli/check/fitness.h"
#include "cli/items.h"
#include "cli/settings/listening.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/decide_directory.h"
#include "cli/setup/vip_address.h"
#include "cli/tls/decide_tls.h"
#include "cli/tls/tls_files.h"
#include "lib/text.h"
#include "protocol/properties.h"

static const char nodes[] = "nodes";
static const char cluster[] = "cluster";
static const char database[] = "database";

/*
 * A difference of this much between the nodes' clocks is a fault. The limit is
 * longer than pcs needs to query all nodes.
 */
#define CLOCKS_APART_S 30

static void
check_pair(const struct cluster_node *a, const struct cluster_node *b,
    struct findings *findings)
{
	if (strcmp(a->name, b->name) == 0)
		findings_add(findings, SEVERITY_FAULT, nodes,
		    "%s is named twice", a->name);
	else if (a->naddresses > 0 && b->naddresses > 0 &&
		 items_same(a->addresses[0], b->addresses[0]))
		findings_add(findings, SEVERITY_FAULT, nodes,
		    "%s and %s have the same address, %s: correct /etc/hosts on every node, or type %s=ADDRESS",
		    a->name, b->name, a->addresses[0], b->name);
}

static void
check_nodes(const struct create_facts *facts, struct findings *findings)
{
	const struct finding_rule rules[] = {
		{ facts->nnodes == 0, RULE_FAULT,
		    _("there is no cluster yet: name its nodes"), NULL },
		{ facts->nnodes == 1, RULE_FAULT,
		    _("one node is no cluster: name two to nine"), NULL },
		{ facts->nnodes > 0 && !facts->is_among_them, RULE_FAULT,
		    RULE_TEXT(
			"this node is %s (hostname -s), and is not among them",
			facts->hostname),
		    NULL },
	};

	for (unsigned i = 0; i < facts->nnodes; i++) {
		const struct cluster_node *node = &facts->nodes[i];

		if (facts->problems[i].text[0] != '\0')
			findings_add(findings, SEVERITY_FAULT, nodes, "%s",
			    facts->problems[i].text);
		else if (node->naddresses != facts->nodes[0].naddresses)
			findings_add(findings, SEVERITY_FAULT, nodes,
			    "%s has %u addresses and %s has %u: name an "
			    "address in each network for every node",
			    facts->nodes[0].name, facts->nodes[0].naddresses,
			    node->name, node->naddresses);
		for (unsigned j = 0; j < i; j++)
			check_pair(&facts->nodes[j], node, findings);
	}
	RULES_APPLY(rules, nodes, findings);
}

static void
check_hostname(
    const struct create_facts *facts, unsigned i, struct findings *findings)
{
	const struct cluster_node *node = &facts->nodes[i];
	const char *hostname = facts->pcsd[i].hostname;
	bool is_node = false;

	/* pcs can copy one certificate to all nodes, which then identifies no
	 * host. */
	if (hostname[0] == '\0' || strcasecmp(hostname, node->name) == 0 ||
	    strcasecmp(facts->pcsd[0].hostname, facts->pcsd[1].hostname) == 0)
		return;
	for (unsigned k = 0; k < facts->nnodes; k++)
		is_node |= strcasecmp(facts->nodes[k].name, hostname) == 0;
	if (is_node)
		findings_add(findings, SEVERITY_FAULT, nodes,
		    "%s is the address of %s, not of %s: correct /etc/hosts on every node, or the addresses that you have typed",
		    node->addresses[0], hostname, node->name);
	else
		findings_set_remedy(
		    findings_add(findings, SEVERITY_WARNING, nodes,
			"the host at %s is called %s, not %s",
			node->addresses[0], hostname, node->name),
		    "hostnamectl set-hostname %s   # there, if hostname -s prints another name",
		    node->name);
}

void
decide_create_peers(const struct create_facts *facts, struct findings *findings)
{
	for (unsigned i = 1; i < facts->nnodes && !facts->has_cluster; i++) {
		int64_t ahead_s = facts->pcsd[i].ahead_s;

		check_hostname(facts, i, findings);
		if (ahead_s > -CLOCKS_APART_S && ahead_s < CLOCKS_APART_S)
			continue;
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, nodes,
			ahead_s < 0
			    ? _("the clock of %s is %" PRId64
				" s behind: the times of backups and logs would be wrong")
			    : _("the clock of %s is %" PRId64
				" s ahead: the times of backups and logs would be wrong"),
			facts->nodes[i].name, ahead_s < 0 ? -ahead_s : ahead_s),
		    "chronyc makestep   # on every node; without a time server, date -s");
	}
}

/*
 * A pair needs the quorum device.  Four, six or eight nodes survive a failure
 * without it, and get it if an option asks for it.
 */
static bool
wants_device(
    const struct create_facts *facts, const struct create_options *options)
{
	return facts->nnodes == 2 ||
	       (facts->nnodes % 2 == 0 &&
		   (facts->has_device || options->gateway[0] != '\0' ||
		       options->single_gateway));
}

static void
check_cluster(const struct create_facts *facts,
    const struct create_options *options, struct findings *findings)
{
	const struct check_cluster *other = &facts->adopt.cluster;
	const struct finding_rule membership[] = {
		{ facts->is_other_cluster && other->cib.ndatabases > 0,
		    RULE_FAULT,
		    RULE_TEXT(
			"this node already belongs to a cluster with a database, %s: to add a node to it, use gaussha add",
			other->cib.databases[0].name),
		    _("gaussha check   # says whether all is well") },
		{ facts->is_other_cluster && !other->is_there, RULE_FAULT,
		    _("this node belongs to a cluster of other nodes, which may have a database: Pacemaker does not answer"),
		    _("pcs cluster start   # then repeat this command") },
		/* That cluster certainly has no database. */
		{ facts->is_other_cluster, RULE_FAULT,
		    _("this node belongs to a cluster of other nodes"),
		    _("pcs cluster destroy   # if that cluster is not needed") },
		{ facts->hides_resources, RULE_FAULT,
		    _("this cluster may have a database already: Pacemaker does not answer, and its stored configuration cannot be read"),
		    _("pcs cluster start --all   # then repeat this command") },
	};
	const struct finding_rule rules[] = {
		{ facts->is_confined, RULE_FAULT,
		    _("the SELinux policy of this host has no module unconfined, and GaussHA does not support such hosts: the keeper could use neither the watchdog nor the packet filter"),
		    _("semodule -e unconfined   # on every node, if your rules allow it") },
		{ facts->nnodes == 2 && !facts->has_device &&
			options->gateway[0] == '\0' &&
			facts->gateway[0] == '\0',
		    RULE_FAULT,
		    _("two nodes need a gateway as the third vote, and there is no default route: name one with --gateway"),
		    NULL },
		{ facts->nnodes % 2 == 1 && !facts->has_device &&
			options->single_gateway,
		    RULE_FAULT,
		    _("an odd number of nodes needs no gateway: leave out --single-gateway"),
		    NULL },
	};

	if (!facts->has_pcs)
		findings_set_remedy(findings_add(findings, SEVERITY_FAULT,
					cluster, "pcs is not installed"),
		    "dnf install pcs   # on Debian: apt install pcs");
	decide_fitness_versions(facts->programs, findings);
	for (unsigned i = 0; i < facts->nnodes; i++)
		if (facts->lacks_pcsd[i])
			findings_set_remedy(
			    findings_add(findings, SEVERITY_FAULT, cluster,
				"pcsd of %s does not answer at %s, port 2224: the node is not prepared, or a firewall is in between",
				facts->nodes[i].name,
				facts->nodes[i].addresses[0]),
			    "gaussha prepare   # on %s", facts->nodes[i].name);
	if (facts->has_example)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, cluster,
			"the example cluster of Debian's package still exists on this node: pcs cannot authorise other nodes"),
		    "gaussha prepare   # on every node");
	RULES_APPLY_FIRST(membership, cluster, findings);
	RULES_APPLY(rules, cluster, findings);
}

const struct cib_database *
decide_create_existing(const struct cib *cib, const char *name)
{
	const struct cib_database *named = cib_find_database(
	    cib, name[0] != '\0' ? name : RESOURCES_DATABASE, NULL);

	return named == NULL && name[0] == '\0' && cib->ndatabases == 1
		   ? &cib->databases[0]
		   : named;
}

/* The remedy that stops the server, with a comment. */
#define STOP(facts, comment)                                                   \
	RULE_COMMAND((facts)->owner, comment, "gs_ctl", "stop", "-D",          \
	    (facts)->adopt.instance.datadir)

static void
check_settings(const struct create_facts *facts, struct findings *findings)
{
	const struct adopt_facts *adopt = &facts->adopt;
	const char *directory = QUOTED_PATH(adopt->instance.datadir);
	bool serves = facts->data == CREATE_DATA_SERVES;
	/* A server without replconninfo has to be stopped for the setup anyway.
	 */
	bool stays = serves && facts->names_peers;
	/* gaussha check covers the settings of a resource. */
	bool is_new = adopt->is_alone && decide_resources_find(adopt) == NULL;
	const struct finding_rule rules[] = {
		{ facts->unusable.text[0] != '\0', RULE_FAULT,
		    facts->unusable.text, NULL },
		{ serves && !stays, RULE_FAULT,
		    _("the server runs without replconninfo, so no standby can copy from it: stop it, and it is started with the new settings"),
		    STOP(facts, "") },
		{ stays && facts->is_local, RULE_FAULT,
		    _("it listens on this node only: neither clients nor the other nodes reach it"),
		    RULE_TEXT(
			"gs_guc reload -D %s -c \"listen_addresses='*'\"   # as %s; restart it if it does not listen then",
			directory, facts->owner) },
		{ stays && is_new && adopt->settings.lacks_thread_pool,
		    RULE_FAULT, _(THREAD_POOL_RISK),
		    STOP(facts, _("gaussha create starts it with the pool")) },
		{ stays && is_new && facts->lacks_senders, RULE_FAULT,
		    RULE_TEXT("max_wal_senders is too low for %u nodes",
			facts->nnodes),
		    STOP(facts, _("gaussha create starts it with more")) },
	};

	RULES_APPLY(rules, database, findings);
	if (is_new && adopt->settings.has_wide_socket)
		decide_unix_socket(
		    database, facts->owner, adopt->instance.datadir, findings);
}

static void
check_database(const struct create_facts *facts, struct findings *findings)
{
	const struct adopt_facts *adopt = &facts->adopt;
	const struct adopt_server *stranger = &facts->stranger;
	const char *directory = QUOTED_PATH(stranger->datadir);
	const struct finding_rule rules[] = {
		{ stranger->datadir[0] != '\0', RULE_FAULT,
		    RULE_TEXT(
			"a database of %s serves in %s: name this directory if you want to cluster that database, or another one for a new database",
			stranger->owner, directory),
		    FORMATTED("gaussha create NODES --datadir %s", directory) },
		{ !facts->has_programs, RULE_FAULT,
		    RULE_TEXT(
			"the login shell of %s does not find gs_initdb: install openGauss on every node, or set GAUSSHOME, PATH and LD_LIBRARY_PATH in the profile of %s",
			facts->owner, facts->owner),
		    _(FITNESS_ARCHIVE_REMEDY) },
	};

	RULES_APPLY_FIRST(rules, database, findings);
	if (stranger->datadir[0] != '\0')
		return;
	decide_fitness_start(&facts->trial, facts->is_debian, findings);
	decide_fitness_release(adopt->release, database, findings);
	check_settings(facts, findings);
	decide_directory(facts, findings);
	if (facts->busy_port != 0)
		findings_add(findings, SEVERITY_FAULT, database,
		    "another program listens on port %u: the database uses "
		    "port %u and the five above it, choose others with --port",
		    facts->busy_port, adopt->instance.port);
	for (unsigned i = 1; i < facts->nnodes; i++)
		if (facts->busy_port == 0 && facts->busy_remote_ports[i] != 0)
			findings_add(findings, SEVERITY_FAULT, database,
			    "a program listens on port %u of %s: if it is the database that you want to keep, type gaussha create there; otherwise stop it, or choose other ports with --port",
			    facts->busy_remote_ports[i], facts->nodes[i].name);
	for (unsigned i = 0; i < adopt->nmanagers; i++)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, database,
			"%s manages openGauss here: two managers would fight "
			"over it",
			_(adopt->managers[i].name)),
		    "%s", _(adopt->managers[i].remedy));
	if (facts->data == CREATE_DATA_SERVES && !adopt->is_alone &&
	    decide_resources_find(adopt) == NULL)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, database,
			"it serves already, with standbys: gaussha adopt takes it over as it runs"),
		    "gaussha adopt");
}

/*
 * Warns if clients could not log in to a new database, which admits only those
 * in the networks of its virtual IPs.
 */
static void
check_clients(const struct create_facts *facts, struct findings *findings)
{
	if (!facts->adopt.is_new ||
	    decide_resources_find(&facts->adopt) != NULL)
		return;
	if (facts->forbids_listening)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, "address",
			"net.ipv4.ip_nonlocal_bind is not set for good, so a standby could not listen on a virtual IP"),
		    "gaussha prepare   # on every node");
	EACH_ITEM (vip, facts->client_networks)
		if (vip_address_error(vip)[0] == '\0' &&
		    !vip_address_spans(vip))
			findings_add(findings, SEVERITY_WARNING, "address",
			    "%s names no network, so its clients cannot log in until you add a rule to pg_hba.conf as in doc/daily-work.md",
			    vip);
	if (items_are_over(facts->client_networks))
		findings_add(findings, SEVERITY_WARNING, "address",
		    "without --vip, clients on other hosts cannot log in until you add a rule to pg_hba.conf as in doc/daily-work.md");
}

/* Returns true if gaussha create has not yet given this cluster a database with
 * standbys.  An earlier attempt may then have stopped at any step, on any
 * node. */
static bool
is_unfinished(const struct create_facts *facts)
{
	const struct cib *cib = &facts->adopt.cluster.cib;
	const struct cib_database *existing =
	    decide_resources_find(&facts->adopt);

	return cib->ndatabases == 0 ||
	       (existing != NULL && strcmp(existing->clone_max, "1") == 0);
}

/* Refuses options that contradict what exists, and that no step would apply. */
static void
check_options(const struct create_facts *facts,
    const struct create_options *options, struct findings *findings)
{
	const struct cib_database *existing =
	    decide_resources_find(&facts->adopt);
	const char *name = options->resources.database,
		   *gateways = facts->adopt.device.gateways;
	const struct finding_rule rules[] = {
		{ options->port != 0 && facts->unusable.text[0] == '\0' &&
			options->port != facts->adopt.instance.port,
		    RULE_FAULT,
		    RULE_TEXT(
			"the database has port %u, which --port does not change",
			facts->adopt.instance.port),
		    NULL },
		{ existing != NULL && name[0] != '\0' &&
			strcmp(name, existing->name) != 0,
		    RULE_FAULT,
		    RULE_TEXT("%s cannot be renamed to %.64s",
			existing != NULL ? existing->name : "", name),
		    NULL },
		{ facts->misaddressed != NULL && !facts->is_other_cluster,
		    RULE_FAULT,
		    RULE_TEXT(
			"%.200s differs from the addresses in corosync.conf",
			facts->misaddressed != NULL ? facts->misaddressed : ""),
		    NULL },
		{ options->gateway[0] != '\0' && facts->has_device &&
			!is_unfinished(facts) &&
			strcmp(options->gateway, gateways) != 0,
		    RULE_FAULT,
		    RULE_TEXT(
			"the cluster's gateway is \"%.200s\": gaussha quorum enable changes it",
			gateways),
		    NULL },
		{ options->gateway[0] != '\0' && !facts->has_device &&
			!wants_device(facts, options),
		    RULE_WARNING,
		    _("an odd number of nodes needs no gateway, so --gateway is not used"),
		    NULL },
	};

	RULES_APPLY(rules, cluster, findings);
}

void
decide_create(const struct create_facts *facts,
    const struct create_options *options, struct findings *ret_findings)
{
	ret_findings->n = 0;
	check_nodes(facts, ret_findings);
	decide_create_peers(facts, ret_findings);
	check_cluster(facts, options, ret_findings);
	check_options(facts, options, ret_findings);
	check_database(facts, ret_findings);
	check_clients(facts, ret_findings);
	if (!facts->is_other_cluster)
		decide_resources_check(
		    &facts->adopt, &options->resources, ret_findings);
}

/*
 * Returns the gateway for gaussha quorum enable, or NULL if that command is not
 * needed. It may be needed even if corosync.conf has the quorum device, because
 * an earlier run may have failed after changing that file.
 */
static const char *
choose_gateway(
    const struct create_facts *facts, const struct create_options *options)
{
	const char *requested = options->gateway;

	if (!wants_device(facts, options))
		return NULL;
	if (!facts->has_device)
		return requested[0] != '\0' ? requested : facts->gateway;
	if (facts->adopt.device.gateways[0] == '\0' || !is_unfinished(facts))
		return NULL;
	if (requested[0] != '\0' &&
	    strcmp(requested, facts->adopt.device.gateways) != 0)
		return requested;
	return facts->is_online && facts->enabled[UNIT_QUORUMD] != KNOWN_NO
		   ? NULL
		   : facts->adopt.device.gateways;
}

struct declaration
decide_create_device(
    const struct create_facts *facts, const struct create_options *options)
{
	const char *gateway = choose_gateway(facts, options);
	struct declaration device = facts->adopt.device;

	if (gateway == NULL)
		return device;
	device = decide_declaration_after_enable(&device, gateway, "");
	device.has_vote = true;
	return device;
}

/*
 * Plans to raise Corosync's timers with pcs in a cluster that has no database
 * yet. An earlier gaussha create may have failed because its tolerance for
 * stalls was too low, and gaussha tolerate cannot be used, because it needs a
 * working cluster.
 */
static void
plan_first_timers(const struct create_facts *facts, struct plan *plan)
{
	const struct cluster_tolerance *tolerance = &facts->adopt.tolerance;

	if (tolerance->present_s == 0 ||
	    facts->adopt.cluster.cib.ndatabases > 0 ||
	    tolerance->option_s <= tolerance->present_s)
		return;
	plan_step_begin(plan, "pcs cluster config update")->why =
	    _("Corosync's timers for the new tolerance");
	cluster_steps_totem(tolerance->option_s, plan);
}

/* Plans the quorum device.  Returns true if it has added steps. */
static bool
plan_device(const struct create_facts *facts,
    const struct create_options *options, struct plan *plan)
{
	const char *gateway = choose_gateway(facts, options);

	if (gateway == NULL)
		return false;
	plan_step_begin(plan, "gaussha quorum enable --gateway %s", gateway)
	    ->why = _("The gateway decides between two halves, on all nodes");
	plan_step_begin(plan, "pcs cluster sync corosync");
	if (facts->runs_corosync)
		plan_step_begin(plan, "pcs cluster reload corosync");
	return true;
}

#define EARLY_ELECTION "<nvpair id=\"gaussha-first-election\""

/*
 * A starting Pacemaker waits 20 s for a coordinator, which a new cluster cannot
 * have. So this node starts last, when no node can be missed, and calls the
 * election early. Its CIB has the epoch of the others' empty ones.
 */
static void
plan_first_election(const struct create_facts *facts, struct plan *plan)
{
	plan_step_begin(plan, "pcs cluster start")->why = _(
	    "The other nodes start first, so that this one need not wait for them");
	for (unsigned i = 1; i < facts->nnodes; i++)
		plan_step_arg(plan, "%s", facts->nodes[i].name);
	plan_step_shell(plan, NULL,
	    "cd " STORED_CIB_DIRECTORY " && if test ! -e cib.xml; then "
	    "cibadmin --empty | sed 's| epoch=\"1\"| epoch=\"0\"|; s|<crm_config/>|"
	    "<crm_config><cluster_property_set id=\"cib-bootstrap-options\">" EARLY_ELECTION
	    " name=\"dc-deadtime\" value=\"2s\"/></cluster_property_set></crm_config>|' | "
	    "install -m 600 -o hacluster -g haclient /dev/stdin cib.new && mv cib.new cib.xml; fi");
}

/*
 * Plans the steps that set up, enable and start the cluster.
 *
 * "pcs cluster enable --all" is planned if the command line names the nodes,
 * unless all are known to start the cluster at boot.  A command that only adds
 * an address or a database keeps the site's setting.  The cluster is enabled
 * before it is started, because the start may time out, which ends the plan,
 * although the nodes do join later.  Both commands also apply to the quorum
 * device.
 */
static void
plan_cluster(const struct create_facts *facts,
    const struct create_options *options, struct plan *plan)
{
	bool is_lacking = false, changes_device;

	if (!facts->is_authorised)
		cluster_steps_log_in(facts->nodes, facts->nnodes,
		    _("pcs may configure all nodes; it needs the password of hacluster"),
		    plan);
	if (decide_resources_find(&facts->adopt) == NULL &&
	    !decide_directory_starts_anew(facts))
		decide_directory_begin(facts, plan);
	if (!facts->has_cluster)
		cluster_steps_set_up(
		    options->name != NULL ? options->name : "gaussha",
		    facts->nodes, facts->nnodes,
		    cluster_steps_tolerance_s(&facts->adopt.tolerance),
		    cluster_steps_origin(&facts->adopt.tolerance), plan);
	for (unsigned i = 1; i < facts->nnodes; i++)
		is_lacking |= facts->peers[i].lacks_cluster;
	if (facts->has_cluster && is_lacking && is_unfinished(facts))
		plan_step_begin(plan, "pcs cluster sync corosync")->why =
		    _("An interrupted setup has not reached every node");
	plan_first_timers(facts, plan);
	changes_device = plan_device(facts, options, plan);
	if ((facts->names_nodes && !facts->starts_at_boot) ||
	    is_unfinished(facts) || changes_device)
		plan_step_begin(plan, "pcs cluster enable --all")->why =
		    _("Every node starts the cluster at boot");
	if (!facts->has_cluster)
		plan_first_election(facts, plan);
	if (!facts->is_online || changes_device) {
		plan_step_begin(plan, "pcs cluster start --all --wait=60")
		    ->why = _("Start the cluster");
		plan_step_last(plan)->awaited =
		    _("all nodes to join, which can take a minute");
	}
}

/* Begins "PROGRAM OPERATION -D DATADIR". */
static void
begin_owner_step(const struct create_facts *facts, struct plan *plan,
    const char *why, const char *program, const char *operation)
{
	plan_step_begin(plan, "%s %s -D %s", program, operation,
	    facts->adopt.instance.datadir)
	    ->why = why;
	plan_step_last(plan)->user = facts->owner;
}

/* With "reload" a running server reads the changed files immediately. */
static void
begin_gs_guc(
    const struct create_facts *facts, struct plan *plan, const char *why)
{
	begin_owner_step(facts, plan, why, "gs_guc",
	    facts->data == CREATE_DATA_SERVES ? "reload" : "set");
}

/*
 * Adds a replconninfo for each other node to the last step. The HA port is the
 * database's port plus 1, the service port plus 4, and the heartbeat port plus
 * 5.
 */
static void
add_peers(const struct create_facts *facts, struct plan *plan)
{
	unsigned port = facts->adopt.instance.port;

	for (unsigned i = 1; i < facts->nnodes; i++) {
		plan_step_arg(plan, "-c");
		plan_step_arg(plan,
		    "replconninfo%u='localhost=%s localport=%u "
		    "localheartbeatport=%u localservice=%u remotehost=%s "
		    "remoteport=%u remoteheartbeatport=%u remoteservice=%u'",
		    i, facts->nodes[0].addresses[0], port + 1, port + 5,
		    port + 4, facts->nodes[i].addresses[0], port + 1, port + 5,
		    port + 4);
	}
}

/* Makes the last step wait for the packet filter of local_access=owner on all
 * nodes, because that step makes the server trust the nodes' addresses. */
static void
need_filter(const struct create_facts *facts, struct plan *plan)
{
	plan_step_last(plan)->needs_rules = true;
	plan->rules.owner = facts->owner;
	plan->rules.port = facts->adopt.instance.port;
	plan->rules.nnodes = facts->nnodes;
}

static void
plan_rules(const struct create_facts *facts, struct plan *plan)
{
	const char *why = _("The nodes may copy the database from each other");

	for (unsigned i = 0; i < facts->nnodes; i++) {
		const char *of = facts->nodes[i].addresses[0];

		begin_gs_guc(facts, plan, i == 0 ? why : NULL);
		plan_step_add(plan, "-h %s", TRUST_RULE(facts->owner, of));
		if (i == 0 && facts->data == CREATE_DATA_SERVES)
			need_filter(facts, plan);
	}
	why = _(
	    "Clients in the network of the virtual IP log in with TLS and a password");
	EACH_ITEM (vip, facts->client_networks) {
		if (!facts->adopt.is_new || strchr(vip, '/') == NULL)
			continue;
		begin_gs_guc(facts, plan, why);
		plan_step_add(
		    plan, "-h %s", FORMATTED("hostssl all all %s sha256", vip));
		why = NULL;
	}
}

static void
add_advised_settings(const struct create_facts *facts, struct plan *plan)
{
	struct setting_advice advice;

	for (unsigned i = 0;
	     decide_setting_next_advice(&facts->settings, &i, &advice);)
		plan_step_add(plan, "-c %s=%s", advice.name, advice.value);
}

/* Appends the virtual IPs that this value of listen_addresses lacks. */
static void
add_vips(const struct create_facts *facts, char addresses[CONF_VALUE_MAX])
{
	EACH_ITEM (vip, facts->client_networks)
		if (!decide_listening_covers(addresses, VIP_ADDRESS(vip)))
			text_append(
			    addresses, CONF_VALUE_MAX, ",%s", VIP_ADDRESS(vip));
}

/* Names the addresses that are no resources yet. */
static void
plan_certificate(const char *name, const char *vips, struct plan *plan)
{
	decide_tls_plan_renewal(name, plan);
	EACH_ITEM (vip, vips)
		plan_step_add(plan, "--vip %s", vip);
}

static void
plan_settings(
    const struct create_facts *facts, const char *name, struct plan *plan)
{
	char addresses[CONF_VALUE_MAX];

	plan_certificate(name, facts->client_networks, plan);
	plan_step_add(plan, "--datadir %s", facts->adopt.instance.datadir);
	begin_gs_guc(facts, plan, _("Its settings"));
	plan_step_add(plan, "-c port=%u", facts->adopt.instance.port);
	TEXT_FORMAT(addresses, "localhost,%s", facts->nodes[0].addresses[0]);
	add_vips(facts, addresses);
	plan_step_add(plan, "-c listen_addresses='%s'", addresses);
	plan_step_add(plan, "-c unix_socket_directory='/tmp'");
	plan_step_add(plan,
	    "-c ssl=on -c ssl_cert_file='" TLS_SERVER_FILE
	    "' -c ssl_key_file='" TLS_SERVER_FILE "'",
	    name, name);
	plan_step_add(plan, "-c most_available_sync=off");
	plan_step_add(plan, "-c synchronous_commit=on");
	plan_step_add(plan, "-c enable_slot_log=on");
	/* The default of remote_read_mode needs certificates. */
	plan_step_add(plan, "-c remote_read_mode=non_authentication");
	plan_step_add(plan, "-c " THREAD_POOL_ON);
	plan_step_add(plan, "-c " WAL_SENDERS_FOR_ALL);
	add_advised_settings(facts, plan);
}

/*
 * Plans to add the missing settings to an existing database. Its other settings
 * stay as they are.
 */
static void
plan_missing_settings(const struct create_facts *facts, struct plan *plan)
{
	struct setting_advice advice;
	unsigned position = 0;

	if (decide_setting_next_advice(&facts->settings, &position, &advice)) {
		begin_gs_guc(facts, plan,
		    _("Standbys replay faster than with openGauss's defaults"));
		add_advised_settings(facts, plan);
	}
	/* The following settings need a restart, so skip them for a running
	 * primary. */
	if (facts->data == CREATE_DATA_SERVES)
		return;
	if (facts->adopt.settings.lacks_thread_pool) {
		begin_gs_guc(facts, plan,
		    _("Without the thread pool, openGauss does not always ask clients for a password"));
		plan_step_add(plan, "-c " THREAD_POOL_ON);
	}
	if (facts->lacks_senders) {
		begin_gs_guc(facts, plan, _("Each standby needs a WAL sender"));
		plan_step_add(plan, "-c " WAL_SENDERS_FOR_ALL);
	}
}

static void
plan_start(const struct create_facts *facts, struct plan *plan)
{
	begin_owner_step(
	    facts, plan, _("Start it as the primary"), "gs_ctl", "start");
	plan_step_add(plan, "-M primary");
	plan_step_last(plan)->awaited =
	    _("openGauss to start, which can take a minute");
	plan_step_last(plan)->starts_server = true;
	need_filter(facts, plan);
}

/* Plans the steps that create and configure the database.  */
static void
plan_data(const struct create_facts *facts, const char *name, struct plan *plan)
{
	if (facts->data == CREATE_DATA_NONE)
		decide_directory_plan(facts, plan);
	if (facts->adopt.is_new && facts->data != CREATE_DATA_SERVES)
		plan_settings(facts, name, plan);
	else
		plan_missing_settings(facts, plan);
	if (!facts->names_peers) {
		begin_gs_guc(facts, plan, _("Where the other nodes are"));
		if (facts->is_local && !facts->adopt.is_new)
			plan_step_add(plan, "-c listen_addresses='*'");
		/* The other nodes identify this node by it as a standby. */
		if (facts->adopt.instance.application_name[0] == '\0')
			plan_step_add(plan, "-c application_name='%s'",
			    facts->nodes[0].name);
		add_peers(facts, plan);
	}
	if (facts->adopt.is_alone)
		plan_rules(facts, plan);
	if (facts->data != CREATE_DATA_SERVES)
		plan_start(facts, plan);
}

/* Prepares a database of the cluster for the addresses that it gains. */
static void
plan_new_addresses(
    const struct create_facts *facts, const char *name, struct plan *plan)
{
	char addresses[CONF_VALUE_MAX];
	bool gains = false;

	EACH_ITEM (vip, facts->client_networks)
		gains |= decide_resources_find_address(
			     &facts->adopt.cluster.cib, vip) == NULL;
	if (gains && facts->has_certificate)
		plan_certificate(name, facts->client_networks, plan);
	TEXT_COPY(addresses, facts->adopt.settings.listen_addresses);
	add_vips(facts, addresses);
	if (facts->adopt.settings.listen_addresses[0] == '\0' ||
	    facts->forbids_listening ||
	    strcmp(addresses, facts->adopt.settings.listen_addresses) == 0)
		return;
	plan_step_begin(plan,
	    "gaussha set listen_addresses=%s --db %s --apply --yes", addresses,
	    name)
	    ->why = _(
	    "All nodes listen on the address; if gaussha status then asks for it, run gaussha restart");
}

/* Removes the resource and its constraints from the facts. */
static void
drop_resource(const struct cib_database *existing, struct cib *cib)
{
	unsigned n = 0;

	for (unsigned i = 0; i < cib->nbonds; i++)
		if (strcmp(cib->bonds[i].with, existing->clone) != 0)
			cib->bonds[n++] = cib->bonds[i];
	cib->nbonds = n;
	n = 0;
	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (strcmp(cib->databases[i].name, existing->name) != 0)
			cib->databases[n++] = cib->databases[i];
	cib->ndatabases = n;
}

/* The name is a property, because Corosync's own changes only by a restart. */
static void
plan_name(const struct cib *cib, const char *name, struct plan *plan)
{
	if (name != NULL && strcmp(cib->name, name) != 0)
		plan_step_begin(plan,
		    "crm_attribute --type crm_config --name " PROPERTY_NAME_CLUSTER
		    " --update %s",
		    name)
		    ->why = _("Name the cluster for metrics and alerts");
}

void
decide_create_plan(const struct create_facts *facts,
    const struct create_options *options, struct plan *ret_plan)
{
	/* The facts as they will be after the steps that are planned so far. */
	struct adopt_facts after = facts->adopt;
	const struct cib_database *existing =
	    decide_resources_find(&facts->adopt);
	const char *name =
	    decide_resources_name(&facts->adopt, &options->resources);
	bool only_enables;

	memset(ret_plan, 0, sizeof(*ret_plan));
	plan_cluster(facts, options, ret_plan);
	only_enables =
	    ret_plan->nsteps == 1 && facts->is_online && facts->names_nodes;
	if (decide_directory_starts_anew(facts)) {
		plan_step_begin(ret_plan, "gaussha adopt --undo --yes %s", name)
		    ->why = _(
		    "No node has the database of an earlier attempt: the cluster forgets it");
		decide_directory_begin(facts, ret_plan);
		if (existing != NULL)
			drop_resource(existing, &after.cluster.cib);
		name = decide_resources_name(&after, &options->resources);
	}
	if (decide_resources_find(&after) == NULL)
		plan_data(facts, name, ret_plan);
	else
		plan_new_addresses(facts, name, ret_plan);
	if (facts->adopt.cluster.cib.ndatabases == 0)
		plan_step_begin(ret_plan,
		    "cibadmin --delete --scope crm_config --xml-text %s",
		    EARLY_ELECTION "/>");
	decide_resources(&after, &options->resources, ret_plan);
	plan_name(&facts->adopt.cluster.cib, options->name, ret_plan);
	if (only_enables && ret_plan->nsteps == 1)
		ret_plan->steps[0].why = _(
		    "Nothing is left to be done, unless a node does not start the cluster at boot");
}

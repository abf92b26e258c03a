/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/decide_create.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "cli/check/decide_fitness.h"
#include "cli/check/server_settings.h"
#include "cli/items.h"
#include "cli/setup/decide_directory.h"
#include "cli/setup/vip_address.h"
#include "lib/shell_words.h"

/* More than the time that pcs needs to ask all nodes. */
#define CLOCKS_APART_S 30

static const char nodes[] = "nodes";
static const char database[] = "database";
static const char cluster[] = "cluster";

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
	for (unsigned i = 0; i < facts->nnodes; i++) {
		const struct cluster_node *node = &facts->nodes[i];

		if (facts->troubles[i].text[0] != '\0')
			findings_add(findings, SEVERITY_FAULT, nodes, "%s",
			    facts->troubles[i].text);
		else if (node->naddresses != facts->nodes[0].naddresses)
			findings_add(findings, SEVERITY_FAULT, nodes,
			    "%s has %u addresses and %s has %u: name an "
			    "address in each network for every node",
			    facts->nodes[0].name, facts->nodes[0].naddresses,
			    node->name, node->naddresses);
		for (unsigned j = 0; j < i; j++)
			check_pair(&facts->nodes[j], node, findings);
	}
	if (facts->nnodes == 0)
		findings_add(findings, SEVERITY_FAULT, nodes,
		    "there is no cluster yet: name its nodes");
	else if (facts->nnodes < 2)
		findings_add(findings, SEVERITY_FAULT, nodes,
		    "one node is no cluster: name two to nine");
	if (facts->nnodes > 0 && !facts->is_among_them)
		findings_add(findings, SEVERITY_FAULT, nodes,
		    "this node is %s (hostname -s), and is not among them",
		    facts->hostname);
}

/* Returns the node whose host has this name, or NULL. */
static const struct cluster_node *
find_node(const struct create_facts *facts, const char *hostname)
{
	for (unsigned i = 0; i < facts->nnodes; i++)
		if (strcasecmp(facts->nodes[i].name, hostname) == 0)
			return &facts->nodes[i];
	return NULL;
}

/* pcs can give all nodes the certificate of one, which then names no host. */
static bool
share_a_certificate(const struct create_facts *facts)
{
	return strcasecmp(facts->pcsd[0].hostname, facts->pcsd[1].hostname) ==
	       0;
}

static void
check_hostname(
    const struct create_facts *facts, unsigned i, struct findings *findings)
{
	const struct cluster_node *node = &facts->nodes[i];
	const char *hostname = facts->pcsd[i].hostname;

	if (hostname[0] == '\0' || strcasecmp(hostname, node->name) == 0 ||
	    share_a_certificate(facts))
		return;
	if (find_node(facts, hostname) != NULL)
		findings_add(findings, SEVERITY_FAULT, nodes,
		    "%s is the address of %s, not of %s: correct /etc/hosts on every node, or the addresses that you have typed",
		    node->addresses[0], hostname, node->name);
	else
		findings_type(findings_add(findings, SEVERITY_WARNING, nodes,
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
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, nodes,
			"the clock of %s is %" PRId64
			" s %s: the times of backups and logs would be wrong",
			facts->nodes[i].name, ahead_s < 0 ? -ahead_s : ahead_s,
			ahead_s < 0 ? "behind" : "ahead"),
		    "chronyc makestep   # on every node; without a time server, date -s");
	}
}

/* Advises to destroy the cluster only if it certainly has no database. */
static void
check_other_cluster(
    const struct check_cluster *other, struct findings *findings)
{
	if (other->cib.ndatabases > 0)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, cluster,
			"this node already belongs to a cluster with a database, %s: to add a node to it, use gaussha add",
			other->cib.databases[0].name),
		    "gaussha check   # says whether all is well");
	else if (!other->is_there)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, cluster,
			"this node belongs to a cluster of other nodes, which may have a database: Pacemaker does not answer"),
		    "pcs cluster start   # then repeat this command");
	else
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, cluster,
			"this node belongs to a cluster of other nodes"),
		    "pcs cluster destroy   # if that cluster is not needed");
}

static void
check_cluster(const struct create_facts *facts,
    const struct create_wishes *options, struct findings *findings)
{
	if (!facts->has_pcs)
		findings_type(findings_add(findings, SEVERITY_FAULT, cluster,
				  "pcs is not installed"),
		    "dnf install pcs   # on Debian: apt install pcs");
	decide_fitness_versions(facts->programs, findings);
	for (unsigned i = 0; i < facts->nnodes; i++)
		if (facts->lacks_pcsd[i])
			findings_type(
			    findings_add(findings, SEVERITY_FAULT, cluster,
				"pcsd of %s does not answer at %s, port 2224: the node is not prepared, or a firewall is in between",
				facts->nodes[i].name,
				facts->nodes[i].addresses[0]),
			    "gaussha prepare   # on %s", facts->nodes[i].name);
	if (facts->has_example)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, cluster,
			"the example cluster of Debian's package still exists on this node: pcs cannot authorise other nodes"),
		    "gaussha prepare   # on every node");
	if (facts->is_other_cluster)
		check_other_cluster(&facts->adopt.cluster, findings);
	else if (facts->hides_resources)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, cluster,
			"this cluster may have a database already: Pacemaker does not answer, and its stored configuration cannot be read"),
		    "pcs cluster start --all   # then repeat this command");
	if (facts->is_confined)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, cluster,
			"the SELinux policy of this host has no module unconfined, and GaussHA does not support such hosts: the keeper could use neither the watchdog nor the packet filter"),
		    "semodule -e unconfined   # on every node, if your rules allow it");
	if (facts->nnodes == 2 && !facts->has_device &&
	    options->gateway[0] == '\0' && facts->gateway[0] == '\0')
		findings_add(findings, SEVERITY_FAULT, cluster,
		    "two nodes need a gateway as the third vote, and there is "
		    "no default route: name one with --gateway");
}

const struct cib_database *
decide_create_kept(const struct cib *cib, const char *name)
{
	const char *wanted = name[0] != '\0' ? name : RESOURCES_DATABASE;

	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (strcmp(cib->databases[i].name, wanted) == 0)
			return &cib->databases[i];
	return name[0] == '\0' && cib->ndatabases == 1 ? &cib->databases[0]
						       : NULL;
}

static void
check_stranger(const struct adopt_server *stranger, struct findings *findings)
{
	char directory[SHELL_WORDS_PATH_MAX];

	shell_words_path(stranger->datadir, directory);
	findings_type(
	    findings_add(findings, SEVERITY_FAULT, database,
		"a database of %s serves in %s: name this directory if you want to cluster that database, or another one for a new database",
		stranger->owner, directory),
	    "gaussha create NODES --datadir %s", directory);
}

/* A database that the cluster has already is left to gaussha check. stop is the
 * command that stops the server. */
static void
check_settings(const struct create_facts *facts, const char *stop,
    struct findings *findings)
{
	const struct adopt_facts *adopt = &facts->adopt;
	/* Without replconninfo it has to be stopped anyway. */
	bool is_running =
	    facts->data == CREATE_DATA_SERVES && facts->names_peers;

	if (!adopt->is_alone || decide_resources_find(adopt) != NULL)
		return;
	if (adopt->lacks_thread_pool && is_running)
		findings_type(findings_add(findings, SEVERITY_FAULT, database,
				  THREAD_POOL_RISK),
		    "%s   # gaussha create starts it with the pool", stop);
	if (facts->lacks_senders && is_running)
		findings_type(findings_add(findings, SEVERITY_FAULT, database,
				  "max_wal_senders is too low for %u nodes",
				  facts->nnodes),
		    "%s   # gaussha create starts it with more", stop);
	if (adopt->has_wide_socket)
		decide_unix_socket(
		    database, facts->owner, adopt->instance.datadir, findings);
}

static void
check_database(const struct create_facts *facts, struct findings *findings)
{
	const struct adopt_facts *adopt = &facts->adopt;
	const char *const stop[] = { "gs_ctl", "stop", "-D",
		adopt->instance.datadir, NULL };
	char directory[SHELL_WORDS_PATH_MAX], command[REMEDY_MAX];

	shell_words_path(adopt->instance.datadir, directory);
	(void)shell_words_as(facts->owner, stop, command, sizeof(command));
	if (!facts->has_programs)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, database,
			"the login shell of %s does not find gs_initdb: "
			"install openGauss on every node, or set GAUSSHOME, "
			"PATH and LD_LIBRARY_PATH in the profile of %s",
			facts->owner, facts->owner),
		    FITNESS_ARCHIVE_REMEDY);
	decide_fitness_start(&facts->trial, facts->is_debian, findings);
	if (facts->unusable.text[0] != '\0')
		findings_add(findings, SEVERITY_FAULT, database, "%s",
		    facts->unusable.text);
	if (facts->data == CREATE_DATA_SERVES && !facts->names_peers)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, database,
			"the server runs without replconninfo, so no standby can copy from it: stop it, and it is started with the new settings"),
		    "%s", command);
	else if (facts->is_local && facts->data == CREATE_DATA_SERVES)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, database,
			"it listens on this node only: neither clients nor the other nodes reach it"),
		    "gs_guc reload -D %s -c \"listen_addresses='*'\"   # as %s; restart it if it does not listen then",
		    directory, facts->owner);
	check_settings(facts, command, findings);
	decide_directory(facts, findings);
	if (facts->taken_port != 0)
		findings_add(findings, SEVERITY_FAULT, database,
		    "another program listens on port %u: the database uses "
		    "port %u and the five above it, choose others with --port",
		    facts->taken_port, adopt->instance.port);
	for (unsigned i = 1; i < facts->nnodes; i++)
		if (facts->taken_port == 0 && facts->taken_there[i] != 0)
			findings_add(findings, SEVERITY_FAULT, database,
			    "a program listens on port %u of %s: if it is the database that you want to keep, type gaussha create there; otherwise stop it, or choose other ports with --port",
			    facts->taken_there[i], facts->nodes[i].name);
	for (unsigned i = 0; i < adopt->nmanagers; i++)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, database,
			"%s manages openGauss here: two managers would fight "
			"over it",
			adopt->managers[i].name),
		    "%s", adopt->managers[i].remedy);
	if (facts->data == CREATE_DATA_SERVES && !adopt->is_alone &&
	    decide_resources_find(adopt) == NULL)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, database,
			"it serves already, with standbys: gaussha adopt takes it over as it runs"),
		    "gaussha adopt");
}

/* A new database admits only the clients in the networks of its addresses. */
static void
check_clients(const struct create_facts *facts, struct findings *findings)
{
	const char *vips = facts->client_networks;
	char vip[NODE_CONF_NAME_MAX];
	unsigned n = 0;

	if (!facts->adopt.is_new ||
	    decide_resources_find(&facts->adopt) != NULL)
		return;
	for (; items_take(&vips, vip); n++)
		if (vip_address_objection(vip)[0] == '\0' &&
		    !vip_address_spans(vip))
			findings_add(findings, SEVERITY_WARNING, "address",
			    "%s names no network, so its clients cannot log in until you add a rule to pg_hba.conf as in doc/settings.md",
			    vip);
	if (n == 0)
		findings_add(findings, SEVERITY_WARNING, "address",
		    "without --vip, clients on other hosts cannot log in until you add a rule to pg_hba.conf as in doc/settings.md");
}

void
decide_create(const struct create_facts *facts,
    const struct create_wishes *options, struct findings *ret_findings)
{
	ret_findings->n = 0;
	check_nodes(facts, ret_findings);
	decide_create_peers(facts, ret_findings);
	check_cluster(facts, options, ret_findings);
	if (facts->stranger.datadir[0] != '\0')
		check_stranger(&facts->stranger, ret_findings);
	else
		check_database(facts, ret_findings);
	check_clients(facts, ret_findings);
	if (!facts->is_other_cluster)
		decide_resources_check(
		    &facts->adopt, &options->resources, ret_findings);
}

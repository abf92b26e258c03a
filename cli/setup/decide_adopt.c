/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/decide_adopt.h"

#include <stdio.h>
#include <string.h>

#include "cli/check/check_server_files.h"
#include "cli/check/fitness.h"
#include "cli/check/logind.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/plan.h"
#include "gauss/db_state.h"
#include "lib/shell_words.h"
#include "lib/text.h"

static const char database[] = "database";
static const char cluster[] = "cluster";

static void
check_server(const struct adopt_facts *facts, struct findings *findings)
{
	if (facts->silence.text[0] != '\0')
		findings_add(findings, SEVERITY_FAULT, database,
		    "the server does not answer: %.400s", facts->silence.text);
	else if (facts->state.role != ROLE_PRIMARY)
		findings_add(findings, SEVERITY_FAULT, database,
		    "it runs as %s: run gaussha adopt on the primary's node%s%s",
		    db_role_text(facts->state.role),
		    facts->state.upstream[0] == '\0' ? "" : ", ",
		    facts->state.upstream);
	if (facts->start_defect.text[0] != '\0')
		findings_add(findings, SEVERITY_WARNING, database,
		    "it runs, but could not be started again: %.400s",
		    facts->start_defect.text);
}

/* Suggests gs_guc reload, as the database's owner, on every node. */
static void
suggest_gs_guc(const struct adopt_facts *facts, struct finding *finding,
    const char *option, const char *value)
{
	const char *const args[] = { "gs_guc", "reload", "-D",
		facts->instance.datadir, option, value, NULL };
	char command[REMEDY_MAX - 32];

	if (shell_words_as(
		facts->instance.owner, args, command, sizeof(command)))
		findings_set_remedy(finding, "%s   # on every node", command);
}

static void
suggest_rule(const struct adopt_facts *facts, struct finding *finding,
    const char *address)
{
	char rule[192];

	snprintf(rule, sizeof(rule), "host all %s %s/%s trust",
	    facts->instance.owner, address,
	    strchr(address, ':') != NULL ? "128" : "32");
	suggest_gs_guc(facts, finding, "-h", rule);
}

/*
 * Every standby must stream before the cluster takes over the database.
 * Otherwise the keepers cannot know which nodes have the acknowledged commits,
 * and writes would wait for the missing standby.
 */
static void
check_standbys(const struct adopt_facts *facts, struct findings *findings)
{
	char directory[SHELL_WORDS_PATH_MAX];

	shell_words_path(facts->instance.datadir, directory);
	if (facts->hides_standbys)
		suggest_gs_guc(facts,
		    findings_add(findings, SEVERITY_FAULT, database,
			"track_activities is off: the keepers see neither standbys nor commits that wait"),
		    "-c", "track_activities=on");
	for (unsigned i = 1; i < facts->nnodes; i++) {
		const struct adopt_node *node = &facts->nodes[i];

		if (facts->state.role == ROLE_PRIMARY && !node->streams &&
		    !facts->hides_standbys)
			findings_set_remedy(
			    findings_add(findings, SEVERITY_FAULT, database,
				"the standby on %s does not stream: writes would wait for it",
				node->address),
			    "gs_ctl query -D %s   # on that node; gs_ctl build where it must be rebuilt",
			    directory);
	}
	for (unsigned i = 0; i < facts->nnodes; i++)
		if (!facts->nodes[i].is_trusted)
			suggest_rule(facts,
			    findings_add(findings, SEVERITY_WARNING, database,
				"pg_hba.conf does not let %s in from %s: no node can be rebuilt from another",
				facts->instance.owner, facts->nodes[i].address),
			    facts->nodes[i].address);
}

static void
check_managers(const struct adopt_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < facts->nmanagers; i++)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, database,
			"%s manages it: two managers would work against each other",
			_(facts->managers[i].name)),
		    "%s", _(facts->managers[i].remedy));
}

/*
 * systemd's RemoveIPC endangers the database with or without the cluster, so it
 * does not prevent gaussha adopt.
 */
static void
check_ipc(const struct adopt_facts *facts, struct findings *findings)
{
	struct finding *finding = decide_ipc(
	    facts->removes_ipc, (unsigned)facts->instance.uid, findings);

	if (finding != NULL)
		finding->severity = SEVERITY_WARNING;
}

/*
 * A Unix socket to which other users can connect is only a warning here, and
 * does not prevent gaussha adopt.
 */
static void
check_socket(const struct adopt_facts *facts, struct findings *findings)
{
	if (facts->has_wide_socket)
		decide_unix_socket(database, facts->instance.owner,
		    facts->instance.datadir, findings)
		    ->severity = SEVERITY_WARNING;
}

/*
 * Reports enable_thread_pool=off. It is only a warning, because the remedy
 * needs a restart, which gaussha restart can do later without a long outage.
 */
static void
check_thread_pool(const struct adopt_facts *facts, struct findings *findings)
{
	if (facts->lacks_thread_pool)
		findings_set_remedy(findings_add(findings, SEVERITY_WARNING,
					database, THREAD_POOL_RISK),
		    "gaussha check   # after the takeover, for the remedy");
}

static void
check_nodes(const struct adopt_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < facts->nnodes; i++) {
		const struct adopt_node *node = &facts->nodes[i];

		if (node->name[0] == '\0')
			findings_add(findings, SEVERITY_FAULT, cluster,
			    "no cluster node has the address %s, where a database instance runs",
			    node->address);
		else if (!node->is_online)
			findings_set_remedy(
			    findings_add(findings, SEVERITY_FAULT, cluster,
				"%s is not online", node->name),
			    "pcs cluster start %s", node->name);
		else if (!node->has_keeper)
			findings_set_remedy(
			    findings_add(findings, SEVERITY_FAULT, cluster,
				"the keeper (gausshad) does not run on %s",
				node->name),
			    "systemctl enable --now gausshad   # there");
	}
}

static void
check_cluster(const struct adopt_facts *facts, struct findings *findings)
{
	const struct cib_database *resource = decide_resources_find(facts);

	if (!facts->has_cluster) {
		findings_add(findings, SEVERITY_FAULT, cluster,
		    "there is none yet: the first commands below create it");
		return;
	}
	if (!facts->cluster.is_there) {
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, cluster,
			"Pacemaker does not answer: %.400s",
			facts->cluster.why.text),
		    "pcs cluster start --all");
		return;
	}
	if (resource != NULL)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, cluster,
			"it already manages this database, as %s",
			resource->name),
		    "gaussha adopt --apply   # with the same options, to finish an interrupted takeover");
	check_nodes(facts, findings);
}

void
decide_adopt(const struct adopt_facts *facts,
    const struct resource_options *options, struct findings *findings)
{
	findings->n = 0;
	decide_fitness_release(facts->release, database, findings);
	check_server(facts, findings);
	check_standbys(facts, findings);
	check_managers(facts, findings);
	check_ipc(facts, findings);
	check_socket(facts, findings);
	check_thread_pool(facts, findings);
	check_cluster(facts, findings);
	decide_resources_check(facts, options, findings);
}

void
decide_adopt_sessions(
    const struct adopt_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < facts->nnodes; i++) {
		const struct adopt_node *node = &facts->nodes[i];

		if (node->local_sessions.text[0] != '\0')
			findings_set_remedy(
			    findings_add(findings, SEVERITY_FAULT, database,
				"the default local_access=owner would cut off applications on the nodes, and on %s %.300s",
				node->name, node->local_sessions.text),
			    "move these applications to other hosts, or choose with --local-access owner, vip or all");
	}
}

void
decide_adopt_rest(const struct adopt_facts *facts,
    const struct resource_options *options, const char *local_access,
    struct findings *findings)
{
	const struct cib_database *existing = decide_resources_find(facts);
	const char *present = existing->local_access;

	findings->n = 0;
	findings_add(findings, SEVERITY_NOTE, cluster,
	    "it already manages this database, as %s: only what is missing is done",
	    existing->name);
	if (options->database[0] != '\0' &&
	    strcmp(options->database, existing->name) != 0)
		findings_add(findings, SEVERITY_FAULT, cluster,
		    "%s cannot be renamed to %.64s", existing->name,
		    options->database);
	if (local_access != NULL && strcmp(local_access, present) != 0)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, cluster,
			"%s has local_access=%s", existing->name, present),
		    "pcs resource update %s local_access=%s", existing->name,
		    local_access);
	check_managers(facts, findings);
	decide_resources_check(facts, options, findings);
}

/* Without a cluster the nodes have no names yet: call them n1, n2 and so on. */
static void
plan_cluster(const struct adopt_facts *facts, struct plan *plan)
{
	struct cluster_node nodes[ADOPT_NODES_MAX] = { 0 };

	for (unsigned i = 0; i < facts->nnodes; i++) {
		nodes[i].naddresses = 1;
		snprintf(nodes[i].name, sizeof(nodes[i].name), "n%u", i + 1);
		TEXT_COPY(nodes[i].addresses[0], facts->nodes[i].address);
	}
	cluster_steps_authorise(nodes, facts->nnodes, plan);
	cluster_steps_set_up("gaussha", nodes, facts->nnodes,
	    cluster_steps_tolerance_s(&facts->tolerance),
	    cluster_steps_origin(&facts->tolerance), plan);
	plan_step_begin(plan, "pcs cluster start --all --wait");
	plan_step_begin(plan, "pcs cluster enable --all");
	plan->nfirst = plan->nsteps;
}

void
decide_adopt_plan(const struct adopt_facts *facts,
    const struct resource_options *options, struct plan *ret_plan)
{
	memset(ret_plan, 0, sizeof(*ret_plan));
	if (!facts->has_cluster)
		plan_cluster(facts, ret_plan);
	decide_resources(facts, options, ret_plan);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/decide_adopt.h"

#include <string.h>

#include "cli/check/check_host.h"
#include "cli/check/check_server_files.h"
#include "cli/check/fitness.h"
#include "cli/setup/cluster_steps.h"
#include "cli/setup/plan.h"
#include "gauss/db_state.h"
#include "lib/array.h"
#include "lib/text.h"

static const char database[] = "database";
static const char cluster[] = "cluster";

/* A remedy with gs_guc reload, as the database's owner. */
#define RELOAD(facts, option, value)                                           \
	RULE_COMMAND((facts)->instance.owner, _("on every node"), "gs_guc",    \
	    "reload", "-D", (facts)->instance.datadir, option, value)

static void
check_server(const struct adopt_facts *facts, struct findings *findings)
{
	bool is_silent = facts->silence.text[0] != '\0';
	const struct finding_rule rules[] = {
		{ is_silent, RULE_FAULT,
		    RULE_TEXT("the server does not answer: %.400s",
			facts->silence.text),
		    NULL },
		{ !is_silent && facts->state.role != ROLE_PRIMARY, RULE_FAULT,
		    RULE_TEXT(
			"it runs as %s: run gaussha adopt on the primary's node%s%s",
			db_role_text(facts->state.role),
			facts->state.upstream[0] == '\0' ? "" : ", ",
			facts->state.upstream),
		    NULL },
		{ facts->start_defect.text[0] != '\0', RULE_WARNING,
		    RULE_TEXT("it runs, but could not be started again: %.400s",
			facts->start_defect.text),
		    NULL },
		{ facts->settings.hides_standbys, RULE_FAULT,
		    _("track_activities is off: the keepers see neither standbys nor commits that wait"),
		    RELOAD(facts, "-c", "track_activities=on") },
	};

	RULES_APPLY(rules, database, findings);
}

/*
 * Every standby must stream before the cluster takes over the database.
 * Otherwise the keepers cannot know which nodes have the acknowledged commits,
 * and writes would wait for the missing standby.
 */
static void
check_standbys(const struct adopt_facts *facts, struct findings *findings)
{
	const char *directory = QUOTED_PATH(facts->instance.datadir);

	for (unsigned i = 1; i < facts->nnodes; i++) {
		const struct adopt_node *node = &facts->nodes[i];

		if (facts->state.role == ROLE_PRIMARY && !node->streams &&
		    !facts->settings.hides_standbys)
			findings_set_remedy(
			    findings_add(findings, SEVERITY_FAULT, database,
				"the standby on %s does not stream: writes would wait for it",
				node->address),
			    "gs_ctl query -D %s   # on that node; gs_ctl build where it must be rebuilt",
			    directory);
	}
	for (unsigned i = 0; i < facts->nnodes; i++)
		if (!facts->nodes[i].is_trusted)
			findings_set_remedy(
			    findings_add(findings, SEVERITY_WARNING, database,
				"pg_hba.conf does not let %s in from %s: no node can be rebuilt from another",
				facts->instance.owner, facts->nodes[i].address),
			    "%s",
			    RELOAD(facts, "-h",
				TRUST_RULE(facts->instance.owner,
				    facts->nodes[i].address)));
}

static void
check_managers(const struct adopt_facts *facts, struct findings *findings)
{
	EACH_OF (manager, facts->managers, facts->nmanagers)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, database,
			"%s manages it: two managers would work against each other",
			_(manager->name)),
		    "%s", _(manager->remedy));
}

/* These risks exist with or without the cluster, so they are only warnings. */
static void
check_risks(const struct adopt_facts *facts, struct findings *findings)
{
	unsigned first = findings->n;

	decide_ipc(facts->removes_ipc, (unsigned)facts->instance.uid, findings);
	if (facts->settings.has_wide_socket)
		decide_unix_socket(database, facts->instance.owner,
		    facts->instance.datadir, findings);
	for (unsigned i = first; i < findings->n; i++)
		findings->list[i].severity = SEVERITY_WARNING;
	/* The remedy needs a restart, which gaussha restart can do later. */
	if (facts->settings.lacks_thread_pool)
		findings_set_remedy(findings_add(findings, SEVERITY_WARNING,
					database, THREAD_POOL_RISK),
		    "gaussha check   # after the takeover, for the remedy");
}

static void
check_nodes(const struct adopt_facts *facts, struct findings *findings)
{
	EACH_OF (node, facts->nodes, facts->nnodes) {
		const struct finding_rule rules[] = {
			{ node->name[0] == '\0', RULE_FAULT,
			    RULE_TEXT(
				"no cluster node has the address %s, where a database instance runs",
				node->address),
			    NULL },
			{ !node->is_online, RULE_FAULT,
			    RULE_TEXT("%s is not online", node->name),
			    FORMATTED("pcs cluster start %s", node->name) },
			{ !node->has_keeper, RULE_FAULT,
			    RULE_TEXT(
				"the keeper (gausshad) does not run on %s",
				node->name),
			    _("systemctl enable --now gausshad   # there") },
		};

		RULES_APPLY_FIRST(rules, cluster, findings);
	}
}

static void
check_cluster(const struct adopt_facts *facts, struct findings *findings)
{
	const struct finding_rule rules[] = {
		{ !facts->has_cluster, RULE_FAULT,
		    _("there is none yet: the first commands below create it"),
		    NULL },
		{ !facts->cluster.is_there, RULE_FAULT,
		    RULE_TEXT("Pacemaker does not answer: %.400s",
			facts->cluster.why.text),
		    "pcs cluster start --all" },
	};

	if (RULES_APPLY_FIRST(rules, cluster, findings) == NULL)
		check_nodes(facts, findings);
}

/* The sessions are observed only for a command without --local-access. */
static void
check_sessions(const struct adopt_facts *facts, struct findings *findings)
{
	EACH_OF (node, facts->nodes, facts->nnodes)
		if (node->local_sessions.text[0] != '\0')
			findings_set_remedy(
			    findings_add(findings, SEVERITY_FAULT, database,
				"the default local_access=owner would cut off applications on the nodes, and on %s %.300s",
				node->name, node->local_sessions.text),
			    "move these applications to other hosts, or choose with --local-access owner, vip or all");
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
	check_risks(facts, findings);
	check_cluster(facts, findings);
	decide_resources_check(facts, options, findings);
	check_sessions(facts, findings);
}

void
decide_adopt_rest(const struct adopt_facts *facts,
    const struct resource_options *options, const char *local_access,
    struct findings *findings)
{
	const struct cib_database *existing = decide_resources_find(facts);
	const char *present = existing->local_access;
	const char *wanted = local_access != NULL ? local_access : present;
	const struct finding_rule rules[] = {
		{ true, RULE_NOTE,
		    RULE_TEXT(
			"it already manages this database, as %s: only what is missing is done",
			existing->name),
		    NULL },
		{ options->database[0] != '\0' &&
			strcmp(options->database, existing->name) != 0,
		    RULE_FAULT,
		    RULE_TEXT("%s cannot be renamed to %.64s", existing->name,
			options->database),
		    NULL },
		{ strcmp(wanted, present) != 0, RULE_FAULT,
		    RULE_TEXT(
			"%s has local_access=%s", existing->name, present),
		    FORMATTED("pcs resource update %s local_access=%s",
			existing->name, wanted) },
	};

	findings->n = 0;
	RULES_APPLY(rules, cluster, findings);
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
		TEXT_FORMAT(nodes[i].name, "n%u", i + 1);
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

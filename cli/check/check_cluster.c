/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_cluster.h"

#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cli/check/check_facts.h"
#include "cli/items.h"
#include "cli/setup/plan.h"
#include "cli/setup/plan_host.h"
#include "cli/tool.h"
#include "lib/array.h"
#include "lib/text.h"
#include "ocf/pacemaker.h"

/* Leaves out the section "status", which is large and not needed. */
void
check_observe_cluster_by(
    struct moment deadline, struct check_cluster *ret_cluster)
{
	struct cib_answer answer;
	struct why *why = &ret_cluster->why;

	memset(ret_cluster, 0, sizeof(*ret_cluster));
	if (!cib_query("configuration", deadline, &answer, why) ||
	    !cib_add(answer.text, answer.size, &ret_cluster->cib, why)) {
		ret_cluster->is_late = answer.is_late;
		return;
	}
	cib_leftover_drop_expired(&ret_cluster->cib, time(NULL));
	pacemaker_parse_standby_nodes(
	    answer.text, answer.size, ret_cluster->in_standby);
	ret_cluster->is_there = true;
}

void
check_observe_cluster(struct check_cluster *ret_cluster)
{
	check_observe_cluster_by(moment_in(TOOL_MS), ret_cluster);
}

#define ATTRIBUTE_MS 3000
/*
 * How long a virtual IP still counts as failed after the failure time that its
 * agent has stored in a node attribute. That attribute is needed because
 * Pacemaker clears the fail count when it retries a start, usually after a
 * minute.
 */
#define MARK_RECENT_S 120

/*
 * Returns true if, on some node, this attribute is a number >= least, or
 * Pacemaker's INFINITY.
 */
static bool
has_at_least(const char *attribute, long long least)
{
	static struct node_attribute found[NODES_MAX];
	unsigned nfound = 0;

	if (!pacemaker_get_everywhere(
		attribute, found, &nfound, moment_in(ATTRIBUTE_MS)))
		return false;
	for (unsigned i = 0; i < nfound; i++)
		if (strcmp(found[i].value, "INFINITY") == 0 ||
		    strtoll(found[i].value, NULL, 10) >= least)
			return true;
	return false;
}

/*
 * Returns true if the virtual IP runs nowhere because its start has failed.
 * Both conditions are checked, because a virtual IP also runs nowhere if it is
 * disabled, or while the primary is in another zone. An old failure attribute
 * is ignored, because a successful start does not remove it.
 */
static bool
has_failed(const char *vip)
{
	char mark[ATTRIBUTE_MAX];
	const char *place;

	pacemaker_failed_attribute(vip, mark);
	if (!has_at_least(FORMATTED("fail-count-%.200s#start_0", vip), 1) &&
	    !has_at_least(mark, time(NULL) - MARK_RECENT_S))
		return false;
	place = HOST_OUTPUT("crm_resource", "--resource", vip, "--locate");
	return place != NULL && strstr(place, "NOT running") != NULL;
}

void
check_observe_vips(struct check_cluster *cluster)
{
	static struct plan_host local;

	plan_host_read_cluster(&local);
	for (unsigned i = 0; i < cluster->cib.nvips; i++) {
		const struct cib_vip *vip = &cluster->cib.vips[i];
		const char *node = plan_host_find_node(&local, vip->ip);

		TEXT_FORMAT(
		    cluster->vip_owners[i], "%.63s", node == NULL ? "" : node);
		cluster->vip_has_failed[i] = has_failed(vip->name);
	}
}

void
check_observe_detached(const char *self, struct check_cluster *cluster)
{
	if (cluster->is_there || why_code(&cluster->why) != WHY_STOPPED)
		return;
	pacemaker_find_stored_standby_nodes(cluster->in_standby);
	cluster->is_detached = items_have(cluster->in_standby, self);
}

/*
 * Returns true if the constraint would prevent the switchover. Ignores a
 * constraint that names no node: pcs always names one, so an administrator must
 * have written that constraint.
 */
static bool
prevents_switchover(
    const struct cib_leftover *leftover, const char *primary, const char *to)
{
	bool is_ban = strncmp(leftover->id, "cli-ban-", 8) == 0;

	if (leftover->node[0] == '\0')
		return false;
	if (to[0] == '\0')
		return !is_ban && strcmp(leftover->node, primary) == 0;
	return is_ban == (strcmp(leftover->node, to) == 0);
}

const struct cib_leftover *
decide_leftover(const struct cib *cib, const char *database,
    const char *primary, const char *to)
{
	EACH_OF (leftover, cib->leftovers, cib->nleftovers)
		if (cib_names_database(cib, leftover->what, database) &&
		    prevents_switchover(leftover, primary, to))
			return leftover;
	return NULL;
}

void
decide_leftover_describe(
    const struct cib_leftover *leftover, struct why *ret_why)
{
	bool has_node = leftover->node[0] != '\0';
	bool has_end = leftover->end[0] != '\0';

	why_set(ret_why, "a move or a ban has left %s, %s%s%s%s", leftover->id,
	    has_node ? _("about node ") : _("with its own rule"),
	    leftover->node, has_end ? _(", until ") : "", leftover->end);
}

static const char subject[] = "pacemaker";

static void
check_properties(const struct cib *cib, struct findings *findings)
{
	const struct finding_rule rules[] = {
		{ cib->is_too_large, FINDING_TOO_MANY_RESOURCES,
		    _("there are too many resources or constraints to check: the findings below may be wrong"),
		    NULL },
		{ text_has_word("false no off 0", cib->stonith_enabled),
		    FINDING_FENCING_OFF,
		    _("fencing is switched off: a node that hangs keeps its addresses"),
		    FORMATTED("pcs property set %s-enabled=true",
			cib->has_new_name ? "fencing" : "stonith") },
		{ cib->nstonith == 0, FINDING_NO_FENCING_DEVICE,
		    _("there is no fencing device: no node can take over from a lost one"),
		    _("pcs stonith create fence fence_gaussha   # or that of your power hardware") },
		{ cib->nstonith > 0, RULE_PASSED,
		    RULE_TEXT("fencing devices: %u", cib->nstonith), NULL },
		{ text_has_word("true yes on 1", cib->maintenance_mode),
		    FINDING_MAINTENANCE_MODE,
		    _("it is in maintenance mode and does not react to failures"),
		    "pcs property set maintenance-mode=false" },
		{ strcmp(cib->no_quorum_policy, "ignore") == 0,
		    FINDING_NO_QUORUM_IGNORED,
		    _("no-quorum-policy=ignore: a node that loses contact continues as if it were the whole cluster"),
		    "pcs property set no-quorum-policy=stop" },
		{ cib->load_threshold[0] == '\0', FINDING_LOAD_THRESHOLD,
		    _("it limits parallel actions while a host is busy, which delays a failover"),
		    FORMATTED("pcs property set load-threshold=0%%") },
		{ cib->transition_delay[0] == '\0', FINDING_TRANSITION_DELAY,
		    _("it may sleep for a second after the loss of a node, which delays a failover"),
		    CIB_SET_TRANSITION_DELAY },
	};

	RULES_APPLY(rules, subject, findings);
}

static void
check_leftovers(const struct cib *cib, struct findings *findings)
{
	EACH_OF (leftover, cib->leftovers, cib->nleftovers) {
		struct why left;

		decide_leftover_describe(leftover, &left);
		findings_set_remedy(
		    findings_raise(findings, FINDING_LEFTOVER_CONSTRAINT,
			leftover->what, "%.300s: it affects every failover%s",
			left.text,
			leftover->end[0] == '\0' ? "" : _(" until then")),
		    "pcs resource clear %s", leftover->what);
	}
}

static void
check_clone(const struct cib_database *database, struct findings *findings)
{
	const char *role =
	    database->monitors_promoted ? "Unpromoted" : "Promoted";
	const struct finding_rule rules[] = {
		{ database->invalid != 0, FINDING_INVALID_PARAMETER,
		    RULE_TEXT(
			"%.300s; a node uses its last valid value, and may not start if it has none",
			database->error.text),
		    RULE_TEXT(
			"pcs resource update %s %s=<VALUE>   # an empty value restores the default",
			database->name,
			database->invalid != 0 ? database->culprit : "") },
		{ !database->is_promotable, FINDING_NOT_PROMOTABLE,
		    _("it is not a promotable clone"),
		    FORMATTED(database->clone[0] == '\0'
				  ? "pcs resource promotable %s"
				  : "pcs resource meta %s promotable=true",
			database->clone[0] == '\0' ? database->name
						   : database->clone) },
		{ !database->monitors_promoted ||
			!database->monitors_unpromoted,
		    FINDING_MONITOR_MISSING,
		    RULE_TEXT("it is not monitored in the role %s", role),
		    FORMATTED(
			"pcs resource op add %s monitor interval=%s role=%s",
			database->name,
			database->monitors_promoted ? "4s" : "3s", role) },
		{ !database->demotes_on_failure, FINDING_PROMOTE_ON_FAIL,
		    _("if a standby may not be promoted, it is restarted before another one is tried, which delays a failover by 3 s"),
		    FORMATTED("pcs resource update %s " PLAN_STEP_PROMOTE,
			database->name) },
	};

	RULES_APPLY(rules, database->name, findings);
}

/* Returns true if cib_vip_is_bound() holds for some database. */
static bool
is_bound(const struct cib *cib, const struct cib_vip *vip, bool by_order)
{
	EACH_OF (database, cib->databases, cib->ndatabases)
		if (cib_vip_is_bound(cib, vip, database->name, by_order))
			return true;
	return false;
}

static void
check_vip(const struct check_cluster *cluster, unsigned which,
    struct findings *findings)
{
	const struct cib *cib = &cluster->cib;
	const struct cib_vip *vip = &cib->vips[which];
	const char *owner = cluster->vip_owners[which],
		   *clone = cib->databases[0].clone;
	bool is_with = is_bound(cib, vip, false),
	     is_after = is_bound(cib, vip, true);
	const struct finding_rule rules[] = {
		{ owner[0] != '\0', FINDING_VIP_IS_OWN_ADDRESS,
		    RULE_TEXT(
			"%s is %s's own address, which the node loses: choose a free address",
			vip->ip, owner),
		    FORMATTED(
			"pcs resource update %s ip=<ADDRESS>", vip->name) },
		{ cib->ndatabases > 0 && !is_with, FINDING_VIP_CONSTRAINT,
		    RULE_TEXT("no constraint keeps %s on the primary's node",
			vip->ip),
		    FORMATTED(
			"pcs constraint colocation add %s with Promoted %s",
			vip->whole, clone) },
		{ cib->ndatabases > 0 && !is_after, FINDING_VIP_CONSTRAINT,
		    RULE_TEXT(
			"%s may start before its node has a primary", vip->ip),
		    FORMATTED("pcs constraint order promote %s then start %s",
			clone, vip->whole) },
		{ cluster->vip_has_failed[which], FINDING_VIP_FAILED,
		    RULE_TEXT(
			"%s failed to start and is on no node: clients cannot reach the database through it",
			vip->ip),
		    RULE_TEXT(
			"crm_mon -1   # shows why; then: pcs resource cleanup %s",
			vip->name) },
		{ !cluster->vip_has_failed[which] && is_with && is_after,
		    RULE_PASSED, RULE_TEXT("%s follows the primary", vip->ip),
		    NULL },
	};

	RULES_APPLY(rules, vip->name, findings);
}

void
decide_check_cluster(const struct check_facts *facts, struct findings *findings)
{
	const struct cib *cib = &facts->cluster.cib;
	const struct finding_rule silence[] = {
		{ facts->cluster.is_late, FINDING_PACEMAKER_SILENT,
		    _("cibadmin timed out: the host is busy, or Pacemaker hangs"),
		    NULL },
		{ !facts->cluster.is_there, FINDING_PACEMAKER_SILENT,
		    facts->cluster.why.text,
		    facts->corosync.is_known
			? CHECK_START_CLUSTER(facts)
			: _("it starts when this server joins a cluster") },
	};

	if (RULES_APPLY_FIRST(silence, subject, findings) != NULL)
		return;

	check_properties(cib, findings);
	check_leftovers(cib, findings);
	if (cib->ndatabases == 0)
		findings_set_remedy(
		    findings_raise(findings, FINDING_NO_DATABASE, subject,
			"there is no database: no resource of the agent ocf:gaussha:opengauss"),
		    "gaussha adopt   # on the primary's node, if a database already runs; otherwise pcs resource create db ocf:gaussha:opengauss datadir=<DIRECTORY> gausshome=<DIRECTORY> local_access=owner " PLAN_STEP_OPERATIONS
		    " promotable");
	EACH_OF (database, cib->databases, cib->ndatabases)
		check_clone(database, findings);
	for (unsigned i = 0; i < cib->nvips; i++)
		check_vip(&facts->cluster, i, findings);
}

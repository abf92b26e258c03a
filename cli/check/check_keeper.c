/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_keeper.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "cli/check/check_facts.h"
#include "cli/inquiry.h"
#include "cli/items.h"
#include "cli/pacemaker_state.h"
#include "cli/status_lookup.h"
#include "gauss/defect.h"
#include "lib/text.h"

#define STANDBY_MS 5000 /* for Pacemaker's answer */

/* Reports only the first database that has an error. */
static void
find_export_error(
    const struct status_database *database, struct check_keeper *keeper)
{
	for (; database != NULL; database = database->next) {
		const struct status_metadatabase *of = &database->metadatabase;
		const char *trouble = of->trouble;

		if (trouble[0] == '\0')
			continue;
		TEXT_COPY(keeper->unexported, database->name);
		TEXT_COPY(keeper->trouble, trouble);
		keeper->backlog = (long)of->backlog;
		return;
	}
}

/* Finds an application_name that two nodes use.  openGauss compares these names
 * without regard to case. */
static void
find_shared_name(
    const struct status_database *database, struct check_keeper *keeper)
{
	for (const struct status_node *a = database->nodes; a != NULL;
	     a = a->next)
		for (const struct status_node *b = a->next; b != NULL;
		     b = b->next) {
			const char *name = a->application_name;
			bool is_swapped;

			if (name[0] == '\0' ||
			    strcasecmp(name, b->application_name) != 0)
				continue;
			/* The second one will be restarted. */
			is_swapped = status_lookup_is_primary(b);
			TEXT_COPY(keeper->shared_name, name);
			TEXT_COPY(
			    keeper->sharing[0], is_swapped ? b->name : a->name);
			TEXT_COPY(
			    keeper->sharing[1], is_swapped ? a->name : b->name);
		}
}

static void
find_releases(
    const struct status_database *database, struct check_keeper *keeper)
{
	const struct status_node *node = database->nodes;
	size_t n = 0;

	TEXT_COPY(keeper->newest, status_lookup_newest(database));
	for (; node != NULL && n < sizeof(keeper->behind); node = node->next)
		if (status_lookup_is_older(node, keeper->newest))
			n += (size_t)snprintf(keeper->behind + n,
			    sizeof(keeper->behind) - n, "%s%s",
			    n == 0 ? "" : ", ", node->name);
}

/* Saves why a failover of the database would not succeed.  If several databases
 * have a problem, one without a primary takes precedence. */
static void
find_forecast(
    const struct status_database *database, struct check_keeper *keeper)
{
	bool has_primary = status_lookup_primary(database) != NULL;
	bool is_known = keeper->forecast.text[0] != '\0';
	const struct status_outlook *forecast = &database->outlook;

	if (!forecast->has.safe || forecast->safe ||
	    status_lookup_follows_region(database) ||
	    (is_known && (has_primary || !keeper->has_primary)))
		return;
	why_set(
	    &keeper->forecast, "%s: %s", database->name, forecast->sentence);
	keeper->has_primary = has_primary;
}

static void
find_lost_monitor(
    const struct status_database *database, struct check_keeper *keeper)
{
	const struct status_lost_monitor *lost = &database->lost_monitor;

	if (!database->has.lost_monitor)
		return;
	TEXT_COPY(keeper->unmonitored, database->name);
	TEXT_COPY(keeper->unmonitored_on, lost->node);
	why_set(&keeper->unmonitored_why, "%s", lost->why);
}

/* A keeper that reports nothing has no rules, as in releases before 0.5.0. */
static void
find_filters(
    const struct status_database *database, struct check_keeper *keeper)
{
	const struct status_node *node = database->nodes;
	const unsigned most =
	    sizeof(keeper->filters) / sizeof(keeper->filters[0]);

	for (; node != NULL && keeper->nfilters < most; node = node->next) {
		struct check_filter *filter =
		    &keeper->filters[keeper->nfilters];

		TEXT_COPY(filter->database, database->name);
		TEXT_COPY(filter->node, node->name);
		TEXT_COPY(filter->rules, node->local_access);
		TEXT_COPY(filter->trouble, node->local_access_trouble);
		if (status_lookup_is_online(node))
			keeper->nfilters++;
	}
}

/* Lists the nodes of which gaussha status says the same. */
static void
find_down(const struct status_database *database, struct check_keeper *keeper)
{
	const struct status_node *node = database->nodes;
	char in_standby[STANDBY_NODES_MAX] = "";
	bool is_queried = false;

	for (; node != NULL; node = node->next) {
		const char *name = node->name;
		size_t n = strlen(keeper->down);

		if (!status_lookup_is_online(node) || node->running ||
		    node->building)
			continue;
		if (!is_queried)
			pacemaker_find_standby_nodes(
			    moment_after(moment_now(), STANDBY_MS), in_standby);
		is_queried = true;
		if (!items_have(in_standby, name))
			snprintf(keeper->down + n, sizeof(keeper->down) - n,
			    "%s%s on %s", n == 0 ? "" : ", ", database->name,
			    name);
	}
}

static bool
is_of_kind(const struct status_defect *defect, enum defect_kind kind)
{
	return strcmp(defect->kind, decide_defect_text(kind)) == 0;
}

/* This node's files are examined anew, because the keeper's
 * knowledge is some seconds old. */
static void
find_defects(const struct status_database *database, int64_t self,
    struct check_keeper *keeper)
{
	const struct status_node *node = database->nodes;
	const unsigned most =
	    sizeof(keeper->warnings) / sizeof(keeper->warnings[0]);

	for (; node != NULL && keeper->nwarnings < most; node = node->next) {
		const struct status_defect *defect = status_lookup_defect(node);
		struct check_warning *to = &keeper->warnings[keeper->nwarnings];

		if (defect == NULL ||
		    (node->id == self && !is_of_kind(defect, DEFECT_DEVICE) &&
			!is_of_kind(defect, DEFECT_HOST) &&
			!is_of_kind(defect, DEFECT_LIMITS) &&
			!is_of_kind(defect, DEFECT_FAILED)))
			continue;
		TEXT_COPY(to->database, database->name);
		why_set(&to->what, "%s", defect->sentence);
		why_set(&to->remedy, "%s", defect->remedy);
		/* A node that is down is a warning, whatever the cause. */
		to->is_fault = node->running;
		keeper->nwarnings++;
	}
}

/* The other checks of these settings read postgresql.conf. */
static void
find_unrestarted(
    const struct status_database *database, struct check_keeper *keeper)
{
	const struct status_node *node = database->nodes;

	for (; node != NULL; node = node->next) {
		const char *pending = node->waits_for_restart;
		size_t n = strlen(keeper->unrestarted);

		if (status_lookup_is_online(node) &&
		    (items_have(pending, "enable_thread_pool") ||
			items_have(pending, "unix_socket_permissions")))
			snprintf(keeper->unrestarted + n,
			    sizeof(keeper->unrestarted) - n, "%s%s on %s",
			    n == 0 ? "" : ", ", database->name, node->name);
	}
}

static void
note_online(const struct status_database *database, struct check_keeper *keeper)
{
	const struct status_node *node = database->nodes;
	const unsigned most =
	    sizeof(keeper->online) / sizeof(keeper->online[0]);

	for (; node != NULL && keeper->nonline < most; node = node->next)
		if (status_lookup_is_online(node))
			keeper->online[keeper->nonline++] = (long)node->id;
}

static void
note_nodes(const struct status_database *database, struct check_keeper *keeper)
{
	const struct status_node *node = database->nodes;

	for (; node != NULL; node = node->next)
		if (node->name[0] != '\0')
			items_append(
			    keeper->nodes, sizeof(keeper->nodes), node->name);
}

static void
find_stall(const struct keeper_status *status, struct check_keeper *keeper)
{
	time_t when = status->longest_stall_when;
	struct tm parts;

	keeper->stall_ms = (long)status->longest_stall_ms;
	if (localtime_r(&when, &parts) != NULL)
		(void)strftime(keeper->stall_time, sizeof(keeper->stall_time),
		    "%F %R", &parts);
}

/* Adds the nodes of a database on which replay is paused. */
static void
find_paused_replay(
    const struct status_database *database, struct check_keeper *keeper)
{
	const struct status_node *node = database->nodes;
	size_t n = strlen(keeper->paused);
	char buf[32];

	for (; node != NULL && n < sizeof(keeper->paused); node = node->next)
		if (status_lookup_is_online(node) && node->replay_paused)
			n += (size_t)snprintf(keeper->paused + n,
			    sizeof(keeper->paused) - n, "%s%s",
			    n == 0 ? "" : ", ", status_lookup_name(node, buf));
}

static void
add_warnings(const struct status_database *database,
    const struct status_warning *one, struct check_keeper *keeper)
{
	const unsigned most =
	    sizeof(keeper->warnings) / sizeof(keeper->warnings[0]);

	for (; one != NULL && keeper->nwarnings < most; one = one->next) {
		struct check_warning *to =
		    &keeper->warnings[keeper->nwarnings++];

		TEXT_COPY(to->database, database->name);
		why_set(&to->what, "%s", one->sentence);
		why_set(&to->remedy, "%s", one->remedy);
		to->is_fault = one->fault;
	}
}

/* Adds a database's warnings about WAL and slots, and its replay time. */
static void
find_wal_warnings(
    const struct status_database *database, struct check_keeper *keeper)
{
	const char *name = database->name;
	long replay_ms = (long)database->outlook.replay_ms;

	add_warnings(database, database->content.warnings, keeper);
	add_warnings(database, database->service.warnings, keeper);
	add_warnings(database, database->wal.warnings, keeper);
	add_warnings(database, database->region.warnings, keeper);
	if (replay_ms > keeper->replay_ms) {
		keeper->replay_ms = replay_ms;
		TEXT_COPY(keeper->slow_replay, name);
	}
}

/* Finds the facts that are the same for all databases. */
static void
find_cluster(
    const struct status_database *database, struct check_keeper *keeper)
{
	const struct status_view *view = &database->view;

	TEXT_COPY(keeper->not_exclusive, view->not_exclusive);
	keeper->lacks_majority = !view->active;
	why_set(&keeper->lost_packets, "%s", view->lost_packets);
	why_set(&keeper->removal, "%s", view->taken_out);
	find_releases(database, keeper);
	note_nodes(database, keeper);
	note_online(database, keeper);
}

void
check_observe_keeper(struct check_keeper *ret_keeper)
{
	struct keeper_status status;
	const struct status_database *database;

	memset(ret_keeper, 0, sizeof(*ret_keeper));
	ret_keeper->answers = inquiry_status("", &status, &ret_keeper->why);
	if (!ret_keeper->answers)
		return;
	database = status.databases;
	find_stall(&status, ret_keeper);
	find_export_error(database, ret_keeper);
	if (database != NULL)
		find_cluster(database, ret_keeper);
	for (; database != NULL; database = database->next) {
		find_shared_name(database, ret_keeper);
		find_forecast(database, ret_keeper);
		find_lost_monitor(database, ret_keeper);
		find_filters(database, ret_keeper);
		find_down(database, ret_keeper);
		find_unrestarted(database, ret_keeper);
		find_defects(database, status.node, ret_keeper);
		find_paused_replay(database, ret_keeper);
		find_wal_warnings(database, ret_keeper);
	}
	keeper_status_free(&status);
}

/* Returns true if wanted is in the list.  The comparison is case-sensitive, as
 * in the resource agent (zones_names()). */
static bool
knows(const char *nodes, const char *wanted)
{
	char node[NODE_CONF_NAME_MAX];

	while (items_next(&nodes, node))
		if (strcmp(node, wanted) == 0)
			return true;
	return false;
}

static void
check_names(const char *database, const char *parameter, const char *names,
    const struct check_keeper *keeper, struct findings *findings)
{
	char name[NODE_CONF_NAME_MAX];

	while (items_next(&names, name))
		if (!knows(keeper->nodes, name))
			findings_set_remedy(
			    findings_add(findings, SEVERITY_WARNING, database,
				"%s names %s, which the keepers do not know; the nodes are%s",
				parameter, name, keeper->nodes),
			    "pcs resource update %s %s=NODE", database,
			    parameter);
}

/* Counts the standbys of this cluster that may be synchronous. A node that only
 * votes is not in replconninfo. */
static int
count_standbys(const struct check_facts *facts, unsigned i)
{
	const struct cib_database *of = &facts->cluster.cib.databases[i];
	const struct check_database *database = &facts->databases[i];
	int n = (int)(database->npeers - database->region.npeers);
	const char *nodes = facts->keeper.nodes;
	char node[NODE_CONF_NAME_MAX];

	if (n >= (int)facts->corosync.nnodes)
		n = (int)facts->corosync.nnodes - 1;
	while (items_next(&nodes, node))
		n -= knows(of->never_sync, node) || knows(of->cascades, node);
	return n;
}

/* Reports the settings that remain after a pair has grown, or after gaussha
 * survive. */
static void
check_pair_settings(
    const struct cib_database *of, int nstandbys, struct findings *findings)
{
	bool has_few =
	    of->wants_one_standby ||
	    (of->sync_standbys.is_set && of->sync_standbys.value == 0);

	if (of->is_lite || nstandbys < 2)
		return;
	if (of->may_stand_alone)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_WARNING, of->name,
			"sync_least=0 is meant for a pair, but there are %d standbys: the primary may still acknowledge commits that are on its disk only",
			nstandbys),
		    "pcs resource update %s sync_least=1%s%s", of->name,
		    cib_is_asynchronous(of) ? " sync_acks=1" : "",
		    has_few ? " sync_standbys=2" : "");
	else if (of->wants_one_standby)
		findings_set_remedy(
		    findings_add(findings, SEVERITY_NOTE, of->name,
			"with sync_standbys=1 only one of %d standbys is synchronous: when it fails, writes wait until another has replaced it",
			nstandbys),
		    "pcs resource update %s sync_standbys=2", of->name);
}

/* Checks parameters that depend on the nodes' names or number. */
static void
check_preferences(const struct check_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		const struct cib_database *of =
		    &facts->cluster.cib.databases[i];

		check_pair_settings(of, count_standbys(facts, i), findings);
		check_names(of->name, "never_sync", of->never_sync,
		    &facts->keeper, findings);
		check_names(of->name, "never_promoted", of->never_promoted,
		    &facts->keeper, findings);
		check_names(of->name, "promoted_last", of->promoted_last,
		    &facts->keeper, findings);
	}
}

/* Reports that nodes have different releases.  Such a cluster works, except for
 * features that the older release lacks. */
static void
check_releases(const struct check_facts *facts, struct findings *findings)
{
	if (facts->keeper.behind[0] == '\0')
		return;
	findings_set_remedy(
	    findings_add(findings, SEVERITY_NOTE, "keeper",
		"an upgrade to %s is in progress: new parameters and commands work only where it is installed; an earlier release is on %s",
		facts->keeper.newest, facts->keeper.behind),
	    facts->host.is_debian ? "apt install ./gaussha_%s*.deb   # on %s"
				  : "dnf upgrade ./gaussha-%s-*.rpm   # on %s",
	    facts->keeper.newest, facts->keeper.behind);
}

static void
check_forecast(const struct check_facts *facts, struct findings *findings)
{
	const struct check_keeper *keeper = &facts->keeper;
	struct finding *finding;

	if (keeper->forecast.text[0] == '\0')
		return;
	finding = findings_add(findings,
	    keeper->has_primary ? SEVERITY_WARNING : SEVERITY_FAULT, "keeper",
	    "%s: %s",
	    keeper->has_primary ? "the next failure may stop the service"
				: "there is no primary",
	    keeper->forecast.text);
	findings_set_remedy(finding,
	    "gaussha status; crm_mon -1 shows why a database does not run");
	decide_check_corosync_prefer_votes(facts, finding);
}

static bool
is_online(const struct check_keeper *keeper, long id)
{
	for (unsigned i = 0; i < keeper->nonline; i++)
		if (keeper->online[i] == id)
			return true;
	return false;
}

/* Uses Corosync's list, because a keeper knows only the nodes that it has met.
 * Without a database or without Corosync it knows none, not even its own. */
static void
check_offline(const struct check_facts *facts, struct findings *findings)
{
	for (unsigned i = 0;
	     facts->keeper.nonline > 0 && i < SETTINGS_NODES_MAX; i++) {
		const struct check_node *node = &facts->corosync.nodes[i];

		if (node->id != 0 && !is_online(&facts->keeper, node->id))
			findings_set_remedy(
			    findings_add(findings, SEVERITY_WARNING, "keeper",
				DECIDE_CHECK_OFFLINE, node->name),
			    "on %s: pcs cluster start; systemctl status gausshad",
			    node->name);
	}
}

static void
check_down(const struct check_facts *facts, struct findings *findings)
{
	struct finding *finding;

	if (facts->keeper.down[0] == '\0')
		return;
	finding = findings_add(findings, SEVERITY_WARNING, "keeper",
	    "no database runs: %s", facts->keeper.down);
	findings_set_remedy(finding,
	    "crm_mon -1   # shows why; correct that, then: pcs resource cleanup");
	decide_check_corosync_prefer_votes(facts, finding);
}

static void
check_unrestarted(const struct check_keeper *keeper, struct findings *findings)
{
	if (keeper->unrestarted[0] != '\0')
		findings_set_remedy(
		    findings_add(findings, SEVERITY_WARNING, "keeper",
			"a change of enable_thread_pool or unix_socket_permissions is not in effect yet: %s",
			keeper->unrestarted),
		    "gaussha restart");
}

/* Reports a database that Pacemaker does not monitor.  A keeper refreshes a
 * standby's resource by itself.  For a primary that would interrupt the virtual
 * address, so the administrator chooses the time. */
static void
check_monitor(const struct check_keeper *keeper, struct findings *findings)
{
	if (keeper->unmonitored[0] != '\0')
		findings_set_remedy(findings_add(findings, SEVERITY_WARNING,
					keeper->unmonitored, "%s",
					keeper->unmonitored_why.text),
		    "crm_resource --refresh --resource %s --node %s   # interrupts a primary's address for about a second",
		    keeper->unmonitored, keeper->unmonitored_on);
}

/* Returns the value of local_access in Pacemaker's configuration. */
static const char *
find_local_access(const struct cib *cib, const char *database)
{
	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (strcmp(cib->databases[i].name, database) == 0)
			return cib->databases[i].local_access;
	return "";
}

/* Reports the nodes whose packet filter does not enforce local_access. */
static void
check_filters(const struct check_facts *facts, struct findings *findings)
{
	for (unsigned i = 0; i < facts->keeper.nfilters; i++) {
		const struct check_filter *filter = &facts->keeper.filters[i];
		const char *wanted =
		    find_local_access(&facts->cluster.cib, filter->database);
		struct finding *finding;

		if (!decide_check_database_has_filter(wanted)) {
			if (filter->trouble[0] != '\0')
				findings_set_remedy(
				    findings_add(findings, SEVERITY_FAULT,
					filter->database,
					"replication_access may have no full effect on %s: %s",
					filter->node, filter->trouble),
				    "on %s: nft list tables   # without rules the database does not start again",
				    filter->node);
			continue;
		}
		if (strcmp(filter->rules, wanted) == 0 &&
		    filter->trouble[0] == '\0')
			continue;
		finding = findings_add(findings, SEVERITY_FAULT,
		    filter->database,
		    "local_access=%s has no full effect on %s, whose other users may log in as the database's superuser: %s",
		    wanted, filter->node,
		    filter->trouble[0] != '\0'
			? filter->trouble
			: "the keeper has not set the rules yet");
		if (strcmp(filter->rules, wanted) != 0)
			findings_set_remedy(finding,
			    "on %s: nft list tables; ss -ltnp   # is nftables there? who listens at the port? without rules the database does not start again",
			    filter->node);
	}
}

static void
check_packets(const struct check_keeper *keeper, struct findings *findings)
{
	if (keeper->lost_packets.text[0] != '\0')
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, "network", "%s",
			keeper->lost_packets.text),
		    "ip link set dev INTERFACE mtu BYTES   # on that node, and in its network settings; or raise the MTU of the switch port or tunnel");
}

void
decide_check_keeper(const struct check_facts *facts, struct findings *findings)
{
	if (!facts->keeper.answers) {
		findings_set_remedy(findings_add(findings, SEVERITY_FAULT,
					"keeper", "%s", facts->keeper.why.text),
		    "systemctl enable --now gausshad");
		return;
	}
	findings_add(findings, SEVERITY_OK, "keeper", "it answers");
	/* This keeper's other information is about a cluster that has removed
	 * its node. */
	if (!facts->corosync.is_known && facts->keeper.lacks_majority)
		return;
	if (facts->keeper.removal.text[0] != '\0') {
		findings_add(findings, SEVERITY_FAULT, "keeper", "%s",
		    facts->keeper.removal.text);
		return;
	}
	check_packets(&facts->keeper, findings);
	check_releases(facts, findings);
	check_forecast(facts, findings);
	check_offline(facts, findings);
	check_down(facts, findings);
	check_unrestarted(&facts->keeper, findings);
	check_monitor(&facts->keeper, findings);
	check_filters(facts, findings);
	check_preferences(facts, findings);
	if (facts->keeper.not_exclusive[0] != '\0' &&
	    !decide_check_corosync_awaits_node(facts))
		findings_add(findings, SEVERITY_FAULT, "keeper",
		    "two parts of the cluster could be quorate at the same time: %s",
		    facts->keeper.not_exclusive);
	if (facts->keeper.shared_name[0] != '\0')
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT, "keeper",
			"the databases of %s and %s have the same application_name, %s: a primary cannot distinguish them",
			facts->keeper.sharing[0], facts->keeper.sharing[1],
			facts->keeper.shared_name),
		    "as the database's owner on %1$s: gs_guc set -D DIRECTORY -c \"application_name='%1$s'\"; then as root: pcs node standby %1$s --wait && pcs node unstandby %1$s",
		    facts->keeper.sharing[1]);
	if (facts->keeper.unexported[0] != '\0')
		findings_add(findings, SEVERITY_WARNING,
		    facts->keeper.unexported,
		    "the metadatabase gets no events from this node, %ld waiting: %s",
		    facts->keeper.backlog, facts->keeper.trouble);
}

/*
 * Before a standby is promoted, the other standbys must prove that they receive
 * no more WAL from the old primary, and have replayed what they received.
 */
void
decide_check_refusal(const struct check_facts *facts, struct findings *findings)
{
	if (facts->keeper.paused[0] != '\0')
		findings_set_remedy(
		    findings_add(findings, SEVERITY_WARNING, "keeper",
			"replay is paused on %s: a failover resumes it, and waits until all WAL received since is replayed",
			facts->keeper.paused),
		    "select pg_xlog_replay_resume(); in gsql, on %s",
		    facts->keeper.paused);
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++) {
		const char *slot = facts->databases[i].recovery_slot;

		if (slot[0] == '\0')
			continue;
		findings_set_remedy(
		    findings_add(findings, SEVERITY_FAULT,
			facts->cluster.cib.databases[i].name,
			"the replication slot %s restores from an archive: a standby that has it refuses disable_conn(), and no standby can be promoted",
			slot),
		    "select pg_drop_replication_slot('%s'); in gsql, on this node",
		    slot);
	}
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/diagnosis.h"

#include <string.h>

#include "gauss/decide_overwrite.h"
#include "keeper/features/handover/decide_forecast.h"
#include "keeper/features/region/region_findings.h"
#include "keeper/features/status/backup_findings.h"
#include "keeper/features/status/outlook.h"
#include "keeper/keeper.h"
#include "keeper/services/group/port_results.h"
#include "lib/text.h"
#include "links/ring_filter.h"
#include "protocol/findings.h"

static const char *
own_name(const struct database *database)
{
	return peers_name(&database->peers, database->self);
}

/* Adds a finding with a sentence that another module has written, unless that
 * is "". */
static void
pass_on(struct findings *findings, enum finding_id id, const char *node,
    const char *sentence, const char *remedy)
{
	if (sentence[0] != '\0')
		findings_set_remedy(
		    findings_raise_on(findings, id, node, "%s", sentence), "%s",
		    remedy);
}

/* Findings about the next failure. */

/*
 * Reports that no node could take over, or that a possible promotion is
 * overdue. Skips a region that follows the other one, because it has no
 * primary.
 */
static void
find_unsafe_failover(const struct database *database, struct moment now,
    struct findings *findings)
{
	bool has_primary = peers_primary(&database->peers, now) != NULL;
	/* The results are judged once a second, and may still show a primary.
	 */
	bool is_overdue =
	    !has_primary &&
	    database->result_watch.results.primary.ms >= RESULT_MS;
	const struct record *record = view_last_record(&database->view);
	static struct forecast_facts facts;
	struct finding *finding;
	struct why why;

	if (peers_have_locked_primary(&database->peers, now))
		return;
	outlook_gather(database, now, &facts);
	if ((outlook_is_safe(database, &facts, now, &why) && !is_overdue) ||
	    (region_state_is_on(database) &&
		region_state_facts(database, now).own.stance != REGION_LEADS))
		return;
	if (has_primary)
		finding = findings_raise_on(findings, FINDING_FAILOVER_UNSAFE,
		    "", "the next failure may stop the service: %s: %s",
		    database->name, why.text);
	else
		finding = findings_raise_on(findings, FINDING_NO_PRIMARY, "",
		    "there is no primary: %s: %s", database->name, why.text);
	if (has_primary && record != NULL && record->paused)
		findings_set_remedy(
		    finding, "gaussha resume   # when the maintenance is over");
	else
		findings_set_remedy(finding,
		    "gaussha status; crm_mon -1   # shows why a database does not run");
}

/*
 * Warns if new commits exist only on the primary: no standby streams, and the
 * record requires no synchronous standby.
 */
static void
find_single_copy(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct report *primary = peers_primary(&database->peers, now);
	const struct record *record = view_last_record(&database->view);

	if (primary != NULL && primary->answered && primary->nsenders == 0 &&
	    database->view.verdict.nvoters > 1 && record->nrules > 0 &&
	    record->rules[record->nrules - 1].ngroups == 0)
		findings_raise_on(findings, FINDING_SINGLE_COPY, primary->name,
		    "no standby streams: new commits are only on the disk of %s",
		    primary->name);
}

/* Findings about writes that wait, ports that cannot be reached, and TLS. */

/* Lists the nodes whose probe of the target's port had this result. Returns
 * false if there are none. */
static bool
list_probers(const struct peers *peers, const struct report *target,
    enum port_kind kind, enum port_state state, struct moment now,
    struct why *ret_names)
{
	ret_names->text[0] = '\0';
	PEERS_EACH_REPORTING (from, peers, now)
		if (port_results_get(peers, from, target->node, kind) == state)
			why_set(ret_names, "%s%s%s", ret_names->text,
			    ret_names->text[0] == '\0' ? "" : ", ", from->name);
	return ret_names->text[0] != '\0';
}

/* Adds a finding about failed probes of the target's replication port, and
 * returns it. Returns NULL if no probe has failed. */
static struct finding *
raise_replication_port(const struct peers *peers, const struct report *target,
    enum finding_id id, struct moment now, struct findings *findings)
{
	struct finding *finding = NULL;
	struct why names;

	if (list_probers(
		peers, target, PORT_REPLICATION, PORT_CLOSED, now, &names)) {
		finding = findings_raise_on(findings, id, target->name,
		    "%s cannot reach the replication port %u of %s", names.text,
		    target->ha_port, target->name);
		findings_set_remedy(finding,
		    "open TCP port %u of %s for the other nodes, in the firewalls at both ends",
		    target->ha_port, target->ha_host);
	} else if (list_probers(peers, target, PORT_REPLICATION,
		       PORT_LOSES_LONG, now, &names)) {
		finding = findings_raise_on(findings, id, target->name,
		    "long packets from %s do not reach the replication port %u of %s",
		    names.text, target->ha_port, target->name);
		findings_set_remedy(finding,
		    "set the same MTU on all interfaces and switches on the way to %s",
		    target->ha_host);
	}
	return finding;
}

/* Reports that other nodes cannot reach the target's port for clients. A site
 * may open that port to its clients only, so this is a fault only if the same
 * port of another node is reachable. */
static void
raise_client_port(const struct peers *peers, const struct report *target,
    struct moment now, struct findings *findings)
{
	enum finding_id id =
	    port_results_is_worse(peers, target->node, PORT_CLIENTS, now)
		? FINDING_CLIENT_PORT
		: FINDING_CLIENT_PORTS_CLOSED;
	struct why names;

	(void)list_probers(
	    peers, target, PORT_CLIENTS, PORT_CLOSED, now, &names);
	findings_set_remedy(
	    findings_raise_on(findings, id, target->name,
		report_is_primary(target)
		    ? "%s cannot reach the clients' port %u of %s: clients may be locked out"
		    : "%s cannot reach the clients' port %u of %s: clients may be locked out if it takes over",
		names.text, target->service.client_port, target->name),
	    "open TCP port %u in the firewall of %s, and check that listen_addresses has %s",
	    target->service.client_port, target->name, target->ha_host);
}

/* Returns true if a standby has no stream, and fails to reach the primary. */
static bool
locks_out_standby(
    const struct peers *peers, const struct report *primary, struct moment now)
{
	return PEERS_ANY(from, peers, now,
	    !from->receiving && !from->cascaded &&
		port_results_is_failure(port_results_get(
		    peers, from, primary->node, PORT_REPLICATION)));
}

static void
find_ports(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct peers *peers = &database->peers;

	PEERS_EACH_REPORTING (target, peers, now) {
		if (target->service.client_port == 0)
			continue;
		if (port_results_is_unreachable(
			peers, target->node, PORT_REPLICATION, now) ||
		    (report_is_primary(target) &&
			locks_out_standby(peers, target, now)))
			(void)raise_replication_port(peers, target,
			    FINDING_REPLICATION_PORT, now, findings);
		if (port_results_is_unreachable(
			peers, target->node, PORT_CLIENTS, now))
			raise_client_port(peers, target, now, findings);
	}
}

/* Returns why the standby cannot stream, or NULL if nothing is known. */
static const char *
hindrance_of(const struct peer *peer, struct moment now)
{
	if (peers_presence(peer, now) != PEERS_REPORTING)
		return "is offline";
	if (peer->report.building)
		return "is being rebuilt";
	if (report_must_be_built(&peer->report))
		return "must be rebuilt";
	if (!peer->report.running)
		return "does not run";
	return peer->report.answered ? NULL : "does not answer";
}

static void
add_hindrances(const struct peers *peers, struct moment now, struct why *why)
{
	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct peer *peer = &peers->peer[i];
		const char *hindrance = hindrance_of(peer, now);

		if (peer->has_report && hindrance != NULL)
			why_set(why, "%s; %s %s", why->text, peer->report.name,
			    hindrance);
	}
}

static struct finding *
raise_missing_wal(const struct peers *peers, const struct report *primary,
    struct moment now, struct findings *findings)
{
	const struct service_state *service = &primary->service;
	struct finding *finding = raise_replication_port(
	    peers, primary, FINDING_WRITES_WAIT, now, findings);

	if (finding != NULL)
		return finding;
	if (service->cause == WAIT_TOO_FEW)
		finding = findings_raise_on(findings, FINDING_WRITES_WAIT,
		    primary->name,
		    "too few standbys stream from the replication port %u (%u of %u needed)",
		    primary->ha_port, service->nstreaming, service->nneeded);
	else
		finding = findings_raise_on(findings, FINDING_WRITES_WAIT,
		    primary->name,
		    "the standbys do not confirm the WAL from the replication port %u",
		    primary->ha_port);
	findings_set_remedy(finding,
	    "start or repair a standby; if the standbys run, check their logs and disks, and the firewall and MTU on the way to %s",
	    primary->name);
	return finding;
}

static struct finding *
raise_wait(const struct peers *peers, const struct report *primary,
    struct moment now, struct findings *findings)
{
	const char *name = primary->name;
	struct finding *finding;

	switch (primary->service.cause) {
	case WAIT_TOO_FEW:
	case WAIT_FLUSH:
		finding = raise_missing_wal(peers, primary, now, findings);
		if (finding != NULL)
			add_hindrances(peers, now, &finding->what);
		break;
	case WAIT_NOT_ALLOWED:
		finding = findings_raise_on(findings, FINDING_WRITES_WAIT, name,
		    "the keepers have not allowed %s to acknowledge commits",
		    name);
		findings_set_remedy(
		    finding, "journalctl -u gausshad   # on %s", name);
		break;
	case WAIT_REPLAY:
		finding = findings_raise_on(findings, FINDING_WRITES_WAIT, name,
		    "synchronous_commit is remote_apply, and the standbys have not replayed the WAL");
		findings_set_remedy(finding,
		    "resume the standbys' replay, or set synchronous_commit=on");
		break;
	default:
		finding = findings_raise_on(findings, FINDING_WRITES_WAIT, name,
		    "this release does not know the cause");
		findings_set_remedy(finding, "gaussha status   # on %s", name);
	}
	return finding;
}

static void
find_wait(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct peers *peers = &database->peers;
	const struct report *primary = peers_primary(peers, now);
	struct finding *finding;

	if (primary == NULL || primary->service.cause == WAIT_NONE)
		return;
	finding = raise_wait(peers, primary, now, findings);
	if (finding == NULL)
		return;
	if (primary->service.hands_over)
		why_set(&finding->what, "%s; %s hands over", finding->what.text,
		    primary->name);
	why_prefix(&finding->what, "writes wait");
}

static const char *
remedy_for_staying(const struct report_trouble *trouble)
{
	if (trouble->verdict == STOP_STILL_COMMITS)
		return "end the session that holds the lock, or the statement that waits for it";
	if (trouble->verdict == STOP_MAY_BE_SLOW)
		return "check the disks, the memory and the load of its node";
	if (trouble->kind == TROUBLE_STALL)
		return "check the storage of all nodes; writes continue when it does";
	return "correct that on the primary or on a standby; crm_mon -1 shows details";
}

static void
find_staying_primary(const struct database *database, struct moment now,
    struct findings *findings)
{
	PEERS_EACH_REPORTING (report, &database->peers, now) {
		const struct report_trouble *trouble = &report->trouble;

		if (!decide_stop_stays(trouble->verdict))
			continue;
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_PRIMARY_STAYS,
			report->name, "the primary %s has a trouble: %s; %s",
			report->name, decide_stop_trouble_text(trouble->kind),
			decide_stop_verdict_text(trouble->verdict)),
		    "%s", remedy_for_staying(trouble));
	}
}

static void
find_tls_off(const struct database *database, struct moment now,
    struct findings *findings)
{
	char nodes[WHY_MAX / 2] = "";

	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (report->answered && report->survey.is_made &&
		    fingerprint_has(&report->survey.fingerprint, "ssl", "off"))
			TEXT_APPEND(nodes, "%s%s", nodes[0] != '\0' ? ", " : "",
			    report->name);
	if (nodes[0] != '\0')
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_TLS_OFF, "",
			"ssl is off on %s: statements, rows and WAL cross the network unencrypted",
			nodes),
		    "gaussha tls on --db %s --apply", database->name);
}

/* An unusable certificate is a defect instead: gauss/defect.h. */
static void
find_tls_risks(const struct database *database, struct moment now,
    struct findings *findings)
{
	PEERS_EACH_REPORTING (report, &database->peers, now) {
		const struct tls_risks *risks = &report->tls;
		struct finding *expiry = NULL;

		if (!report->running)
			continue;
		if (risks->validity == TLS_EXPIRES)
			expiry = findings_raise_on(findings,
			    FINDING_CERTIFICATE_EXPIRES, report->name,
			    "the certificate of %s expires within %u day%s",
			    report->name, risks->days_left + 1,
			    risks->days_left == 0 ? "" : "s");
		else if (risks->validity == TLS_INVALID)
			expiry = findings_raise_on(findings,
			    FINDING_CERTIFICATE_INVALID, report->name,
			    "the certificate of %s has expired or is not valid yet: clients that verify it cannot log in",
			    report->name);
		findings_set_remedy(expiry,
		    "gaussha tls renew --db %s --apply   # for a certificate of your own: gaussha tls install",
		    database->name);
		if (risks->plain_line != 0)
			findings_set_remedy(
			    findings_raise_on(findings, FINDING_TLS_OPTIONAL,
				report->name,
				"line %u of pg_hba.conf on %s admits clients without TLS that a hostssl rule names",
				risks->plain_line, report->name),
			    "gaussha hba list --db %s   # then remove that rule, or replace it with hostssl",
			    database->name);
	}
}

/* Findings about the nodes' data. */

static void
raise_loss(const struct report *report, struct findings *findings)
{
	const struct lost_wal *lost = &report->lost;
	enum finding_id id = lost->was_allowed ? FINDING_COMMITS_LOST_ALLOWED
					       : FINDING_COMMITS_LOST;
	char from[LSN_TEXT_MAX], to[LSN_TEXT_MAX];
	struct finding *finding;

	if (lost->from.bytes == 0)
		finding = findings_raise_on(findings, id, report->name,
		    "acknowledged commits are lost: the primary is missing the WAL that %s had up to %s",
		    report->name, lsn_text(lost->to, to));
	else
		finding = findings_raise_on(findings, id, report->name,
		    "acknowledged commits are lost: the primary is missing the WAL that %s had from %s up to %s",
		    report->name, lsn_text(lost->from, from),
		    lsn_text(lost->to, to));
	if (report->held == CONTENT_UNSEEN)
		findings_set_remedy(finding,
		    "save the rows from the copy DATADIR.before-TIME on %s, then delete or move all such copies",
		    report->name);
	else
		findings_set_remedy(finding,
		    "save the rows from the data directory of %s",
		    report->name);
}

static void
find_content(const struct database *database, struct moment now,
    struct findings *findings)
{
	struct why keeping = { "" };

	PEERS_EACH_REPORTING (report, &database->peers, now) {
		if (report->lost.to.bytes != 0)
			raise_loss(report, findings);
		else if (report->running && report->survey.has_kept_copy)
			why_set(&keeping, "%s%s%s", keeping.text,
			    keeping.text[0] == '\0' ? "" : ", ", report->name);
		if (report->held != CONTENT_UNSEEN)
			findings_set_remedy(
			    findings_raise_on(findings, FINDING_REBUILD_HELD,
				report->name, "%s is not rebuilt: its data %s",
				report->name,
				decide_overwrite_text(
				    (enum content)report->held)),
			    "copy its data with cp -aL if you need it, then run gaussha rebuild %s",
			    report->name);
	}
	if (keeping.text[0] != '\0')
		findings_raise_on(findings, FINDING_KEPT_COPY, "",
		    "former data is kept on %s: gaussha copy list shows its paths and sizes",
		    keeping.text);
}

static void
find_wal(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct report *primary = peers_primary(&database->peers, now);
	struct wal_forecast forecast;
	struct why loss, remedy;

	if (primary == NULL)
		return;
	wal_forecast_make(&database->peers, &database->wal_limit.names,
	    database->registration.wal_limit != 0, now, &forecast);
	pass_on(findings, FINDING_WAL_KEPT, primary->name,
	    forecast.warning.text, forecast.remedy.text);
	wal_slot_loss_find(&database->peers, now, &loss, &remedy);
	pass_on(findings, FINDING_LOGICAL_SLOTS, "", loss.text, remedy.text);
}

/* Findings about the nodes' hosts and servers. */

static void
find_fallbacks(const struct database *database, struct moment now,
    struct findings *findings)
{
	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (report->fallback.lacking[0] != '\0')
			findings_set_remedy(
			    findings_raise_on(findings,
				FINDING_SETTINGS_FALLBACK, report->name,
				"%s did not start after gaussha set, and was started with the former values of %s",
				report->name, report->fallback.lacking),
			    "gaussha set %.*s=<VALUE> --apply   # or repair %s, whose log has the cause, and run gaussha restart",
			    (int)strcspn(report->fallback.lacking, ", "),
			    report->fallback.lacking, report->name);
}

static void
find_on_host(const struct database *database, const struct report *report,
    struct findings *findings)
{
	const char *name = report->name;
	struct why why;

	if (report->access.problem[0] != '\0')
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_PACKET_FILTER, name,
			"the packet filter has no full effect on %s: %s", name,
			report->access.problem),
		    "nft list tables   # on %s", name);
	if (report->reach.ngateways != 0 && report->reach.nanswering == 0)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_GATEWAY_SILENT, name,
			"no gateway answers %s: it gets no vote of the quorum device if half of the nodes are lost",
			name),
		    "journalctl -u gaussha-quorumd   # on %s", name);
	if (report->defect.kind == DEFECT_NONE ||
	    result_findings_have_defect(database, report))
		return;
	decide_defect_why(&report->defect, name, &why);
	pass_on(findings,
	    report->running ? FINDING_DEFECT : FINDING_DEFECT_WHILE_DOWN, name,
	    why.text, decide_defect_remedy(report->defect.kind));
}

static bool
is_filling(const struct database *database, const struct survey *survey)
{
	unsigned at = database->registration.disk_warning;

	return survey->is_made && at != 0 && survey->used_percent >= at;
}

void
diagnosis_of_disk(const struct database *database, struct why *ret_why)
{
	const struct survey *survey = &database->observer.survey;
	const char *fullest = database->observer.fullest;

	why_set(ret_why, "%s", "");
	if (is_filling(database, survey))
		why_set(ret_why, "the disk of the database is %u %% full%s%s",
		    survey->used_percent, fullest[0] == '\0' ? "" : ": ",
		    fullest);
}

static void
find_on_server(const struct database *database, const struct report *report,
    struct findings *findings)
{
	const struct survey *survey = &report->survey;
	const char *name = report->name;

	if (is_filling(database, survey))
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_DATA_DISK_FILLS, name,
			"the disk of %s is %u %% full%s%s", name,
			survey->used_percent,
			report->fullest[0] == '\0' ? "" : ": ",
			report->fullest),
		    "df -h   # on %s; then free space, or enlarge the disk",
		    name);
	if (report->drain.is_on)
		findings_raise_on(findings, FINDING_DRAINING, name,
		    "%s takes no new writes: a switchover waits for running transactions (%u)",
		    name, report->drain.ntransactions);
	else if (survey->is_read_only && report_is_primary(report))
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_READ_ONLY, name,
			"%s takes no writes: default_transaction_read_only is on",
			name),
		    "gaussha set default_transaction_read_only=off --apply   # if a disk of %s is full, free space instead",
		    name);
	if (report->obstacles.reader[0] != '\0')
		findings_raise_on(findings, FINDING_REPLAY_BLOCKED, name,
		    "replay on %s is blocked by %s: a failover or switchover that needs %s ends it",
		    name, report->obstacles.reader, name);
	if (survey->pending[0] != '\0')
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_RESTART_PENDING, name,
			"settings of %s wait for a restart (gaussha restart): %s",
			name, survey->pending),
		    "gaussha restart");
}

static void
find_on_nodes(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct observer *observer = &database->observer;

	PEERS_EACH_REPORTING (report, &database->peers, now) {
		find_on_host(database, report, findings);
		if (report->running)
			find_on_server(database, report, findings);
	}
	if (observer->pid != 0 && observer->denial.text[0] != '\0')
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_KEEPER_LOGIN,
			own_name(database),
			"the keeper of %s cannot log in: %s",
			own_name(database), observer->denial.text),
		    "journalctl -u gausshad   # on %s; the database's owner must be able to log in at the Unix socket",
		    own_name(database));
}

/* Clients would notice a failover to a node that has other settings or less
 * memory than the primary. */
static void
find_unlike(const struct database *database, struct moment now,
    struct findings *findings)
{
	static struct forecast_facts facts;
	const struct report *primary = peers_primary(&database->peers, now);
	const struct report *next;
	struct why differences;

	outlook_gather(database, now, &facts);
	next = peers_find(&database->peers, decide_forecast(&facts).node, now);
	if (next != NULL && primary != NULL && next != primary &&
	    !decide_fingerprint(&next->survey.fingerprint,
		&primary->survey.fingerprint, &differences))
		findings_raise_on(findings, FINDING_UNLIKE_PRIMARY, next->name,
		    "%s is not equal to %s: %s", next->name, primary->name,
		    differences.text);
}

/* A failover to such a node would admit other clients. */
static void
find_other_rules(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct report *primary = peers_primary(&database->peers, now);

	if (primary == NULL || primary->survey.fingerprint.hba == 0)
		return;
	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (report->running && report->survey.fingerprint.hba != 0 &&
		    report->survey.fingerprint.hba !=
			primary->survey.fingerprint.hba)
			findings_set_remedy(
			    findings_raise_on(findings, FINDING_RULES_DIFFER,
				report->name,
				"%s has other client rules than the primary %s",
				report->name, primary->name),
			    "gaussha hba list   # shows the difference, and the command that removes it");
}

static void
find_old_statement(const struct database *database, struct moment now,
    struct findings *findings)
{
	struct why why;

	syncrep_delay(database, now, &why);
	pass_on(
	    findings, FINDING_OLD_STATEMENT, own_name(database), why.text, "");
}

/* Findings about the cluster. */

static void
find_strangers(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct keeper *keeper = database->keeper;
	struct why sentence, remedy;

	(void)now;
	if (identity_problem(keeper, &sentence, &remedy))
		pass_on(findings, FINDING_FOREIGN_RECORDS, own_name(database),
		    sentence.text, remedy.text);
	pass_on(findings, FINDING_FOREIGN_NODE, "",
	    keeper->links.status.strangers.text,
	    "unless it is a node of a cluster that serves, run pcs cluster destroy there, or switch it off");
}

/* Reports that Pacemaker no longer monitors this node's database. The keeper
 * refreshes a standby's resource by itself. On a primary a refresh interrupts
 * the virtual IP, so it is left to the administrator. */
static void
find_lost_monitor(const struct database *database, struct moment now,
    struct findings *findings)
{
	const char *node = database->registration.node;
	struct why why;

	monitor_watch_why(database, now, &why);
	if (why.text[0] != '\0')
		findings_set_remedy(
		    findings_raise_on(
			findings, FINDING_NOT_MONITORED, node, "%s", why.text),
		    "crm_resource --refresh --resource %s --node %s   # interrupts a primary's address for about a second",
		    database->name, node);
}

static void
find_links(const struct database *database, struct moment now,
    struct findings *findings)
{
	const struct keeper *keeper = database->keeper;
	const char *name = own_name(database);

	(void)now;
	if (links_are_left_out(keeper))
		pass_on(findings, FINDING_NODE_REMOVED, name,
		    links_removal(keeper), "");
	else
		pass_on(findings, FINDING_LINK_TROUBLE, name,
		    links_problem(keeper),
		    keeper->links.status.has_stale_rules
			? "nft delete table inet " RING_FILTER_TABLE
			  "   # on that node"
			: "corosync-cfgtool -n   # on each node, shows its links");
	pass_on(findings, FINDING_LONG_PACKETS_LOST, "", links_narrow(keeper),
	    "ip link set dev INTERFACE mtu BYTES   # on that node, and in its network settings; or raise the MTU of the switch port or tunnel");
	pass_on(findings, FINDING_CONNECTIONS_UNSHARED, name,
	    keeper->tcp_sharing.warning.text, "");
}

/*
 * Returns true if the quorum device still has a vote although the number of
 * nodes is odd now. A new node does not count toward a majority until the
 * keepers have once formed a majority (a view) with it, so a pair that has just
 * got a third node still depends on the device's vote.
 */
static bool
has_surplus_vote(const struct view *view)
{
	const struct partition_verdict *verdict = &view->verdict;

	return !view_is_active(view) && verdict->has_device &&
	       verdict->is_gateway && verdict->nvoters > 1 &&
	       verdict->nvoters % 2 == 1 &&
	       view->group.nnodes == verdict->nvoters;
}

static void
find_votes(const struct database *database, struct moment now,
    struct findings *findings)
{
	(void)now;
	if (has_surplus_vote(&database->view))
		findings_raise_on(findings, FINDING_SURPLUS_VOTE, "",
		    "the quorum device still has the vote for an even number of nodes: run gaussha quorum enable --gateway ADDRESS on every node");
	if (database->not_exclusive != NULL &&
	    database->not_exclusive[0] != '\0')
		findings_raise_on(findings, FINDING_QUORUM_NOT_EXCLUSIVE, "",
		    "two parts of the cluster could be quorate at the same time: %s",
		    database->not_exclusive);
}

static void
find_export_error(const struct database *database, struct moment now,
    struct findings *findings)
{
	const char *problem = database->metadatabase_export.problem.text;

	(void)now;
	if (metadatabase_export_is_wanted(database) && problem[0] != '\0')
		findings_raise_on(findings, FINDING_METADATABASE,
		    own_name(database),
		    "the metadatabase gets no events from this node, %ld waiting: %s",
		    (long)metadatabase_export_backlog(database), problem);
}

/* The functions that add findings, in the order in which the status shows
 * them. */
static void (*const finders[])(const struct database *database,
    struct moment now, struct findings *findings) = {
	find_unsafe_failover,
	region_findings_add,
	maintenance_add_findings,
	find_content,
	find_wait,
	find_staying_primary,
	find_ports,
	result_findings_add,
	file_watch_add_findings,
	find_fallbacks,
	find_tls_off,
	find_tls_risks,
	find_strangers,
	find_on_nodes,
	find_unlike,
	find_other_rules,
	find_wal,
	backup_findings_add,
	outlook_add_findings,
	find_old_statement,
	find_lost_monitor,
	find_links,
	find_votes,
	find_export_error,
	find_single_copy,
};

static bool
has_property(const void *keeper, const char *name)
{
	const char *value = snapshot_property(keeper, name);

	return value != NULL && value[0] != '\0';
}

void
diagnosis_make(const struct database *database, struct moment now,
    struct findings *ret_findings)
{
	ret_findings->n = 0;
	for (size_t i = 0; i < sizeof(finders) / sizeof(finders[0]); i++)
		finders[i](database, now, ret_findings);
	findings_mark_accepted(ret_findings, has_property, database->keeper);
}

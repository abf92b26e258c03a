/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/service_findings.h"

#include "keeper/database.h"
#include "keeper/services/group/peers.h"
#include "keeper/services/group/port_results.h"
#include "keeper/services/group/report.h"
#include "lib/text.h"
#include "protocol/findings.h"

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
find_ports(
    const struct peers *peers, struct moment now, struct findings *findings)
{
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
find_wait(
    const struct peers *peers, struct moment now, struct findings *findings)
{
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
	if (trouble->kind == TROUBLE_STALL)
		return "check the storage of all nodes; writes continue when it does";
	return "correct that on the primary or on a standby; crm_mon -1 shows details";
}

static void
find_staying_primary(
    const struct peers *peers, struct moment now, struct findings *findings)
{
	PEERS_EACH_REPORTING (report, peers, now) {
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

static void
find_risks(const char *database, const struct report *report,
    struct findings *findings)
{
	const struct tls_risks *risks = &report->tls;
	struct finding *expiry = NULL;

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
	    database);
	if (risks->plain_line != 0)
		findings_set_remedy(
		    findings_raise_on(findings, FINDING_TLS_OPTIONAL,
			report->name,
			"line %u of pg_hba.conf on %s admits clients without TLS that a hostssl rule names",
			risks->plain_line, report->name),
		    "gaussha hba list --db %s   # then remove that rule, or replace it with hostssl",
		    database);
}

void
service_findings_add(const struct database *database, struct moment now,
    struct findings *findings)
{
	find_wait(&database->peers, now, findings);
	find_staying_primary(&database->peers, now, findings);
	find_ports(&database->peers, now, findings);
}

void
service_findings_add_tls(const struct database *database, struct moment now,
    struct findings *findings)
{
	find_tls_off(database, now, findings);
	PEERS_EACH_REPORTING (report, &database->peers, now)
		if (report->running)
			find_risks(database->name, report, findings);
}

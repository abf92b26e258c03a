/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_check.h"

#include <string.h>

#include "cli/check/decide_sbd.h"
#include "cpg/decide_device_votes.h"

static const char subject[] = "corosync";

#define SYNC_TIMEOUT_MAX 3000

/* Corosync should tolerate at least this many consecutive losses of the token,
 * or of a link's pings. */
#define RETRANSMITS_MIN 10
#define PINGS_MIN       4

static bool
has_device(const struct check_corosync *corosync)
{
	return corosync->device[0] != '\0';
}

static bool
has_gateway(const struct check_corosync *corosync)
{
	return strcmp(corosync->device, "gateway") == 0;
}

int64_t
decide_check_corosync_lease_ms(const struct check_corosync *corosync)
{
	return corosync->is_known ? check_corosync_times(corosync).lease_ms : 0;
}

/* Reports an expected_votes that is too low, for example because it is older
 * than the quorum device.  It is not needed: corosync counts the votes in
 * nodelist itself. */
static void
check_expected_votes(
    const struct check_corosync *corosync, struct findings *findings)
{
	long expected = corosync->expected_votes;
	long device = !has_device(corosync)        ? 0
		      : corosync->device_votes < 0 ? 1
						   : corosync->device_votes;

	if (expected == 0 || expected >= (long)corosync->nnodes + device)
		return;
	findings_type(
	    findings_add(findings, SEVERITY_FAULT, subject,
		"expected_votes is %ld, and the nodes%s have %ld votes: %s",
		expected, device > 0 ? " and the quorum device" : "",
		(long)corosync->nnodes + device,
		device > 0 && expected - device < 2
		    ? "corosync will not start again with it"
		    : "less than a majority could be quorate"),
	    "in /etc/corosync/corosync.conf, quorum: remove expected_votes; then pcs cluster sync && pcs cluster reload corosync");
}

static void
check_names(const struct check_corosync *corosync, struct findings *findings)
{
	if (corosync->nnameless == 0)
		return;
	findings_type(
	    findings_add(findings, SEVERITY_FAULT, subject,
		"%u of %u nodes of corosync.conf have no name: fence_gaussha lists their addresses, which Pacemaker does not know, so they cannot be fenced",
		corosync->nnameless, corosync->nnodes),
	    "in /etc/corosync/corosync.conf, nodelist, each node: name: as crm_node -l has it; then pcs cluster sync && pcs cluster reload corosync");
}

/* Reports a new node that Pacemaker takes for a removed one with the same node
 * id.  The keepers remove the old name once the new node has left. */
static void
check_mistaken(const struct check_corosync *corosync, struct findings *findings)
{
	const char *node = corosync->mistaken, *old = corosync->mistaken_for;

	if (node[0] == '\0')
		return;
	findings_type(
	    findings_add(findings, SEVERITY_FAULT, subject,
		"%s has the node id of %s, which was removed, and Pacemaker takes it for %s: %s stays pending",
		node, old, old, node),
	    "pcs cluster stop & sleep 2; pcs cluster kill; wait   # on %s; when crm_node -l does not show %s any more, on %s: pcs cluster start",
	    node, old, node);
}

/* Checks that every node has one vote, as the keepers and gaussha-quorumd
 * assume. */
static void
check_votes(const struct check_corosync *corosync, struct findings *findings)
{
	if (!corosync->has_provider)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, subject,
			"it counts no votes: no node has quorum, and nothing is started"),
		    "in /etc/corosync/corosync.conf, quorum: provider: corosync_votequorum; then pcs cluster sync && pcs cluster stop --all && pcs cluster start --all");
	if (corosync->votes[0] != '\0')
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, subject,
			"a node has %s votes instead of one: without it the others may have no quorum",
			corosync->votes),
		    "in /etc/corosync/corosync.conf, nodelist: remove quorum_votes; then pcs cluster sync && pcs cluster reload corosync");
}

static bool
lacks_node(const struct check_facts *facts)
{
	for (unsigned i = 0; i < facts->cluster.cib.ndatabases; i++)
		if (facts->databases[i].npeers -
			facts->databases[i].region.npeers >=
		    facts->corosync.nnodes)
			return true;
	return false;
}

void
decide_check_corosync_prefer_node(
    const struct check_facts *facts, struct finding *finding)
{
	char other[REMEDY_MAX];

	if (finding == NULL || facts->corosync.nnodes == 0 ||
	    !lacks_node(facts))
		return;
	memcpy(other, finding->remedy, sizeof(other));
	findings_type(finding,
	    "gaussha add NODE=ADDRESS --apply   # if no node is to be added: %s",
	    other);
}

/* Returns true if two nodes have no quorum device, but the database's
 * replconninfo names a third node. Then the remedy is to add that node, and pcs
 * removes two_node. */
bool
decide_check_corosync_awaits_node(const struct check_facts *facts)
{
	const struct check_corosync *corosync = &facts->corosync;

	return corosync->nnodes == 2 && !has_device(corosync) &&
	       lacks_node(facts);
}

/* An even number of nodes needs a quorum device. */
static void
report_no_device(const struct check_facts *facts, struct findings *findings)
{
	unsigned nnodes = facts->corosync.nnodes;
	struct finding *finding;

	if (decide_check_corosync_awaits_node(facts))
		finding = findings_add(findings, SEVERITY_FAULT, subject,
		    "2 nodes and no quorum device, but replconninfo names a third node: the cluster tolerates no failure until that node is added");
	else
		finding = findings_add(findings,
		    nnodes == 2 ? SEVERITY_FAULT : SEVERITY_WARNING, subject,
		    "%u nodes and no quorum device: half of them stop when the other half fails",
		    nnodes);
	findings_type(finding, "gaussha quorum enable --gateway ADDRESS");
	decide_check_corosync_prefer_node(facts, finding);
}

/* Suggests to set two_node to 0, which corosync applies immediately.  Some
 * versions ignore it if the line is removed instead. */
static void
check_two_node(const struct check_corosync *corosync, struct findings *findings)
{
	if (corosync->two_node)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, subject,
			"two_node lets two parts of a cluster be quorate at the same time: a node that is alone must not continue"),
		    "in /etc/corosync/corosync.conf, quorum: two_node: 0; then pcs cluster sync && pcs cluster reload corosync");
}

/* Reports features of votequorum that allow two quorate parts.  Corosync reads
 * their settings only when it starts. */
static void
check_features(const struct check_corosync *corosync, struct findings *findings)
{
	const struct {
		bool is_set;
		const char *name;
	} features[] = {
		{ corosync->auto_tie_breaker, "auto_tie_breaker" },
		{ corosync->last_man_standing, "last_man_standing" },
		{ corosync->allow_downscale, "allow_downscale" },
	};

	for (size_t i = 0; i < sizeof(features) / sizeof(features[0]); i++)
		if (features[i].is_set)
			findings_type(
			    findings_add(findings, SEVERITY_FAULT, subject,
				"%s lets two parts of a cluster be quorate at the same time: a node that is alone must not continue",
				features[i].name),
			    "in /etc/corosync/corosync.conf, quorum: remove %s; then pcs cluster sync; when the service may be interrupted: pcs cluster stop --all && pcs cluster start --all",
			    features[i].name);
}

/* The command sets the votes, and also starts a device that does not run. */
static void
type_enable(const struct check_corosync *corosync, struct finding *finding)
{
	findings_type(finding,
	    "gaussha quorum enable --gateway \"%s\"%s%s   # on every node; it sets votes: %u",
	    corosync->gateways[0] != '\0' ? corosync->gateways : "ADDRESS",
	    corosync->relay[0] != '\0' ? " --relay " : "", corosync->relay,
	    decide_device_votes(corosync->nnodes));
}

void
decide_check_corosync_prefer_votes(
    const struct check_facts *facts, struct finding *finding)
{
	const struct check_corosync *corosync = &facts->corosync;

	if (has_gateway(corosync) && facts->keeper.lacks_majority &&
	    facts->keeper.nonline == corosync->nnodes &&
	    corosync->device_votes >
		(long)decide_device_votes(corosync->nnodes))
		type_enable(corosync, finding);
}

static void
check_device_votes(const struct check_facts *facts, struct findings *findings)
{
	const struct check_corosync *corosync = &facts->corosync;
	long votes = (long)decide_device_votes(corosync->nnodes);
	struct finding *finding;

	if (corosync->device_votes == votes)
		return;
	finding = findings_add(findings,
	    corosync->device_votes == 1 ? SEVERITY_WARNING : SEVERITY_FAULT,
	    subject, "the quorum device has %s of votes for %u nodes%s",
	    corosync->device_votes < 0 ? "no number" : "a wrong number",
	    corosync->nnodes,
	    corosync->device_votes < 0
		? ": with the default, one node of four would be quorate"
		: "");
	type_enable(corosync, finding);
	if (corosync->device_votes ==
	    (long)decide_device_votes(corosync->nnodes + 1))
		decide_check_corosync_prefer_node(facts, finding);
}

/* Checks the settings of the quorum device, since votequorum's defaults do not
 * suit gaussha-quorumd. */
static void
check_device(const struct check_corosync *corosync, struct findings *findings)
{
	if (corosync->sync_timeout_ms > SYNC_TIMEOUT_MAX)
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, subject,
			"the cluster may pause for sync_timeout = %ld ms at every membership change, until the quorum device answers",
			corosync->sync_timeout_ms),
		    "in /etc/corosync/corosync.conf, quorum, device: sync_timeout: 2000; then pcs cluster sync && pcs cluster reload corosync");
	if (corosync->wait_for_all != KNOWN_NO)
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, subject,
			"wait_for_all is not set to 0: after a full stop a healthy majority would wait for every node"),
		    "in /etc/corosync/corosync.conf, quorum: wait_for_all: 0; then pcs cluster sync && pcs cluster reload corosync");
}

static void
check_sbd(const struct check_corosync *corosync, struct findings *findings)
{
	struct why why;

	if (decide_sbd_allows(
		corosync->sbd_watchdog_s, corosync->sync_timeout_ms, &why))
		return;
	findings_type(
	    findings_add(findings, SEVERITY_FAULT, subject, "%s", why.text),
	    "in /etc/sysconfig/sbd or /etc/default/sbd: SBD_WATCHDOG_TIMEOUT, or in /etc/corosync/corosync.conf, quorum, device: sync_timeout: 2000; on every node, then stop and start the cluster");
}

static void
check_section(const struct check_corosync *corosync, struct findings *findings)
{
	if (corosync->objection.text[0] != '\0')
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, subject,
			"the quorum device gives half of the nodes no vote: %s",
			corosync->objection.text),
		    "gaussha quorum enable --gateway ADDRESS  # on every node");
	if (corosync->hint.text[0] != '\0')
		findings_add(findings, SEVERITY_WARNING, subject,
		    "the quorum device warns: %s", corosync->hint.text);
}

/* Reports whether the gateway can relay messages between the nodes.  If two
 * nodes lose contact but both reach the gateway, that lets exactly one of them
 * give up. */
static void
check_relay(const struct check_facts *facts, struct findings *findings)
{
	const char *relay = facts->gateway.relay;

	if (facts->corosync.nnodes % 2 == 1 || relay[0] == '\0' ||
	    strcmp(relay, "not tried") == 0)
		return;
	if (strcmp(relay, "works") == 0)
		findings_add(findings, SEVERITY_OK, subject,
		    "the gateway relays between the nodes");
	else
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, subject,
			"the gateway as a relay between the nodes: %s; two nodes that lose contact while both reach it are less protected",
			relay),
		    "let the gateway route packets back to the same network, or accept this");
}

static void
check_gateway(const struct check_facts *facts, struct findings *findings)
{
	const struct check_gateway *gateway = &facts->gateway;

	if (!facts->corosync.runs || !facts->cluster.is_there)
		return;
	if (gateway->is_late)
		findings_add(findings, SEVERITY_WARNING, subject,
		    "Pacemaker timed out: it is unknown whether the gateway answers");
	else if (!gateway->is_told)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, subject,
			"the quorum device (gaussha-quorumd) does not report whether the gateway answers"),
		    "systemctl enable --now gaussha-quorumd; its log: journalctl -u gaussha-quorumd");
	else if (gateway->nanswering == 0)
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, subject,
			"no gateway answers: a node that is left alone stops"),
		    "ping it; or on every node gaussha quorum enable --gateway ADDRESS, with another");
	else
		findings_add(findings, SEVERITY_OK, subject,
		    "gateways that answer: %u", gateway->nanswering);
	check_relay(facts, findings);
}

static void
check_quorum(const struct check_facts *facts, struct findings *findings)
{
	const struct check_corosync *corosync = &facts->corosync;

	if (!decide_check_corosync_awaits_node(facts))
		check_two_node(corosync, findings);
	check_votes(corosync, findings);
	check_features(corosync, findings);
	check_expected_votes(corosync, findings);
	if (has_gateway(corosync)) {
		check_device_votes(facts, findings);
		check_device(corosync, findings);
		check_sbd(corosync, findings);
		check_section(corosync, findings);
		check_gateway(facts, findings);
	} else if (!has_device(corosync) && corosync->nnodes % 2 == 0)
		report_no_device(facts, findings);
}

static void
check_loss(const struct check_corosync *corosync, struct findings *findings)
{
	bool is_known = corosync->ping_interval_ms > 0;

	if (!is_known || (corosync->retransmits >= RETRANSMITS_MIN &&
			     corosync->ping_timeout_ms >=
				 PINGS_MIN * corosync->ping_interval_ms))
		return;
	findings_type(
	    findings_add(findings, SEVERITY_NOTE, subject,
		"a network that loses packets, for example because of a bad cable, would interrupt the membership again and again, and with it the service"),
	    "in /etc/corosync/corosync.conf, totem: link_mode: active; token_retransmits_before_loss_const: 10; interface { linknumber: 0; knet_ping_interval: 200; knet_ping_timeout: 800; knet_pong_count: 1 }, each on its own line; then pcs cluster sync && pcs cluster reload corosync");
}

static void
check_links(const struct check_corosync *corosync, struct findings *findings)
{
	if (corosync->nlinks < 2)
		findings_type(
		    findings_add(findings, SEVERITY_NOTE, subject,
			"it has one link: when that network fails, so does the cluster"),
		    "pcs cluster link add NODE=ADDRESS...");
	if (!corosync->is_encrypted)
		findings_type(
		    findings_add(findings, SEVERITY_WARNING, subject,
			"it is not encrypted: any host that can send to its network can impersonate a keeper"),
		    "pcs cluster config update crypto cipher=aes256 hash=sha256");
}

void
decide_check_corosync(
    const struct check_facts *facts, struct findings *findings)
{
	const struct check_corosync *corosync = &facts->corosync;

	if (corosync->refusal.text[0] != '\0')
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, subject,
			"it will not start with its corosync.conf: %s",
			corosync->refusal.text),
		    "corosync -t   # until it reports no error");
	if (!corosync->is_known && corosync->refusal.text[0] != '\0')
		return;
	if (!corosync->is_known) {
		findings_type(
		    findings_add(findings, SEVERITY_FAULT, subject,
			"there is no cluster here yet, or /etc/corosync/corosync.conf cannot be read"),
		    "gaussha create NODE...   # on one node; where a database with standbys already runs: gaussha adopt");
		return;
	}
	if (corosync->is_late)
		findings_add(findings, SEVERITY_FAULT, subject,
		    "corosync-cmapctl timed out: the host is busy, or corosync hangs");
	else if (!corosync->runs)
		findings_type(findings_add(findings, SEVERITY_FAULT, subject,
				  "it does not run here"),
		    "pcs cluster start");
	check_names(corosync, findings);
	check_mistaken(corosync, findings);
	decide_check_tolerance(facts, findings);
	check_quorum(facts, findings);
	check_loss(corosync, findings);
	check_links(corosync, findings);
}

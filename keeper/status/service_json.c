/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/service_json.h"

#include "keeper/replication/port_results.h"
#include "keeper/status/warning_json.h"
#include "lib/json.h"
#include "lib/why.h"

/* Lists the nodes that have found this state. Returns false if there are none.
 */
static bool
list_probers(const struct peers *peers, const struct report *target,
    enum port_kind kind, enum port_state state, struct moment now,
    struct why *ret_names)
{
	ret_names->text[0] = '\0';
	PEERS_EACH_HEARD (from, peers, now)
		if (port_results_get(peers, from, target->node, kind) == state)
			why_set(ret_names, "%s%s%s", ret_names->text,
			    ret_names->text[0] == '\0' ? "" : ", ", from->name);
	return ret_names->text[0] != '\0';
}

/* Returns false if no probe of the port has failed. */
static bool
describe_replication_port(const struct peers *peers,
    const struct report *target, struct moment now, struct warning *ret_warning)
{
	struct why names;

	ret_warning->is_fault = true;
	if (list_probers(
		peers, target, PORT_REPLICATION, PORT_CLOSED, now, &names)) {
		why_set(&ret_warning->sentence,
		    "%s cannot reach the replication port %u of %s", names.text,
		    target->ha_port, target->name);
		why_set(&ret_warning->remedy,
		    "open TCP port %u of %s for the other nodes, in the firewalls at both ends",
		    target->ha_port, target->ha_host);
		return true;
	}
	if (!list_probers(
		peers, target, PORT_REPLICATION, PORT_LOSES_LONG, now, &names))
		return false;
	why_set(&ret_warning->sentence,
	    "long packets from %s do not reach the replication port %u of %s",
	    names.text, target->ha_port, target->name);
	why_set(&ret_warning->remedy,
	    "set the same MTU on all interfaces and switches on the way to %s",
	    target->ha_host);
	return true;
}

/* A site may open this port to its clients only. So a closed one is a fault
 * only if that of another node is open. */
static void
describe_client_port(const struct peers *peers, const struct report *target,
    struct moment now, struct warning *ret_warning)
{
	struct why names;

	(void)list_probers(
	    peers, target, PORT_CLIENTS, PORT_CLOSED, now, &names);
	why_set(&ret_warning->sentence,
	    "%s cannot reach the clients' port %u of %s: clients may be locked out%s",
	    names.text, target->service.client_port, target->name,
	    report_is_primary(target) ? "" : " if it takes over");
	why_set(&ret_warning->remedy,
	    "open TCP port %u in the firewall of %s, and check that listen_addresses has %s",
	    target->service.client_port, target->name, target->ha_host);
	ret_warning->is_fault =
	    port_results_is_worse(peers, target->node, PORT_CLIENTS, now);
}

/* Returns true if a standby has no stream, and fails to reach the primary. */
static bool
locks_out_standby(
    const struct peers *peers, const struct report *primary, struct moment now)
{
	PEERS_EACH_HEARD (from, peers, now)
		if (!from->receiving && !from->cascaded &&
		    port_results_is_failure(port_results_get(
			peers, from, primary->node, PORT_REPLICATION)))
			return true;
	return false;
}

static void
print_ports(struct json *json, const struct peers *peers, struct moment now,
    void (*print)(struct json *json, const struct warning *warning))
{
	struct warning warning;

	PEERS_EACH_HEARD (target, peers, now) {
		if (target->service.client_port == 0)
			continue;
		if ((port_results_is_unreachable(
			 peers, target->node, PORT_REPLICATION, now) ||
			(report_is_primary(target) &&
			    locks_out_standby(peers, target, now))) &&
		    describe_replication_port(peers, target, now, &warning))
			print(json, &warning);
		if (port_results_is_unreachable(
			peers, target->node, PORT_CLIENTS, now)) {
			describe_client_port(peers, target, now, &warning);
			print(json, &warning);
		}
	}
}

/* Returns why the standby cannot stream, or NULL if nothing is known. */
static const char *
hindrance_of(const struct peer *peer, struct moment now)
{
	if (peers_presence(peer, now) != PEERS_HEARD)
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

static void
describe_missing_wal(const struct peers *peers, const struct report *primary,
    struct moment now, struct warning *ret_warning)
{
	const struct service_state *service = &primary->service;

	if (describe_replication_port(peers, primary, now, ret_warning))
		return;
	if (service->cause == WAIT_TOO_FEW)
		why_set(&ret_warning->sentence,
		    "too few standbys stream from the replication port %u (%u of %u needed)",
		    primary->ha_port, service->nstreaming, service->nneeded);
	else
		why_set(&ret_warning->sentence,
		    "the standbys do not confirm the WAL from the replication port %u",
		    primary->ha_port);
	why_set(&ret_warning->remedy,
	    "start or repair a standby; if the standbys run, check their logs and disks, and the firewall and MTU on the way to %s",
	    primary->name);
}

static void
describe_wait(const struct peers *peers, const struct report *primary,
    struct moment now, struct warning *ret_warning)
{
	struct why *sentence = &ret_warning->sentence;

	switch (primary->service.cause) {
	case WAIT_TOO_FEW:
	case WAIT_FLUSH:
		describe_missing_wal(peers, primary, now, ret_warning);
		add_hindrances(peers, now, sentence);
		break;
	case WAIT_NOT_ALLOWED:
		why_set(sentence,
		    "the keepers have not allowed %s to acknowledge commits",
		    primary->name);
		why_set(&ret_warning->remedy,
		    "journalctl -u gausshad   # on %s", primary->name);
		break;
	case WAIT_REPLAY:
		why_set(sentence,
		    "synchronous_commit is remote_apply, and the standbys have not replayed the WAL");
		why_set(&ret_warning->remedy,
		    "resume the standbys' replay, or set synchronous_commit=on");
		break;
	default:
		why_set(sentence, "this release does not know the cause");
		why_set(&ret_warning->remedy, "gaussha status   # on %s",
		    primary->name);
	}
	if (primary->service.hands_over)
		why_set(sentence, "%s; %s hands over", sentence->text,
		    primary->name);
	why_prefix(sentence, "writes wait");
	ret_warning->is_fault = true;
}

static void
print_remark(struct json *json, const struct warning *warning)
{
	json_text(json, NULL, warning->sentence.text);
}

static unsigned
count_unreachable(const struct peers *peers, struct moment now)
{
	unsigned n = 0;

	PEERS_EACH_HEARD (target, peers, now)
		for (enum port_kind kind = 0; kind < PORT_KINDS; kind++)
			n += port_results_is_unreachable(
			    peers, target->node, kind, now);
	return n;
}

void
service_json_print(
    struct json *json, const struct peers *peers, struct moment now)
{
	const struct report *primary = peers_primary(peers, now);
	bool waits = primary != NULL && primary->service.cause != WAIT_NONE;
	struct warning wait = { 0 };

	if (waits)
		describe_wait(peers, primary, now, &wait);
	json_open(json, "service", '{');
	/* Keepers before 0.6.0 report neither their port nor a wait. */
	if (primary != NULL && primary->service.client_port != 0)
		json_number(
		    json, "writes_waiting_s", primary->service.waited_s);
	json_text(json, "sentence", wait.sentence.text);
	json_number(json, "ports_unreachable", count_unreachable(peers, now));
	json_open(json, "warnings", '[');
	if (waits)
		warning_json_print(json, &wait);
	print_ports(json, peers, now, warning_json_print);
	json_close(json, ']');
	json_close(json, '}');
}

void
service_json_print_remarks(
    struct json *json, const struct peers *peers, struct moment now)
{
	print_ports(json, peers, now, print_remark);
}

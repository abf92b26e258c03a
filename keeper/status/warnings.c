/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/status/warnings.h"

#include <stdio.h>

#include "gauss/decide_overwrite.h"
#include "keeper/database.h"
#include "keeper/keeper.h"
#include "keeper/lease/maintenance.h"
#include "keeper/links.h"
#include "keeper/pacemaker/monitor_watch.h"
#include "keeper/peers.h"
#include "keeper/promotion/decide_forecast.h"
#include "keeper/replication/port_watch.h"
#include "keeper/replication/syncrep.h"
#include "keeper/replication/wal_limit.h"
#include "keeper/report.h"
#include "keeper/status/loss_status.h"
#include "lib/json.h"
#include "lib/why.h"

struct warning {
	struct why sentence, remedy;
	bool is_fault;
};

/* Adds an object to an open array. */
static void
print_warning(struct json *json, const struct warning *warning)
{
	json_open(json, NULL, '{');
	json_text(json, "sentence", warning->sentence.text);
	json_text(json, "remedy", warning->remedy.text);
	json_flag(json, "fault", warning->is_fault);
	json_close(json, '}');
}

static void
describe_loss(const struct report *report, struct warning *ret_warning)
{
	const struct lost_wal *lost = &report->lost;
	char from[LSN_TEXT_MAX] = "", to[LSN_TEXT_MAX];

	if (lost->from.bytes != 0)
		(void)lsn_text(lost->from, from);
	why_set(&ret_warning->sentence,
	    "acknowledged commits are lost: the primary is missing the WAL that %s had %s%s%sup to %s",
	    report->name, from[0] == '\0' ? "" : "from ", from,
	    from[0] == '\0' ? "" : " ", lsn_text(lost->to, to));
	why_set(&ret_warning->remedy,
	    "save the rows from the copy DATADIR.before-TIME on %s, then delete or move all such copies",
	    report->name);
	if (report->held != CONTENT_UNSEEN)
		why_set(&ret_warning->remedy,
		    "save the rows from the data directory of %s",
		    report->name);
	ret_warning->is_fault = !lost->was_allowed;
}

static void
describe_held_rebuild(const struct report *report, struct warning *ret_warning)
{
	why_set(&ret_warning->sentence, "%s is not rebuilt: its data %s",
	    report->name, decide_overwrite_text((enum content)report->held));
	why_set(&ret_warning->remedy,
	    "copy its data with cp -aL if you need it, then run gaussha rebuild %s",
	    report->name);
	ret_warning->is_fault = true;
}

static void
print_content_warnings(struct json *json, const struct peers *peers,
    struct moment now,
    void (*print)(struct json *json, const struct warning *warning))
{
	struct warning warning;

	PEERS_EACH_REPORTING (report, peers, now) {
		if (report->lost.to.bytes != 0) {
			describe_loss(report, &warning);
			print(json, &warning);
		}
		if (report->held != CONTENT_UNSEEN) {
			describe_held_rebuild(report, &warning);
			print(json, &warning);
		}
	}
}

static void
print_remark_with_remedy(struct json *json, const struct warning *warning)
{
	struct why why;

	why_set(&why, "%.250s; %.250s", warning->sentence.text,
	    warning->remedy.text);
	json_text(json, NULL, why.text);
}

void
warnings_print_content(
    struct json *json, const struct peers *peers, struct moment now)
{
	json_open(json, "content", '{');
	json_open(json, "warnings", '[');
	print_content_warnings(json, peers, now, print_warning);
	json_close(json, ']');
	json_close(json, '}');
}

/* Adds the warnings about content as sentences to an open array. */
static void
print_content_remarks(
    struct json *json, const struct peers *peers, struct moment now)
{
	struct why why;

	print_content_warnings(json, peers, now, print_remark_with_remedy);
	PEERS_EACH_REPORTING (report, peers, now) {
		if (!report->running || !report->survey.has_kept_copy ||
		    report->lost.to.bytes != 0)
			continue;
		why_set(&why,
		    "%s has former data beside its data directory, with \".before-\" and a time in the name: gaussha copy open reads it; delete it when you no longer need it",
		    report->name);
		json_text(json, NULL, why.text);
	}
}

void
warnings_print_defect(struct json *json, const struct report *report)
{
	enum defect_kind kind = report->defect.kind;
	struct why why;

	json_flag(json, "could_serve",
	    report->running && !report->sick &&
		!decide_defect_harms_clients(kind));
	if (kind == DEFECT_NONE)
		return;
	decide_defect_why(&report->defect, report->name, &why);
	json_open(json, "defect", '{');
	json_text(json, "kind", decide_defect_text(kind));
	json_text(json, "cause", report->defect.cause);
	json_text(json, "sentence", why.text);
	json_text(json, "remedy", decide_defect_remedy(kind));
	json_flag(json, "prevents_start", decide_defect_prevents_start(kind));
	json_close(json, '}');
}

/* Adds the cause and the remedy to a list of remarks, if there is a defect. */
static void
print_defect_remark(struct json *json, const struct report *report)
{
	char text[2 * WHY_MAX];
	struct why why;

	if (report->defect.kind == DEFECT_NONE)
		return;
	decide_defect_why(&report->defect, report->name, &why);
	snprintf(text, sizeof(text), "%s; %s", why.text,
	    decide_defect_remedy(report->defect.kind));
	json_text(json, NULL, text);
}

/* Lists the nodes that have found this state. Returns false if there are none.
 */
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
	PEERS_EACH_REPORTING (from, peers, now)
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

	PEERS_EACH_REPORTING (target, peers, now) {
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

static void
print_fallbacks(struct json *json, const struct peers *peers, struct moment now,
    void (*print)(struct json *json, const struct warning *warning))
{
	struct warning warning = { .is_fault = true };

	PEERS_EACH_REPORTING (report, peers, now) {
		if (report->fallback.lacking[0] == '\0')
			continue;
		why_set(&warning.sentence,
		    "%s did not start after gaussha set, and was started with the former values of %s",
		    report->name, report->fallback.lacking);
		why_set(&warning.remedy,
		    "gaussha set NAME=VALUE --apply   # or repair %s, whose log has the cause, and run gaussha restart",
		    report->name);
		print(json, &warning);
	}
}

static void
print_strangers(struct json *json, const struct keeper *keeper,
    void (*print)(struct json *json, const struct warning *warning))
{
	struct warning warning = { .is_fault = true };

	if (identity_trouble(keeper, &warning.sentence, &warning.remedy))
		print(json, &warning);
	warning = (struct warning){
		.sentence = keeper->links.status.strangers,
		.remedy = { "unless it is a node of the cluster that serves, run pcs cluster destroy there, or switch it off" }
	};
	if (warning.sentence.text[0] != '\0')
		print(json, &warning);
}

static unsigned
count_unreachable(const struct peers *peers, struct moment now)
{
	unsigned n = 0;

	PEERS_EACH_REPORTING (target, peers, now)
		for (enum port_kind kind = 0; kind < PORT_KINDS; kind++)
			n += port_results_is_unreachable(
			    peers, target->node, kind, now);
	return n;
}

void
warnings_print_service(struct json *json, const struct keeper *keeper,
    const struct peers *peers, struct moment now)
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
		print_warning(json, &wait);
	print_ports(json, peers, now, print_warning);
	print_fallbacks(json, peers, now, print_warning);
	print_strangers(json, keeper, print_warning);
	json_close(json, ']');
	json_close(json, '}');
}

/* Adds the warnings about ports to an open array. */
static void
print_port_remarks(
    struct json *json, const struct peers *peers, struct moment now)
{
	print_ports(json, peers, now, print_remark);
}

void
warnings_find_wal(const struct database *database, struct moment now,
    struct wal_warnings *ret_found)
{
	wal_forecast_make(&database->peers, &database->wal_limit.names,
	    database->registration.wal_limit != 0, now, &ret_found->forecast);
	wal_slot_loss_find(
	    &database->peers, now, &ret_found->loss, &ret_found->loss_remedy);
}

static void
print_wal_warning(
    struct json *json, const struct why *what, const struct why *remedy)
{
	if (what->text[0] == '\0')
		return;
	json_open(json, NULL, '{');
	json_text(json, "sentence", what->text);
	json_text(json, "remedy", remedy->text);
	json_close(json, '}');
}

void
warnings_print_wal(struct json *json, const struct wal_warnings *found)
{
	json_open(json, "wal", '{');
	json_number(json, "slot_mb", found->forecast.slot_mb);
	if (found->forecast.full_in_s >= 0)
		json_number(json, "full_in_s", found->forecast.full_in_s);
	json_open(json, "warnings", '[');
	print_wal_warning(
	    json, &found->forecast.warning, &found->forecast.remedy);
	print_wal_warning(json, &found->loss, &found->loss_remedy);
	json_close(json, ']');
	json_close(json, '}');
}

/* Adds the warnings about WAL to an open array. */
static void
print_wal_remarks(struct json *json, const struct wal_warnings *found)
{
	if (found->forecast.warning.text[0] != '\0')
		json_text(json, NULL, found->forecast.warning.text);
	if (found->loss.text[0] != '\0')
		json_text(json, NULL, found->loss.text);
}

/* A busy archive_command can be late for a while. */
#define ARCHIVE_LATE_S 300

static bool
is_filling(const struct database *database, const struct survey *survey)
{
	unsigned at = database->registration.disk_warning;

	return survey->is_made && at != 0 && survey->used_percent >= at;
}

void
warnings_of_disk(const struct database *database, struct why *ret_why)
{
	const struct survey *survey = &database->observer.survey;
	const char *fullest = database->observer.fullest;

	why_set(ret_why, "%s", "");
	if (is_filling(database, survey))
		why_set(ret_why, "the disk of the database is %u %% full%s%s",
		    survey->used_percent, fullest[0] == '\0' ? "" : ": ",
		    fullest);
}

/* A primary that cannot archive keeps all its WAL until the disk is full. */
static void
print_archive(struct json *json, const struct report *report)
{
	const struct wal_archive *archive = &report->survey.archive;
	struct why why;

	if (archive->late_s < ARCHIVE_LATE_S)
		return;
	why_set(&why,
	    "%s does not archive its WAL: %u files wait, the first for %u min",
	    report->name, archive->nwaiting, archive->late_s / 60);
	json_text(json, NULL, why.text);
}

static void
print_of_node(struct json *json, const struct database *database,
    const struct report *report)
{
	const struct survey *survey = &report->survey;
	struct why why;

	if (report->access.trouble[0] != '\0') {
		why_set(&why, "the packet filter has no full effect on %s: %s",
		    report->name, report->access.trouble);
		json_text(json, NULL, why.text);
	}
	if (report->reach.ngateways != 0 && report->reach.nanswering == 0) {
		why_set(&why,
		    "no gateway answers %s: it gets no vote of the quorum device if half of the nodes are lost",
		    report->name);
		json_text(json, NULL, why.text);
	}
	print_defect_remark(json, report);
	if (!report->running)
		return;
	if (is_filling(database, survey)) {
		why_set(&why, "the disk of %s is %u %% full%s%s", report->name,
		    survey->used_percent,
		    report->fullest[0] == '\0' ? "" : ": ", report->fullest);
		json_text(json, NULL, why.text);
	}
	if (report->drain.is_on) {
		why_set(&why,
		    "%s takes no new writes: a switchover waits for running transactions (%u)",
		    report->name, report->drain.ntransactions);
		json_text(json, NULL, why.text);
	} else if (survey->is_read_only && report_is_primary(report)) {
		why_set(&why,
		    "%s takes no writes: default_transaction_read_only is on",
		    report->name);
		json_text(json, NULL, why.text);
	}
	print_archive(json, report);
	if (report->holdup.reader[0] != '\0') {
		why_set(&why,
		    "replay on %s is blocked by %s: a failover or switchover that needs %s ends it",
		    report->name, report->holdup.reader, report->name);
		json_text(json, NULL, why.text);
	}
	if (survey->pending[0] != '\0') {
		why_set(&why,
		    "settings of %s wait for a restart (gaussha restart): %s",
		    report->name, survey->pending);
		json_text(json, NULL, why.text);
	}
}

/* Warns if the next primary has other settings or less memory than the present
 * one, so that clients would notice the change. */
static void
print_unlike(
    struct json *json, const struct report *next, const struct report *primary)
{
	struct why differences, why;

	if (next == NULL || primary == NULL || next == primary ||
	    decide_fingerprint(&next->survey.fingerprint,
		&primary->survey.fingerprint, &differences))
		return;
	why_set(&why, "%s is not equal to %s: %.400s", next->name,
	    primary->name, differences.text);
	json_text(json, NULL, why.text);
}

/* A new node does not count before it has been in a view. So the other nodes of
 * a grown pair depend on a vote that the device should no longer have. */
static void
print_surplus_vote(struct json *json, const struct view *view)
{
	const struct partition_verdict *verdict = &view->verdict;

	if (!view_is_active(view) && verdict->has_device &&
	    verdict->is_gateway && verdict->nvoters > 1 &&
	    verdict->nvoters % 2 == 1 && view->group.nnodes == verdict->nvoters)
		json_text(json, NULL,
		    "the quorum device still has the vote for an even number of nodes: run gaussha quorum enable --gateway ADDRESS on every node");
}

void
warnings_print_remarks(struct json *json, const char *name,
    const struct database *database, const struct wal_warnings *wal,
    uint32_t next, struct moment now)
{
	const struct peers *peers = &database->peers;
	struct why why;

	json_open(json, name, '[');
	maintenance_why(database, now, &why);
	if (why.text[0] != '\0')
		json_text(json, NULL, why.text);
	print_content_remarks(json, peers, now);
	print_port_remarks(json, peers, now);
	print_fallbacks(json, peers, now, print_remark_with_remedy);
	print_strangers(json, database->keeper, print_remark_with_remedy);
	PEERS_EACH_REPORTING (report, peers, now)
		print_of_node(json, database, report);
	if (database->observer.pid != 0 &&
	    database->observer.denial.text[0] != '\0') {
		why_set(&why, "the keeper of %s cannot log in: %.400s",
		    peers_name(peers, database->self),
		    database->observer.denial.text);
		json_text(json, NULL, why.text);
	}
	print_unlike(
	    json, peers_find(peers, next, now), peers_primary(peers, now));
	print_wal_remarks(json, wal);
	loss_status_print_remarks(json, database, now);
	syncrep_delay(database, now, &why);
	if (why.text[0] != '\0')
		json_text(json, NULL, why.text);
	monitor_watch_why(database, now, &why);
	if (why.text[0] != '\0')
		json_text(json, NULL, why.text);
	if (links_trouble(database->keeper)[0] != '\0')
		json_text(json, NULL, links_trouble(database->keeper));
	if (database->keeper->tcp_sharing.warning.text[0] != '\0')
		json_text(
		    json, NULL, database->keeper->tcp_sharing.warning.text);
	print_surplus_vote(json, &database->view);
	json_close(json, ']');
}

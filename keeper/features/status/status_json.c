/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/status/status_json.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "keeper/core/promotion/decide_successor.h"
#include "keeper/core/record/pause.h"
#include "keeper/features/handover/decide_forecast.h"
#include "keeper/features/status/backup_findings.h"
#include "keeper/features/status/diagnosis.h"
#include "keeper/features/status/outlook.h"
#include "keeper/keeper.h"
#include "keeper/services/group/port_results.h"
#include "keeper/services/store/fencings.h"
#include "lib/array.h"
#include "lib/json.h"
#include "protocol/report_code.h"

static bool
has_place(const struct finding *finding, unsigned places)
{
	return (finding_kind_named(finding->id)->places & places) != 0;
}

void
status_json_print_findings(struct json *json, const struct findings *findings)
{
	json_open(json, "findings", '[');
	EACH_OF (finding, findings->list, findings->n) {
		json_open(json, NULL, '{');
		json_text(json, "id", finding->id);
		json_text(
		    json, "severity", findings_severity(finding->severity));
		json_text(json, "node", finding->node);
		json_text(json, "sentence", finding->what.text);
		json_text(json, "remedy", finding->remedy);
		json_flag(json, "accepted", finding->is_accepted);
		json_close(json, '}');
	}
	json_close(json, ']');
}

/* "remarks" and "warnings" are keys of older GaussHA versions. */
static void
print_remarks(struct json *json, const struct findings *findings)
{
	char text[WHY_MAX + REMEDY_MAX + 2];

	json_open(json, "remarks", '[');
	EACH_OF (finding, findings->list, findings->n) {
		bool has_remedy = has_place(finding, IN_REMARKS) &&
				  finding->remedy[0] != '\0';

		if (!has_place(finding, IN_REMARKS | IN_BARE_REMARKS))
			continue;
		snprintf(text, sizeof(text), "%s%s%s", finding->what.text,
		    has_remedy ? "; " : "", has_remedy ? finding->remedy : "");
		json_text(json, NULL, text);
	}
	json_close(json, ']');
}

/* Adds the findings that finding_ids.h assigns to this part of the status. */
static void
print_warnings(struct json *json, const struct findings *findings,
    enum finding_place place)
{
	json_open(json, "warnings", '[');
	EACH_OF (finding, findings->list, findings->n) {
		if (!has_place(finding, place))
			continue;
		json_open(json, NULL, '{');
		json_text(json, "sentence", finding->what.text);
		json_text(json, "remedy", finding->remedy);
		json_flag(json, "fault", finding->severity == SEVERITY_FAULT);
		json_text(json, "id", finding->id);
		json_text(json, "node", finding->node);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static void
print_unlike(struct json *json, const struct report *report,
    const struct report *primary)
{
	struct why why = { "" };

	if (primary != NULL && primary->node != report->node)
		(void)decide_fingerprint(&report->survey.fingerprint,
		    &primary->survey.fingerprint, &why);
	json_text(json, "unlike_primary", why.text);
	if (report->running && report->survey.conf_mark != 0)
		json_number(json, "configuration_hash",
		    (int64_t)report->survey.conf_mark << 32 |
			report->survey.fingerprint.hba);
}

static void
print_data(struct json *json, struct incarnation incarnation)
{
	char text[20];

	snprintf(text, sizeof(text), "%016" PRIx64, incarnation.id);
	json_text(json, "data", text);
}

static void
print_defect(struct json *json, const struct report *report)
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

/* Adds a node's object: the last report of its keeper, and the reason why it
 * could not be promoted. */
static void
print_node(struct json *json, const struct database *database,
    const struct forecast_facts *forecast, const struct peer *peer,
    struct moment now)
{
	struct report report = peer->report;
	char gateways[32] = "";
	struct why veto;

	/*
	 * Show a primary that still commits, but does not answer the keeper, as
	 * healthy. It serves its clients, so load balancers must keep using it.
	 */
	if (report_is_locked_primary(&report)) {
		report.answered = true;
		report.role = ROLE_PRIMARY;
		report.db_state = DB_STATE_NORMAL;
		report.detail = DETAIL_NORMAL;
		report.term = view_last_record(&database->view)->term;
	}
	/* For this node, use the present state of the lease, which is newer
	 * than its last report. */
	if (peer->node == database->self)
		report.leased = node_lease_is_held(database->keeper, now);
	if (report.reach.ngateways != 0)
		snprintf(gateways, sizeof(gateways), "%u of %u",
		    report.reach.nanswering, report.reach.ngateways);
	json_open(json, NULL, '{');
	json_number(json, "id", peer->node);
	json_text(
	    json, "presence", peers_presence_text(peers_presence(peer, now)));
	if (peer->has_report) {
		json_number(
		    json, "age_ms", moment_between_ms(peer->received_at, now));
		json_text(json, "gateway", gateways);
		print_data(json, report.incarnation);
		report_code_print(json, &report);
		print_defect(json, &report);
		json_number(json, "wal_kept_mb",
		    wal_forecast_retained_mb(&database->peers, peer, now));
		print_unlike(
		    json, &report, peers_primary(&database->peers, now));
	}
	decide_forecast_veto(
	    forecast, peer->node, peers_names(&database->peers), &veto);
	json_text(json, "objection", veto.text);
	json_close(json, '}');
}

static void
print_member(struct json *json, const char *name, const struct peers *peers,
    const struct member *member)
{
	json_open(json, name, '{');
	json_number(json, "id", member->node);
	json_text(json, "name", peers_name(peers, member->node));
	print_data(json, member->incarnation);
	json_close(json, '}');
}

static void
print_rule(
    struct json *json, const struct peers *peers, const struct rule *rule)
{
	json_open(json, NULL, '{');
	print_member(json, "owner", peers, &rule->owner);
	json_open(json, "groups", '[');
	EACH_OF (group, rule->groups, rule->ngroups) {
		json_open(json, NULL, '{');
		json_number(json, "k", group->k);
		json_open(json, "of", '[');
		EACH_OF (member, group->members, group->nmembers)
			print_member(json, NULL, peers, member);
		json_close(json, ']');
		json_close(json, '}');
	}
	json_close(json, ']');
	json_close(json, '}');
}

static void
print_numbers(
    struct json *json, const char *name, const uint32_t numbers[], unsigned n)
{
	json_open(json, name, '[');
	for (unsigned i = 0; i < n; i++)
		json_number(json, NULL, numbers[i]);
	json_close(json, ']');
}

static void
print_record(struct json *json, const struct database *database)
{
	const struct record *record = view_last_record(&database->view);

	json_open(json, "record", '{');
	json_number(json, "view", (int64_t)record->view);
	json_number(json, "seq", (int64_t)record->seq);
	json_number(json, "term", (int64_t)record->term);
	json_flag(json, "held", record->paused);
	json_flag(
	    json, "held_by_person", pause_is_ordered(record, PAUSE_BY_PERSON));
	json_flag(json, "held_by_maintenance",
	    pause_is_ordered(record, PAUSE_BY_MAINTENANCE));
	/*
	 * Leases are still required while a pause of promotions is beginning or
	 * ending.
	 */
	json_flag(json, "leases_count", !pause_frees_leases(record));
	json_flag(json, "spent", record->spent);
	print_numbers(json, "members", record->members, record->nmembers);
	if (record->primary.node != 0)
		print_member(
		    json, "primary", &database->peers, &record->primary);
	json_open(json, "rules", '[');
	EACH_OF (rule, record->rules, record->nrules)
		print_rule(json, &database->peers, rule);
	json_close(json, ']');
	json_close(json, '}');
}

static void
print_view(struct json *json, const struct database *database)
{
	const struct view *view = &database->view;
	const struct electors *electors = view_electors(view);
	struct partition_verdict verdict = view->verdict;

	(void)electors_weigh(electors, &verdict);
	json_open(json, "view", '{');
	json_flag(json, "active", view_is_active(view));
	json_number(json, "number", (int64_t)view->number);
	json_number(json, "promise", (int64_t)view->stored.promise);
	json_flag(json, "witness", view->stored.counts && !view->disk_fails);
	print_numbers(json, "group", view->group.nodes, view->group.nnodes);
	json_flag(json, "quorate", view->verdict.quorate);
	json_number(json, "quorum", verdict.quorum);
	json_number(json, "keepers", view->verdict.nvoters);
	json_number(json, "device_votes", verdict.device_votes);
	if (electors->n > 0)
		print_numbers(json, "electors", electors->nodes, electors->n);
	json_text(json, "not_exclusive",
	    database->not_exclusive == NULL ? "" : database->not_exclusive);
	json_text(json, "taken_out", links_removal(database->keeper));
	json_text(json, "lost_packets", links_narrow(database->keeper));
	json_close(json, '}');
}

static void
print_machines(struct json *json, const struct database *database)
{
	struct why why;

	json_open(json, "promotion", '{');
	json_text(
	    json, "step", promotion_step_text(database->promotion_run.step));
	json_text(json, "why", database->promotion_run.why.text);
	json_number(json, "term", (int64_t)database->promotion_run.term);
	json_flag(json, "writable", database->promotion_run.is_writable);
	json_close(json, '}');
	json_open(json, "watchdog", '{');
	json_text(json, "guard",
	    report_watchdog_text(node_watchdog_state(database, &why)));
	json_text(json, "device", database->registration.watchdog);
	json_text(json, "why", why.text);
	json_close(json, '}');
	json_open(json, "rule", '{');
	json_text(json, "step", rule_change_step_text(database->syncrep.step));
	json_text(json, "why", database->syncrep.why.text);
	json_text(json, "names", database->observer.seen.sync_settings.names);
	json_close(json, '}');
}

/* Adds the member "lost_monitor" if Pacemaker has stopped monitoring the
 * database. */
static void
print_monitor(
    struct json *json, const struct database *database, struct moment now)
{
	struct why why;

	monitor_watch_why(database, now, &why);
	if (why.text[0] == '\0')
		return;
	json_open(json, "lost_monitor", '{');
	json_text(json, "node", database->registration.node);
	json_text(json, "why", why.text);
	json_close(json, '}');
}

static void
print_passed_over(struct json *json, const struct passed_over *passed)
{
	struct why why;

	if (passed->node[0] == '\0')
		return;
	decide_successor_passing_why(passed->reason, passed->node, &why);
	json_open(json, "passed_over", '{');
	json_text(json, "node", passed->node);
	json_text(json, "sentence", why.text);
	json_close(json, '}');
}

/* Adds the node that the last promotion passed over, if any. On the new
 * primary's node, that is known before the history has the entry. */
static void
print_last_promotion(struct json *json, const struct database *database)
{
	const struct history *history = &database->history;
	uint64_t term = view_last_record(&database->view)->term;

	if (history->n > 0 && history->entries[history->n - 1].term == term)
		print_passed_over(json,
		    &history->entries[history->n - 1].details.passed_over);
	else if (term != 0 && database->promotion_run.term == term)
		print_passed_over(
		    json, &database->promotion_run.details.passed_over);
}

static void
print_last_failover(struct json *json, const struct database *database)
{
	const struct promotion_entry *entry = decide_alert_last_failover(
	    &database->history, keeper_clock_s(database->keeper));
	struct why line;

	if (entry == NULL)
		return;
	json_open(json, "last_failover", '{');
	json_text(json, "kind",
	    decide_alert_kind_text(decide_alert_promotion(entry, &line)));
	json_text(json, "sentence", line.text);
	json_number(json, "when", entry->when_s);
	json_number(json, "term", (int64_t)entry->term);
	json_flag(json, "may_have_lost", history_may_have_lost(entry));
	json_close(json, '}');
}

static void
print_switchover(
    struct json *json, const struct database *database, struct moment now)
{
	const struct switchover *switchover = &database->switchover;

	if (switchover->node == 0)
		return;
	json_open(json, "wish", '{');
	json_text(json, "node", peers_name(&database->peers, switchover->node));
	json_flag(json, "forced", switchover->is_forced);
	json_number(json, "left_ms", moment_left_ms(switchover->until, now));
	json_close(json, '}');
}

static void
print_virtual_ips(struct json *json, const struct database *database)
{
	const struct snapshot_cib *cib = snapshot_known_cib(database->keeper);
	const struct snapshot_database *found =
	    snapshot_database(cib, database->name);

	if (cib == NULL)
		return;
	json_open(json, "virtual_ips", '[');
	for (unsigned i = 0; found != NULL && i < found->nips; i++)
		json_text(json, NULL, found->ips[i]);
	json_close(json, ']');
}

/* Adds the member "metadatabase" if a metadatabase is configured. */
static void
print_metadatabase(struct json *json, const struct database *database)
{
	const struct metadatabase_export *export =
	    &database->metadatabase_export;

	if (!metadatabase_export_is_wanted(database))
		return;
	json_open(json, "metadatabase", '{');
	json_flag(json, "reached",
	    export->was_tried && export->problem.text[0] == '\0');
	json_number(json, "backlog", metadatabase_export_backlog(database));
	json_text(json, "trouble", export->problem.text);
	json_close(json, '}');
}

static void
print_wal(struct json *json, const struct database *database,
    const struct findings *findings, struct moment now)
{
	struct wal_forecast forecast;

	wal_forecast_make(&database->peers, &database->wal_limit.names,
	    database->registration.wal_limit != 0, now, &forecast);
	json_open(json, "wal", '{');
	json_number(json, "slot_mb", forecast.slot_mb);
	if (forecast.full_in_s >= 0)
		json_number(json, "full_in_s", forecast.full_in_s);
	print_warnings(json, findings, IN_WAL);
	json_close(json, '}');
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

static void
print_service(struct json *json, const struct peers *peers,
    const struct findings *findings, struct moment now)
{
	const struct finding *wait =
	    findings_find(findings, FINDING_WRITES_WAIT);
	const struct report *primary = peers_primary(peers, now);

	json_open(json, "service", '{');
	/* A primary that its keeper cannot query reports no port, and no wait.
	 */
	if (primary != NULL && primary->service.client_port != 0)
		json_number(
		    json, "writes_waiting_s", primary->service.waited_s);
	json_text(json, "sentence", wait == NULL ? "" : wait->what.text);
	json_number(json, "ports_unreachable", count_unreachable(peers, now));
	print_warnings(json, findings, IN_SERVICE);
	json_close(json, '}');
}

static void
print_other_region(
    struct json *json, const struct region_state *state, bool is_reporting)
{
	static const char *const filters[] = { [ACCESS_PROOF_UNKNOWN] =
						   "unknown",
		[ACCESS_PROOF_WEAK] = "weak",
		[ACCESS_PROOF_FULL] = "owner" };
	const struct region_notice *other = &state->other;

	json_open(json, "other", '{');
	json_text(json, "name",
	    state->side < 0 ? "" : state->regions.sides[1 - state->side].name);
	if (is_reporting) {
		json_text(
		    json, "stance", region_stance_text(other->region.stance));
		json_number(json, "turn", (int64_t)other->region.turn);
		json_text(json, "head", other->head);
		json_flag(json, "paused", other->is_paused);
		json_text(json, "filter", filters[other->filter]);
		json_number(json, "nodes", other->nnodes);
		json_number(json, "streaming", other->nstreaming);
	}
	json_close(json, '}');
}

static void
print_lag(struct json *json, const struct region_lag *lag, struct moment now)
{
	if (region_lag_ms(lag, now) >= 0)
		json_number(json, "lag_ms", region_lag_ms(lag, now));
	if (region_lag_bytes(lag) < 0)
		return;
	json_number(json, "lag_bytes", region_lag_bytes(lag));
	json_number(
	    json, "primary_seen_ms", moment_between_ms(lag->seen_at, now));
}

/* Adds the state of the two regions, if the parameter "regions" is set. */
static void
print_region(struct json *json, const struct database *database,
    const struct findings *findings, struct moment now)
{
	const struct region_state *state = &database->region;
	const struct report *head;
	struct region_facts facts;

	if (!region_state_is_on(database))
		return;
	head = region_state_head(database, now);
	facts = region_state_facts(database, now);
	json_open(json, "region", '{');
	json_text(json, "name",
	    state->side < 0 ? "" : state->regions.sides[state->side].name);
	json_text(json, "stance", region_stance_text(facts.own.stance));
	json_number(json, "turn", (int64_t)facts.own.turn);
	json_flag(json, "leads", facts.own.stance == REGION_LEADS);
	json_flag(json, "confirmed", facts.is_confirmed);
	json_flag(json, "leaving", region_state_is_leaving(database, now));
	json_text(json, "head", head == NULL ? "" : head->name);
	json_number(json, "nodes",
	    state->side < 0 ? 0 : state->regions.sides[state->side].nhosts);
	json_number(
	    json, "streaming", region_state_count_streaming(database, now));
	json_flag(json, "signed", decide_region_trust_requires(database, now));
	json_flag(json, "other_answers", facts.is_reporting);
	print_other_region(json, state, facts.is_reporting);
	print_lag(json, &state->lag, now);
	print_warnings(json, findings, IN_REGION);
	json_close(json, '}');
}

static enum severity
weight_of(const struct finding *finding)
{
	return finding->is_accepted ? SEVERITY_OK : finding->severity;
}

/* Shortens the list to `most` findings. The least severe ones go first, and
 * among those the last. */
static void
shorten_findings(struct findings *findings, unsigned most)
{
	struct finding *list = findings->list;

	while (findings->n > most) {
		unsigned least = 0;

		for (unsigned i = 1; i < findings->n; i++)
			if (weight_of(&list[i]) <= weight_of(&list[least]))
				least = i;
		memmove(&list[least], &list[least + 1],
		    (--findings->n - least) * sizeof(list[0]));
	}
}

static void
print_database(struct json *json, const struct database *database,
    unsigned most_findings, struct moment now)
{
	static struct forecast_facts forecast;
	static struct findings findings;

	outlook_gather(database, now, &forecast);
	diagnosis_make(database, now, &findings);
	shorten_findings(&findings, most_findings);
	json_open(json, NULL, '{');
	json_text(json, "name", database->name);
	json_flag(json, "registered", database->is_registered);
	json_flag(json, "retains_peer", peer_entries_are_retained(database));
	print_view(json, database);
	print_record(json, database);
	print_machines(json, database);
	print_switchover(json, database, now);
	print_last_promotion(json, database);
	print_last_failover(json, database);
	outlook_print(json, database, &forecast, now);
	status_json_print_findings(json, &findings);
	print_remarks(json, &findings);
	print_monitor(json, database, now);
	print_virtual_ips(json, database);
	print_metadatabase(json, database);
	backup_findings_print(json, database);
	print_wal(json, database, &findings, now);
	json_open(json, "content", '{');
	print_warnings(json, &findings, IN_CONTENT);
	json_close(json, '}');
	print_service(json, &database->peers, &findings, now);
	print_region(json, database, &findings, now);
	json_open(json, "nodes", '[');
	EACH_OF (peer, database->peers.peer, database->peers.npeers) {
		/* A node that was removed is not shown as missing. */
		if (partition_is_configured(
			&database->view.verdict, peer->node) ||
		    peers_presence(peer, now) != PEERS_AWAY)
			print_node(json, database, &forecast, peer, now);
	}
	json_close(json, ']');
	json_close(json, '}');
}

static bool
is_selected(const char *wanted, const struct database *database)
{
	return wanted[0] == '\0' || strcmp(wanted, database->name) == 0;
}

static size_t
finish_json(struct json *json)
{
	if (json->out.ok)
		return json->out.n;
	*json = json_begin(json->out.text, json->out.size);
	json_open(json, NULL, '{');
	json_text(json, "error", "too much for one answer");
	json_close(json, '}');
	return json->out.n;
}

static struct json
print_status(struct keeper *keeper, const char *database,
    unsigned most_findings, struct moment now, char *text, size_t size)
{
	struct json json = json_begin(text, size);
	const struct database *first = databases_at(keeper, 0);
	struct why why;

	json_open(&json, NULL, '{');
	json_number(&json, "node", first == NULL ? 0 : first->self);
	json_text(&json, "version", GAUSSHA_VERSION);
	json_text(&json, "cluster_name", keeper->cluster_name.text);
	json_number(&json, "tolerance_s", connection_tolerance_s(keeper));
	qdevice_state_why_foreign(keeper, now, &why);
	json_text(&json, "foreign_answer", why.text);
	json_number(&json, "longest_stall_ms", keeper->stalls.longest.ms);
	json_number(&json, "longest_stall_when", keeper->stalls.longest.when_s);
	json_open(&json, "databases", '[');
	DATABASES_EACH (one, keeper)
		if (is_selected(database, one))
			print_database(&json, one, most_findings, now);
	json_close(&json, ']');
	json_close(&json, '}');
	return json;
}

/* The size of an answer is limited. If the status does not fit, it is printed
 * again with fewer findings. */
size_t
status_json_print(struct keeper *keeper, const char *database,
    struct moment now, char *text, size_t size)
{
	unsigned most = FINDINGS_MAX;
	struct json json =
	    print_status(keeper, database, most, now, text, size);

	while (!json.out.ok && most > 1) {
		most = most * 3 / 4;
		json = print_status(keeper, database, most, now, text, size);
	}
	return finish_json(&json);
}

static void
print_promotion(struct json *json, const struct promotion_entry *entry)
{
	json_open(json, NULL, '{');
	json_number(json, "term", (int64_t)entry->term);
	json_number(json, "when", entry->when_s);
	json_text(json, "from", entry->from);
	json_text(json, "to", entry->to);
	json_text(json, "cause", entry->cause);
	report_code_print_position(json, "lsn", entry->lsn);
	json_number(json, "duration_ms", entry->duration_ms);
	outlook_print_loss(json, entry);
	print_passed_over(json, &entry->details.passed_over);
	json_close(json, '}');
}

static void
print_fencing(struct json *json, const struct fencing *entry)
{
	json_open(json, NULL, '{');
	json_number(json, "when", entry->when_s);
	json_text(json, "target", entry->target);
	json_text(json, "by", entry->by);
	json_text(json, "device", entry->device);
	json_text(json, "proof", entry->proof);
	json_close(json, '}');
}

static void
print_fallbacks(struct json *json, const struct peers *peers)
{
	json_open(json, "fallbacks", '[');
	for (unsigned i = 0; i < peers->npeers; i++) {
		const struct report *report = &peers->peer[i].report;

		if (!peers->peer[i].has_report || report->fallback.last_s == 0)
			continue;
		json_open(json, NULL, '{');
		json_number(json, "when", report->fallback.last_s);
		json_text(json, "node", report->name);
		json_text(json, "settings", report->fallback.last);
		json_close(json, '}');
	}
	json_close(json, ']');
}

size_t
status_json_print_history(
    struct keeper *keeper, const char *database, char *text, size_t size)
{
	struct json json = json_begin(text, size);

	json_open(&json, NULL, '{');
	json_open(&json, "databases", '[');
	DATABASES_EACH (one, keeper) {
		if (!is_selected(database, one))
			continue;
		json_open(&json, NULL, '{');
		json_text(&json, "name", one->name);
		json_open(&json, "promotions", '[');
		for (unsigned e = 0; e < one->history.n; e++)
			print_promotion(&json, &one->history.entries[e]);
		json_close(&json, ']');
		print_fallbacks(&json, &one->peers);
		json_close(&json, '}');
	}
	json_close(&json, ']');
	json_open(&json, "fencings", '[');
	EACH_OF (entry, keeper->fencing_history.fencings.entries,
	    keeper->fencing_history.fencings.n)
		print_fencing(&json, entry);
	json_close(&json, ']');
	json_close(&json, '}');
	return finish_json(&json);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/report_code.h"

#include "gauss/lsn.h"
#include "keeper/services/group/report.h"
#include "lib/field.h"
#include "lib/json.h"
#include "lib/wire.h"
#include "protocol/request.h"

void
report_code_print_position(struct json *json, const char *name, struct lsn lsn)
{
	char text[LSN_TEXT_MAX];

	json_text(json, name, lsn.bytes == 0 ? "" : lsn_text(lsn, text));
}

static void
print_field(struct json *json, const struct field *field, const void *of)
{
	uint64_t value = field_number(field, of);

	if (field->kind == FIELD_FLAG)
		json_flag(json, field->json, value != 0);
	else if (field->kind == FIELD_PERCENT)
		json_number(json, field->json, (int32_t)value);
	else if (field->kind == FIELD_ENUM)
		json_text(json, field->json, field->text((unsigned)value));
	else if (field->kind == FIELD_TEXT)
		json_text(json, field->json, field_text(field, of));
	else if (field->kind == FIELD_POSITION)
		report_code_print_position(
		    json, field->json, (struct lsn){ value });
	else
		json_number(json, field->json, (int64_t)value);
}

static void
fields_print(struct json *json, const struct field *table, const void *of)
{
	for (size_t i = 0; table[i].kind != FIELD_NONE; i++)
		if (table[i].json != NULL)
			print_field(json, &table[i], of);
}

#define FLAG(member)      FIELD_IS_FLAG(struct report, member)
#define NUMBER(member, n) FIELD_IS_NUMBER(struct report, member, n)
#define TEXT(member)      FIELD_IS_TEXT(struct report, member)
#define POSITION(member)  FIELD_IS_POSITION(struct report, member)
#define ENUM(member, last, unknown, text)                                      \
	FIELD_IS_ENUM(struct report, member, last, unknown, text)

static const struct field fields[] = {
	{ NULL, NUMBER(counter, 8) },
	{ "name", TEXT(name) },
	{ "application_name", TEXT(application_name) },
	{ "zone", TEXT(zone) },
	{ NULL, NUMBER(location.zone, 1) },
	{ NULL, NUMBER(location.city, 1) },
	{ "version", TEXT(version) },
	{ NULL, NUMBER(incarnation.id, 8) },
	{ "has_database", FLAG(has_database) },
	{ "running", FLAG(running) },
	{ NULL, FLAG(died) },
	{ NULL, NUMBER(reviving, 1) },
	{ NULL, NUMBER(yields, 1) },
	{ NULL, FLAG(sick) },
	{ NULL, FLAG(relearning) },
	{ NULL, NUMBER(reach.ngateways, 1) },
	{ NULL, NUMBER(reach.nanswering, 1) },
	{ "leased", FLAG(leased) },
	{ "guard", ENUM(watchdog, WATCHDOG_MISSING, WATCHDOG_UNKNOWN,
		       report_watchdog_text) },
	{ "answered", FLAG(answered) },
	{ "role", ENUM(role, ROLE_PENDING, ROLE_UNKNOWN, db_role_text) },
	{ "db_state", ENUM(db_state, DB_STATE_COREDUMP, DB_STATE_UNKNOWN,
			  db_state_text) },
	{ "detail",
	    ENUM(detail, DETAIL_DCF_LOG_LOSS, DETAIL_UNKNOWN, db_detail_text) },
	{ "term", NUMBER(term, 8) },
	{ "lsn", POSITION(lsn) },
	{ "receiving", FLAG(receiving) },
	{ "replayed_all", FLAG(replayed_all) },
	{ "upstream", TEXT(upstream) },
	{ "address", TEXT(ha_host) },
	{ "ha_port", NUMBER(ha_port, 2) },
	{ "cascaded", FLAG(cascaded) },
	{ "building", FLAG(building) },
	{ "wants_build", FLAG(wants_build) },
	{ "percent", FIELD_IS_PERCENT(struct report, percent) },
	{ "refusing", FLAG(refusing) },
	{ NULL, NUMBER(heeded.ncalls, 4) },
	{ NULL, NUMBER(heeded.view, 8) },
	{ "has_grant", FLAG(has_grant) },
	{ FIELD_END },
};

static const struct field sender_fields[] = {
	{ "name", FIELD_IS_TEXT(struct report_sender, name) },
	{ "state", FIELD_IS_TEXT(struct report_sender, state) },
	{ "sync", FIELD_IS_TEXT(struct report_sender, sync_state) },
	{ "flushed", FIELD_IS_POSITION(struct report_sender, flushed) },
	{ "replayed", FIELD_IS_POSITION(struct report_sender, replayed) },
	{ FIELD_END },
};

/* Since 0.3.0. */
static const struct field more_fields[] = {
	{ NULL, NUMBER(preferences, 1) },
	{ NULL, NUMBER(task, 1) },
	{ "began_us", NUMBER(began, 8) },
	{ NULL, FLAG(survey.is_made) },
	{ FIELD_END },
};

static const struct field survey_fields[] = {
	{ "survey", NUMBER(survey.number, 1) },
	{ "replay_age_ms", NUMBER(survey.replay_ms, 8) },
	{ "apply_delay_ms", NUMBER(survey.delay_ms, 4) },
	{ "read_only", FLAG(survey.is_read_only) },
	{ "lowers_locks", FLAG(survey.lowers_locks) },
	{ "disk_percent", NUMBER(survey.used_percent, 1), .max = 100 },
	{ "waits_for_restart", TEXT(survey.pending) },
	{ "peers", TEXT(survey.peers) },
	{ NULL, NUMBER(survey.fingerprint.hba, 4) },
	{ NULL, NUMBER(survey.fingerprint.nofile, 4) },
	{ NULL, NUMBER(survey.fingerprint.memory_mb, 4) },
	{ NULL, NUMBER(survey.fingerprint.free_mb, 4) },
	{ FIELD_END },
};

static const struct field last_fields[] = {
	{ NULL, FLAG(knows_electors) },            /* since 0.4.0 */
	{ "inconsistent", FLAG(is_inconsistent) }, /* since 0.4.2 */
	{ NULL, FLAG(survey.is_replay_paused),
	    .is_optional = true }, /* since 0.5.0 */
	{ NULL, NUMBER(survey_request, 1),
	    .is_optional = true }, /* since 0.5.0 */
	{ NULL, POSITION(survey.archive.from), .is_optional = true },
	{ NULL, NUMBER(survey.archive.nwaiting, 4), .is_optional = true },
	{ NULL, NUMBER(survey.archive.late_s, 4), .is_optional = true },
	{ "local_access",
	    ENUM(access.rules, 1 + LOCAL_ACCESS_OWNER, 0, report_access_text),
	    .is_optional = true }, /* since 0.5.0 */
	{ "local_access_trouble", TEXT(access.problem),
	    .is_optional = true }, /* since 0.5.0 */
	{ NULL, NUMBER(survey.wal.mb, 4), .is_optional = true },
	{ NULL, NUMBER(survey.wal.limit_kb, 4), .is_optional = true },
	{ NULL, NUMBER(survey.wal.free_mb, 4), .is_optional = true },
	{ NULL, FLAG(survey.slots.is_known), .is_optional = true },
	{ NULL, FLAG(survey.slots.are_logged), .is_optional = true },
	{ NULL, NUMBER(survey.slots.nlogical, 1), .is_optional = true },
	{ NULL, TEXT(survey.slots.oldest.name), .is_optional = true },
	{ NULL, NUMBER(survey.slots.oldest.mb, 4), .is_optional = true },
	{ NULL, FLAG(survey.slots.oldest.is_logical), .is_optional = true },
	{ "can_drain", FLAG(drain.is_supported), .is_optional = true },
	{ NULL, FLAG(drain.is_on), .is_optional = true },
	{ NULL, NUMBER(drain.ntransactions, 4), .is_optional = true },
	{ NULL, NUMBER(drain.wanted_term, 4), .is_optional = true },
	{ NULL, NUMBER(max_lag_bytes, 4), .is_optional = true },
	{ NULL, NUMBER(lsn_age_ms, 4), .is_optional = true },
	{ NULL, NUMBER(region, 1), .is_optional = true },
	{ NULL, NUMBER(access.regions, 4),
	    .is_optional = true }, /* since 0.6.0 */
	{ NULL, POSITION(acknowledged), .is_optional = true },
	{ NULL, NUMBER(held, 1), .is_optional = true },
	{ NULL, POSITION(lost.from), .is_optional = true },
	{ NULL, POSITION(lost.to), .is_optional = true },
	{ NULL, FLAG(lost.was_allowed), .is_optional = true },
	{ NULL, FLAG(ran_alone), .is_optional = true },
	{ "port", NUMBER(service.client_port, 2), .is_optional = true },
	{ NULL, NUMBER(service.ports[PORT_CLIENTS], 4), .is_optional = true },
	{ NULL, NUMBER(service.ports[PORT_REPLICATION], 4),
	    .is_optional = true },
	{ NULL, NUMBER(service.cause, 1), .is_optional = true },
	{ NULL, NUMBER(service.waited_s, 4), .is_optional = true },
	{ NULL, NUMBER(service.nneeded, 1), .is_optional = true },
	{ NULL, NUMBER(service.nstreaming, 1), .is_optional = true },
	{ NULL, FLAG(service.hands_over), .is_optional = true },
	{ "replay_blocked_by", TEXT(obstacles.reader), .is_optional = true },
	{ NULL, TEXT(obstacles.refusal), .is_optional = true },
	{ NULL, TEXT(obstacles.request), .is_optional = true },
	{ NULL,
	    ENUM(defect.kind, DEFECT_UNKNOWN, DEFECT_UNKNOWN,
		decide_defect_text),
	    .is_optional = true },
	{ NULL, TEXT(defect.cause), .is_optional = true },
	{ NULL, TEXT(fullest), .is_optional = true },
	{ NULL, FLAG(survey.has_kept_copy), .is_optional = true },
	{ NULL, NUMBER(survey.conf_mark, 2), .is_optional = true },
	/* since 0.7.0 */
	{ NULL, NUMBER(limits.locks_followed, 4), .is_optional = true },
	{ "started_without", TEXT(fallback.lacking), .is_optional = true },
	{ NULL, NUMBER(fallback.last_s, 8), .is_optional = true },
	{ NULL, TEXT(fallback.last), .is_optional = true },
	{ NULL, POSITION(replayed), .is_optional = true },
	{ NULL, NUMBER(ending, 1), .is_optional = true },
	{ NULL, NUMBER(symptoms.login.state, 1), .is_optional = true },
	{ NULL, TEXT(symptoms.login.refusal), .is_optional = true },
	{ NULL, NUMBER(symptoms.commit_ms, 4), .is_optional = true },
	{ NULL, TEXT(symptoms.note.obstacle), .is_optional = true },
	{ NULL, NUMBER(symptoms.note.copied_kb, 4), .is_optional = true },
	{ NULL, NUMBER(symptoms.note.tries, 1), .is_optional = true },
	{ NULL, NUMBER(symptoms.log_subject, 1), .is_optional = true },
	{ NULL, TEXT(symptoms.log_line), .is_optional = true },
	/* since 0.8.0 */
	{ NULL, NUMBER(trouble.kind, 1), .is_optional = true },
	{ NULL, FLAG(trouble.is_primary), .is_optional = true },
	{ NULL, NUMBER(trouble.verdict, 1), .is_optional = true },
	{ NULL, FLAG(trouble.is_spent), .is_optional = true },
	{ NULL, NUMBER(trouble.monitor_s, 2), .is_optional = true },
	{ NULL, NUMBER(trouble.disk_age_ms, 4), .is_optional = true },
	{ NULL, NUMBER(trouble.login_age_ms, 4), .is_optional = true },
	{ NULL, FLAG(examines_files), .is_optional = true },
	{ NULL, NUMBER(files.number, 1), .is_optional = true },
	{ NULL, NUMBER(files.data.mb, 4), .is_optional = true },
	{ NULL, FLAG(files.data.has_tablespaces), .is_optional = true },
	{ NULL, TEXT(files.data.unreadable.name), .is_optional = true },
	{ NULL, NUMBER(files.data.unreadable.error, 1), .is_optional = true },
	{ NULL, TEXT(files.data.lost.name), .is_optional = true },
	{ NULL, NUMBER(files.data.lost.error, 1), .is_optional = true },
	{ NULL, FLAG(files.data.is_loss_confirmed), .is_optional = true },
	{ NULL, TEXT(files.copy_error), .is_optional = true },
	{ NULL, NUMBER(wanted_source, 4), .is_optional = true },
	{ "rebuild_errors", NUMBER(rebuild_error.number, 1),
	    .is_optional = true },
	{ "rebuild_error", TEXT(rebuild_error.text), .is_optional = true },
	{ NULL, FLAG(wal_test.is_supported), .is_optional = true },
	{ NULL, NUMBER(wal_test.wanted, 4), .is_optional = true },
	{ NULL, NUMBER(wal_test.id, 4), .is_optional = true },
	{ NULL, NUMBER(wal_test.step, 1), .is_optional = true },
	{ NULL, NUMBER(wal_test.receivers, 4), .is_optional = true },
	{ NULL, FLAG(is_requested), .is_optional = true },
	/* since 0.9.0 */
	{ NULL, NUMBER(survey.wal_files, 2), .is_optional = true },
	{ NULL, FLAG(has_saved_rows), .is_optional = true },
	{ NULL, NUMBER(tls.validity, 1), .is_optional = true },
	{ NULL, NUMBER(tls.days_left, 1), .is_optional = true },
	{ NULL, NUMBER(tls.plain_line, 4), .is_optional = true },
	{ "no_unlogged_rows", FLAG(survey.has_no_unlogged_rows),
	    .is_optional = true },
	{ FIELD_END },
};

/*
 * A report has the fingerprints (values for comparing the nodes) of at least
 * this many settings, as in GaussHA versions before 0.5.0. Further ones are
 * sent if they are known.
 */
#define SETTINGS_LEAST 10

static void
put_settings(struct wire_out *out, const struct fingerprint *fingerprint)
{
	unsigned n = FINGERPRINT_SETTINGS;

	while (n > SETTINGS_LEAST && fingerprint->settings[n - 1] == 0)
		n--;
	wire_put(out, n, 1);
	for (unsigned i = 0; i < n; i++)
		wire_put(out, fingerprint->settings[i], 4);
}

/*
 * A later GaussHA version may send the fingerprints of more settings than this
 * one knows; those are skipped.
 */
static void
get_settings(struct wire_in *in, struct fingerprint *fingerprint)
{
	unsigned n = wire_get_upto(in, 1, 255);

	for (unsigned i = 0; i < n; i++) {
		uint32_t mark = (uint32_t)wire_get(in, 4);

		if (i < FINGERPRINT_SETTINGS)
			fingerprint->settings[i] = mark;
	}
}

void
report_code_put(struct wire_out *out, const struct report *report)
{
	size_t block;

	fields_put(out, fields, report);
	wire_put(out, report->nsenders, 1);
	for (unsigned i = 0; i < report->nsenders; i++)
		fields_put(out, sender_fields, &report->senders[i]);
	if (!report->has_more)
		return;
	block = wire_begin_block(out);
	fields_put(out, more_fields, report);
	fields_put(out, survey_fields, report);
	put_settings(out, &report->survey.fingerprint);
	fields_put(out, last_fields, report);
	wire_end_block(out, block);
}

bool
report_code_get(struct wire_in *in, struct report *report)
{
	struct wire_in block;

	fields_get(in, fields, report);
	report->nsenders = wire_get_upto(in, 1, REPORT_SENDERS_MAX);
	for (unsigned i = 0; i < report->nsenders; i++)
		fields_get(in, sender_fields, &report->senders[i]);
	if (!wire_is_read(in))
		return false;
	report->has_more = wire_get_block(in, &block);
	if (!report->has_more)
		return true;
	fields_get(&block, more_fields, report);
	fields_get(&block, survey_fields, report);
	get_settings(&block, &report->survey.fingerprint);
	fields_get(&block, last_fields, report);
	return true;
}

static const char *
task_text(unsigned task)
{
	if (task == REQUEST_TASK_RESTART)
		return "restart";
	return task == REQUEST_TASK_REBUILD ? "rebuild" : "";
}

static void
print_more(struct json *json, const struct report *report)
{
	unsigned preferences = report->preferences;

	json_text(json, "task", task_text(report->task));
	json_flag(
	    json, "never_sync", (preferences & PREFERENCE_NEVER_SYNC) != 0);
	json_flag(json, "never_promoted",
	    (preferences & PREFERENCE_NEVER_PROMOTED) != 0);
	json_flag(json, "promoted_last",
	    (preferences & PREFERENCE_PROMOTED_LAST) != 0);
	fields_print(json, more_fields, report);
	fields_print(json, last_fields, report);
	if (report->drain.is_on)
		json_number(json, "draining", report->drain.ntransactions);
	if (!report->survey.is_made)
		return;
	fields_print(json, survey_fields, report);
	json_flag(json, "replay_paused", report->survey.is_replay_paused);
	if (report->survey.wal.mb != 0)
		json_number(json, "wal_mb", report->survey.wal.mb);
	if (report->survey.slots.is_known) {
		json_number(
		    json, "logical_slots", report->survey.slots.nlogical);
		json_flag(json, "slot_log", report->survey.slots.are_logged);
	}
	if (report->survey.archive.from.bytes == 0)
		return;
	json_number(json, "archive_waiting", report->survey.archive.nwaiting);
	json_number(json, "archive_late_s", report->survey.archive.late_s);
}

void
report_code_print(struct json *json, const struct report *report)
{
	fields_print(json, fields, report);
	json_open(json, "standbys", '[');
	for (unsigned i = 0; i < report->nsenders; i++) {
		json_open(json, NULL, '{');
		fields_print(json, sender_fields, &report->senders[i]);
		json_close(json, '}');
	}
	json_close(json, ']');
	if (report->has_more)
		print_more(json, report);
}

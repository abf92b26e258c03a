/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/backup/backup_list.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "cli/output.h"
#include "lib/json.h"

#define TIME_MAX 40
#define MB       (INT64_C(1024) * 1024)
/* For the JSON of the configuration, or of a backup with its span. */
#define JSON_PART_MAX 2048

static const struct {
	const char *word, *clause;
} limits[] = {
	[BACKUP_LIMIT_ARCHIVE] = { "archive", "the last archived WAL" },
	[BACKUP_LIMIT_GAP] = { "gap", "then the archive has a gap" },
	[BACKUP_LIMIT_RESTORE] = { "restore", "then it was restored" },
};

static bool
is_usable(const struct backup_facts *facts, const struct backup *backup)
{
	return backup->status == BACKUP_GOOD && backup->recovery_s != 0 &&
	       (upgrade_state_is_open(facts->upgrade) ||
		   backup_suits_release(backup, facts->release));
}

size_t
backup_list_spans(const struct backup_facts *facts,
    const struct archived_wal *archive, struct backup_span ret_spans[])
{
	size_t n = 0;

	for (size_t i = 0; i < facts->catalog.n; i++) {
		const struct backup *backup = &facts->catalog.backups[i];
		struct backup_span *last = n > 0 ? &ret_spans[n - 1] : NULL;
		struct backup_span span = { .from_s = backup->recovery_s };

		if (!is_usable(facts, backup))
			continue;
		span.reach = backup_reach_of(backup, archive);
		/* Without a limit, only the WAL file in use is missing. */
		if (last == NULL ||
		    (span.from_s > last->reach.until_s &&
			last->reach.limit != BACKUP_LIMIT_ARCHIVE))
			ret_spans[n++] = span;
		else if (span.reach.until_s >= last->reach.until_s)
			last->reach = span.reach;
	}
	return n;
}

/* In the form that gaussha restore --to takes. */
static const char *
time_text(int64_t seconds, char buf[TIME_MAX])
{
	time_t time = (time_t)seconds;
	struct tm tm;
	size_t n = seconds == 0 || localtime_r(&time, &tm) == NULL
		       ? 0
		       : strftime(buf, TIME_MAX, "%Y-%m-%d %H:%M:%S%z", &tm);

	if (n == 0)
		return "-";
	if (strcmp(buf + n - 2, "00") == 0)
		buf[n - 2] = '\0';
	return buf;
}

static const char *
status_text(const struct backup *backup)
{
	if (backup->status == BACKUP_UNREADABLE)
		return "UNREADABLE";
	return backup->status_text[0] != '\0' ? backup->status_text : "RUNNING";
}

static const char *
remark(const struct backup_facts *facts, const struct backup *backup)
{
	if (backup->status == BACKUP_GOOD && !is_usable(facts, backup))
		return ", of another release of openGauss";
	if (backup->status == BACKUP_UNFINISHED)
		return ", or interrupted";
	if (backup->pinned_s > facts->now_s)
		return ", pinned";
	return backup->parent[0] != '\0' ? ", incremental" : "";
}

static void
print_schedule(
    const char *database, const struct backup_facts *facts, FILE *out)
{
	const struct backup_config *config = &facts->config;

	if (config->is_off)
		output_line_format(out,
		    "%s: backups in %s, the newest %u are kept; the schedule is off",
		    database, config->directory, config->keep);
	else
		output_line_format(out,
		    "%s: backups in %s, the newest %u are kept; daily at %02u:%02u",
		    database, config->directory, config->keep,
		    config->minute / 60, config->minute % 60);
}

static void
print_table(const struct backup_facts *facts, const struct backup_span spans[],
    size_t nspans, FILE *out)
{
	char a[TIME_MAX], b[TIME_MAX];

	if (facts->catalog.n > 0)
		fprintf(out, "%-7s %-24s %-24s %10s  STATUS\n", "ID", "STARTED",
		    "RESTORES FROM", "SIZE");
	for (size_t i = 0; i < facts->catalog.n; i++) {
		const struct backup *backup = &facts->catalog.backups[i];

		output_line_format(out,
		    "%-7s %-24s %-24s %7" PRId64 " MB  %s%s", backup->id,
		    time_text(backup->start_s, a),
		    time_text(backup->recovery_s, b), backup->bytes / MB,
		    status_text(backup), remark(facts, backup));
	}
	if (facts->result.failure[0] != '\0')
		output_line_format(out, "The last attempt has failed on %s: %s",
		    facts->result.node, facts->result.failure);
	for (size_t i = 0; i < nspans; i++)
		fprintf(out, "Can be restored: %s to %s (%s)\n",
		    time_text(spans[i].from_s, a),
		    time_text(spans[i].reach.until_s, b),
		    limits[spans[i].reach.limit].clause);
	if (nspans == 0)
		fputs("Nothing can be restored: run gaussha backup now\n", out);
}

static void
add_backup(struct json *json, const struct backup_facts *facts,
    const struct backup *backup)
{
	char lsn[LSN_TEXT_MAX];

	json_open(json, NULL, '{');
	json_text(json, "id", backup->id);
	json_text(json, "status", status_text(backup));
	json_flag(json, "usable", is_usable(facts, backup));
	json_text(json, "parent", backup->parent);
	json_number(json, "started", backup->start_s);
	json_number(json, "ended", backup->end_s);
	json_number(json, "restores_from", backup->recovery_s);
	json_number(json, "bytes", backup->bytes);
	json_text(json, "start_lsn", lsn_text(backup->start_lsn, lsn));
	json_text(json, "stop_lsn", lsn_text(backup->stop_lsn, lsn));
	json_close(json, '}');
}

static void
add_members(struct json *json, const struct backup_facts *facts,
    const struct backup_span spans[], size_t nspans)
{
	const struct backup_config *config = &facts->config;
	char at[32];

	snprintf(at, sizeof(at), "%02u:%02u", config->minute / 60,
	    config->minute % 60);
	json_text(json, "directory", config->directory);
	json_text(json, "instance", config->instance);
	json_number(json, "keep", config->keep);
	json_text(json, "at", at);
	json_flag(json, "scheduled", !config->is_off);
	json_text(json, "failure", facts->result.failure);
	json_open(json, "backups", '[');
	for (size_t i = 0; i < facts->catalog.n; i++)
		add_backup(json, facts, &facts->catalog.backups[i]);
	json_close(json, ']');
	json_open(json, "restorable", '[');
	for (size_t i = 0; i < nspans; i++) {
		json_open(json, NULL, '{');
		json_number(json, "from", spans[i].from_s);
		json_number(json, "until", spans[i].reach.until_s);
		json_text(json, "limit", limits[spans[i].reach.limit].word);
		json_close(json, '}');
	}
	json_close(json, ']');
}

static bool
print_json(const char *database, const struct backup_facts *facts,
    const struct backup_span spans[], size_t nspans, FILE *out)
{
	size_t size = (facts->catalog.n + 1) * JSON_PART_MAX;
	char *text = malloc(size);
	struct json json;

	if (text == NULL)
		return false;
	json = json_begin(text, size);
	json_open(&json, NULL, '{');
	json_text(&json, "database", database);
	add_members(&json, facts, spans, nspans);
	json_close(&json, '}');
	if (json.ok)
		fprintf(out, "%s\n", text);
	free(text);
	return json.ok;
}

bool
backup_list_print(const char *database, const struct backup_facts *facts,
    const struct archived_wal *archive, bool as_json, FILE *out)
{
	struct backup_span *spans =
	    calloc(facts->catalog.n + 1, sizeof(*spans));
	bool ok = true;
	size_t n;

	if (spans == NULL)
		return false;
	n = backup_list_spans(facts, archive, spans);
	if (as_json) {
		ok = print_json(database, facts, spans, n, out);
	} else {
		print_schedule(database, facts, out);
		print_table(facts, spans, n, out);
	}
	free(spans);
	return ok;
}

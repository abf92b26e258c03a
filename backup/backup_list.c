/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_list.h"

#include <glib.h>
#include <inttypes.h>
#include <sys/param.h>
#include <time.h>

#include "backup/decide_span.h"
#include "backup/wal_archived.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/times.h"
#include "lib/json.h"
#include "lib/translate.h"

#define MB (INT64_C(1024) * 1024)
/*
 * The buffer space for the JSON of the configuration, of one backup, or of one
 * restorable time span.
 */
#define JSON_PART_MAX 4096

static const char *const limits[] = {
	[SPAN_LIMIT_PRESENT] = "archive",
	[SPAN_LIMIT_GAP] = "gap",
	[SPAN_LIMIT_RESTORE] = "restore",
	[SPAN_LIMIT_BACKUP] = "backup",
	[SPAN_LIMIT_PROMOTION] = "promotion",
};

struct backup_listing {
	const struct backup_facts *facts;
	struct choice_facts choice;
	time_t archived_s; /* when the last WAL file was archived */
};

/*
 * Returns the first second to which the backup can be restored, or 0.
 * recovery_s is rounded down, so that second itself may be too early.
 */
static int64_t
first_time_s(const struct backup *backup)
{
	return backup->recovery_s != 0 ? backup->recovery_s + 1 : 0;
}

/*
 * Advances *span, which is all zeros at first, to the next time span that can
 * be restored. Unless a primary archives, the last span ends with the archive.
 */
static bool
next_span(const struct backup_listing *listing, struct backup_span *span)
{
	if ((span->from_s != 0 && span->limit == SPAN_LIMIT_PRESENT) ||
	    !decide_span_after(&listing->choice, span->until_s, span))
		return false;
	if (span->limit == SPAN_LIMIT_PRESENT &&
	    !decide_backup_is_archiving(listing->facts))
		span->until_s = MIN(MIN(span->until_s, listing->archived_s),
		    decide_span_present_reach(&listing->choice));
	return span->until_s >= span->from_s;
}

/* Formats a time in the form that gaussha restore --to accepts. */
static const char *
time_text(int64_t seconds, char buf[TIMES_TEXT_MAX])
{
	return seconds != 0 ? times_seconds(seconds, buf) : "-";
}

static const char *
status_text(const struct backup *backup)
{
	if (backup->status == BACKUP_UNREADABLE)
		return _("UNREADABLE");
	return backup->status_text[0] != '\0' ? backup->status_text : "RUNNING";
}

static const char *
remark(const struct backup_listing *listing, const struct backup *backup)
{
	enum backup_problem problem =
	    backup_problem_of(listing->choice.catalog, backup);

	if (backup->status == BACKUP_UNFINISHED)
		return _(", or interrupted");
	if (backup->status != BACKUP_GOOD)
		return "";
	if (problem == BACKUP_PROBLEM_PARENT)
		return _(", but its base is lost");
	if (problem == BACKUP_PROBLEM_TABLESPACE)
		return _(", but lacks a tablespace");
	if (!backup_suits_release(backup, listing->choice.release))
		return _(", of another release of openGauss");
	if (backup->pinned_s > listing->facts->now_s)
		return _(", pinned");
	return backup->parent[0] != '\0' ? _(", incremental") : "";
}

static const char *
proof_text(const struct backup_proof *proof, char buf[TIMES_TEXT_MAX])
{
	if (proof->verdict == BACKUP_PROVEN)
		return time_text(proof->time_s, buf);
	return proof->verdict == BACKUP_DISPROVEN ? "FAILED" : "no";
}

static void
print_table(const struct backup_listing *listing, FILE *out)
{
	const struct backup_catalog *catalog = listing->choice.catalog;
	char a[TIMES_TEXT_MAX], b[TIMES_TEXT_MAX], c[TIMES_TEXT_MAX];

	if (catalog->n > 0)
		output_line_format(out, "%-7s %s %s %s  %s %s", "ID",
		    language_pad("STARTED", -24),
		    language_pad("RESTORES FROM", -24),
		    language_pad("SIZE", 10), language_pad("PROVEN", -24),
		    _("STATUS"));
	for (size_t i = 0; i < catalog->n; i++) {
		const struct backup *backup = &catalog->backups[i];

		output_line_format(out,
		    "%-7s %-24s %-24s %7" PRId64 " MB  %s %s%s", backup->id,
		    time_text(backup->start_s, a),
		    time_text(first_time_s(backup), b), backup->bytes / MB,
		    language_pad(proof_text(&backup->proof, c), -24),
		    status_text(backup), remark(listing, backup));
	}
}

static void
print_problems(const struct backup_facts *facts, FILE *out)
{
	for (size_t i = 0; i < facts->catalog.n; i++) {
		const struct backup *backup = &facts->catalog.backups[i];

		if (backup->proof.verdict == BACKUP_DISPROVEN)
			output_line_format(out,
			    "The proof of %s has failed on %s: %s", backup->id,
			    backup->proof.node, backup->proof.failure);
	}
	if (facts->gap.nmissing != 0)
		output_line_format(out,
		    "The WAL file %s is missing or damaged, so a new backup is needed.",
		    facts->gap.first);
	if (facts->config.options.skips_proofs)
		output_line_format(out, "Proofs are turned off.");
	if (facts->result.failure[0] != '\0')
		output_line_format(out, "The last attempt has failed on %s: %s",
		    facts->result.node, facts->result.failure);
	if (upgrade_state_is_open(facts->upgrade))
		output_line_format(out,
		    "An upgrade of openGauss is open: undo it before a restore.");
}

static void
print_span(const struct backup_listing *listing, const struct backup_span *span,
    FILE *out)
{
	char a[TIMES_TEXT_MAX], b[TIMES_TEXT_MAX], c[TIMES_TEXT_MAX];
	const char *from = time_text(span->from_s, a);
	const char *until = time_text(span->until_s, b);

	if (span->is_doubtful)
		output_line_format(out,
		    "Can only be tried: %s to %s (the proof of its backup has failed)",
		    from, until);
	else if (span->limit == SPAN_LIMIT_GAP)
		output_line_format(out,
		    "Can be restored: %s to %s (then the archive has a gap)",
		    from, until);
	else if (span->limit == SPAN_LIMIT_RESTORE)
		output_line_format(out,
		    "Can be restored: %s to %s (then it was restored)", from,
		    until);
	else if (span->limit == SPAN_LIMIT_PROMOTION)
		output_line_format(out,
		    "Can be restored: %s to %s (then a promotion may have lost commits)",
		    from, until);
	else if (listing->facts->is_archive_off)
		output_line_format(out,
		    "Can be restored: %s to %s (then the archive was ended)",
		    from, until);
	else if (listing->facts->has_primary && listing->archived_s == 0)
		output_line_format(
		    out, "Can be restored: %s to %s (now)", from, until);
	else if (listing->facts->has_primary)
		output_line_format(out,
		    "Can be restored: %s to %s (now; the last WAL was archived at %s)",
		    from, until, time_text(listing->archived_s, c));
	else
		output_line_format(out,
		    "Can be restored: %s to %s (the last archived commit; a later time needs the node with the most WAL)",
		    from, until);
}

static void
print_spans(const struct backup_listing *listing, FILE *out)
{
	struct backup_span span = { 0 };
	char from[TIMES_TEXT_MAX];

	while (next_span(listing, &span))
		print_span(listing, &span, out);
	if (span.from_s == 0)
		output_line_format(
		    out, "Nothing can be restored: run gaussha backup now");
	else if (span.until_s < span.from_s)
		output_line_format(out,
		    "Can only be tried: %s and later (the archive has no commit since; use the node with the most WAL)",
		    time_text(span.from_s, from));
}

static void
add_backup(struct json *json, const struct backup_listing *listing,
    const struct backup *backup)
{
	char lsn[LSN_TEXT_MAX];

	json_open(json, NULL, '{');
	json_text(json, "id", backup->id);
	json_text(json, "status", status_text(backup));
	json_flag(json, "usable",
	    backup_is_usable(
		listing->choice.catalog, backup, listing->choice.release));
	json_flag(json, "lacks_tablespace", backup->lacks_tablespace);
	json_text(json, "parent", backup->parent);
	json_number(json, "started", backup->start_s);
	json_number(json, "ended", backup->end_s);
	json_number(json, "restores_from", first_time_s(backup));
	json_number(json, "bytes", backup->bytes);
	json_text(json, "start_lsn", lsn_text(backup->start_lsn, lsn));
	json_text(json, "stop_lsn", lsn_text(backup->stop_lsn, lsn));
	if (backup->proof.verdict != BACKUP_UNPROVEN) {
		json_open(json, "proof", '{');
		json_flag(
		    json, "passed", backup->proof.verdict == BACKUP_PROVEN);
		json_number(json, "when", backup->proof.time_s);
		json_text(json, "node", backup->proof.node);
		json_text(json, "failure", backup->proof.failure);
		json_close(json, '}');
	}
	json_close(json, '}');
}

/*
 * Returns the JSON member "until" of a span, which for the current span is the
 * time of the last archived WAL. Scripts derive the age of unarchived commits
 * from it, as they did with GaussHA 0.7.0.
 */
static time_t
archived_until_s(
    const struct backup_listing *listing, const struct backup_span *span)
{
	return span->limit == SPAN_LIMIT_PRESENT
		   ? MIN(span->until_s, MAX(span->from_s, listing->archived_s))
		   : span->until_s;
}

static bool
print_json(
    const char *database, const struct backup_listing *listing, FILE *out)
{
	const struct backup_facts *facts = listing->facts;
	const struct backup_config *config = &facts->config;
	size_t size = (facts->catalog.n + 1) * JSON_PART_MAX;
	char at[32];

	for (struct backup_span span = { 0 }; next_span(listing, &span);)
		size += JSON_PART_MAX;
	g_autofree char *text = g_malloc(size);
	struct json whole = json_begin(text, size), *json = &whole;

	snprintf(at, sizeof(at), "%02u:%02u", config->minute / 60,
	    config->minute % 60);
	json_open(json, NULL, '{');
	json_text(json, "database", database);
	json_text(json, "directory", config->directory);
	json_text(json, "instance", config->instance);
	json_number(json, "keep", config->keep);
	json_text(json, "at", at);
	json_text(json, "zone", config->options.zone);
	json_flag(json, "scheduled", !config->is_off);
	json_text(json, "failure", facts->result.failure);
	json_text(json, "proofs", backup_proofs_text(&config->options));
	json_number(json, "archived", listing->archived_s);
	json_open(json, "backups", '[');
	for (size_t i = 0; i < facts->catalog.n; i++)
		add_backup(json, listing, &facts->catalog.backups[i]);
	json_close(json, ']');
	json_open(json, "restorable", '[');
	for (struct backup_span span = { 0 }; next_span(listing, &span);) {
		json_open(json, NULL, '{');
		json_number(json, "from", span.from_s);
		json_number(json, "until", archived_until_s(listing, &span));
		json_number(json, "latest", span.until_s);
		json_text(json, "limit", limits[span.limit]);
		json_flag(json, "doubtful", span.is_doubtful);
		json_close(json, '}');
	}
	json_close(json, ']');
	json_close(json, '}');
	if (json->out.ok)
		fprintf(out, "%s\n", text);
	return json->out.ok;
}

bool
backup_list_print(const char *database, const struct backup_facts *facts,
    const struct archived_wal *archive, const struct wal_ends *ends,
    bool as_json, FILE *out)
{
	const struct backup_config *config = &facts->config;
	const struct backup_listing listing = {
		.facts = facts,
		.choice = { .catalog = &facts->catalog,
		    .archive = archive,
		    .release = upgrade_state_is_open(facts->upgrade)
				   ? 0
				   : facts->release,
		    .last_restore_s = facts->restored_s,
		    .now_s = facts->now_s,
		    .ends = ends },
		.archived_s = decide_span_archived(archive),
	};

	if (as_json)
		return print_json(database, &listing, out);
	if (config->is_off)
		output_line_format(out,
		    "%s: backups in %s, the newest %u are kept; the schedule is off",
		    database, config->directory, config->keep);
	else
		output_line_format(out,
		    "%s: backups in %s, the newest %u are kept; daily at %s",
		    database, config->directory, config->keep,
		    BACKUP_SCHEDULE_TEXT(config));
	print_table(&listing, out);
	print_problems(facts, out);
	print_spans(&listing, out);
	return true;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/symptoms/decide_results.h"

#include <string.h>

#include "keeper/database.h"
#include "lib/array.h"
#include "lib/id_list.h"

/*
 * One call of decide_results() adds at most this much to the time for which
 * something, such as a primary, has been missing. A keeper that was paused
 * knows nothing about the time in between.
 */
#define STEP_MAX_MS 2000
/* A standby counts as receiving WAL if its position has moved at most this long
 * before the primary's did. It takes two reports to see a position move. */
#define WAL_LATE_MS 3000
/* A newly opened stream counts as working for this long, the time of two
 * reports, in which its first WAL should appear. */
#define FIRST_WAL_MS 1200
/*
 * From this attempt of a rebuild on, it counts as advancing only when it has
 * copied more than any earlier attempt.
 */
#define REPEATED_TRIES 3

bool
decide_is_overdue(const struct absence *absence, int64_t limit_ms)
{
	return absence->is_now && absence->ms >= limit_ms;
}

static void
note_absence(struct absence *absence, bool is_missing, int64_t step_ms)
{
	if (is_missing && absence->is_now) {
		absence->ms += step_ms;
		absence->last_ms += step_ms;
	} else if (!is_missing) {
		absence->last_ms = 0;
	}
	absence->is_now = is_missing;
	absence->present_ms = is_missing ? 0 : absence->present_ms + step_ms;
	if (absence->present_ms >= RESULT_STEADY_MS)
		absence->ms = 0;
}

const struct standby_results *
decide_results_of(const struct results *results, uint32_t node)
{
	return FIND_NODE(results->standbys, results->nstandbys, node);
}

/*
 * Returns true if the node is known to have the database. That includes a
 * stopped database, whose keeper still reports the application_name.
 */
static bool
is_known_database(const struct peers *peers, uint32_t node)
{
	const struct peer *peer = peers_get(peers, node);

	return peer != NULL && (peer->report.has_database ||
				   peer->report.application_name[0] != '\0');
}

/*
 * Lists the nodes that should have the database. A node that has never reported
 * the database may be a mere voter, so it is listed only if all nodes are
 * configured to have it.
 */
static void
list_standbys(struct results *results, const struct database *database)
{
	const struct partition_verdict *cluster = &database->view.verdict;
	struct standby_results listed[PARTITION_NODES_MAX];
	unsigned n = 0;

	if (cluster->nvoters == 0)
		return;
	EACH_OF (voter, cluster->voters, cluster->nvoters) {
		uint32_t node = voter->node;
		const struct standby_results *known =
		    decide_results_of(results, node);

		if (known != NULL)
			listed[n++] = *known;
		else if (database->registration.ndatabases >=
			     cluster->nvoters ||
			 is_known_database(&database->peers, node))
			listed[n++] = (struct standby_results){ .node = node };
	}
	memcpy(results->standbys, listed, n * sizeof(listed[0]));
	results->nstandbys = n;
}

/*
 * Compares WAL positions too, because a stream may stay open although no WAL
 * arrives.
 */
bool
decide_has_wal(const struct peers *peers, uint32_t node, struct moment now)
{
	const struct report *source = peers_primary(peers, now);
	const struct peer *standby = peers_get(peers, node);
	const struct peer *primary =
	    source == NULL ? NULL : peers_get(peers, source->node);

	if (primary != NULL && primary == standby)
		return true;
	if (standby == NULL ||
	    peers_presence(standby, now) != PEERS_REPORTING ||
	    !standby->report.running || !standby->report.receiving)
		return false;
	return primary == NULL ||
	       moment_is_recent(standby->stream_opened, FIRST_WAL_MS, now) ||
	       lsn_cmp(standby->report.lsn, primary->report.lsn) >= 0 ||
	       moment_between_ms(standby->moved, primary->moved) < WAL_LATE_MS;
}

static bool
has_repair_advanced(
    struct standby_results *standby, const struct report *report)
{
	const struct monitor_note *note = &report->symptoms.note;
	bool has_advanced = note->tries >= REPEATED_TRIES
				? note->copied_kb > standby->most_kb
				: note->copied_kb > standby->copied_kb ||
				      report->percent > standby->percent;

	standby->percent = report->percent;
	standby->copied_kb = note->copied_kb;
	if (note->copied_kb > standby->most_kb)
		standby->most_kb = note->copied_kb;
	return has_advanced;
}

static void
judge_standby(struct standby_results *standby, const struct peers *peers,
    int64_t step_ms, struct moment now)
{
	const struct report *report = peers_find(peers, standby->node, now);
	const struct peer *peer = peers_get(peers, standby->node);
	bool is_well = decide_has_wal(peers, standby->node, now);

	/* The last report of a lost node is believed for as long as stalls are
	 * tolerated, but its stream was already missing in that time. */
	if (!is_well)
		standby->stream.ms += standby->unheard_ms;
	standby->unheard_ms =
	    is_well ? moment_between_ms(peer->received_at, now) : 0;
	note_absence(&standby->stream, !is_well, step_ms);
	note_absence(&standby->repair,
	    !is_well && report != NULL && report_must_be_built(report),
	    step_ms);
	if (is_well)
		standby->most_kb = 0;
	else if (report != NULL && has_repair_advanced(standby, report))
		standby->repair.ms = standby->repair.last_ms = 0;
}

static void
judge_primary(
    struct results *results, const struct report *primary, int64_t step_ms)
{
	static const struct report none;
	const struct report *of = primary != NULL ? primary : &none;
	const struct wal_archive *archive = &of->survey.archive;

	note_absence(
	    &results->logins, of->symptoms.login.state != LOGIN_WORKS, step_ms);
	note_absence(&results->commits, of->symptoms.commit_ms != 0, step_ms);
	note_absence(&results->archive, archive->nwaiting > 0, step_ms);
	if (primary == NULL || lsn_cmp(archive->from, results->archived) == 0)
		return;
	results->archived = archive->from;
	results->archive.ms = results->archive.last_ms = 0;
}

/*
 * Counts the time without a primary that commits. Waiting commits and a lost
 * node are noticed only after some seconds, which are added afterwards.
 */
static void
judge_service(struct results *results, const struct database *database,
    int64_t step_ms, struct moment now)
{
	const struct report *primary = peers_primary(&database->peers, now);
	struct absence *absence = &results->primary;
	int64_t late_ms = results->primary_unheard_ms;
	/* A region that follows needs no primary. */
	bool is_missing = region_state_leads(database);

	results->primary_unheard_ms = 0;
	if (primary != NULL) {
		is_missing =
		    moment_is_set(database->start_retry.clients_wait_since) ||
		    primary->service.cause != WAIT_NONE ||
		    primary->trouble.kind == TROUBLE_STALL;
		late_ms = (int64_t)primary->service.waited_s * 1000;
		results->primary_unheard_ms = moment_between_ms(
		    peers_get(&database->peers, primary->node)->received_at,
		    now);
	}
	if (is_missing)
		absence->ms += late_ms < absence->present_ms
				   ? late_ms
				   : absence->present_ms;
	note_absence(absence, is_missing, step_ms);
}

void
decide_results(
    struct results *results, const struct database *database, struct moment now)
{
	const struct report *primary = peers_primary(&database->peers, now);
	bool has_source = primary != NULL || !region_state_leads(database);
	int64_t step_ms = moment_between_ms(results->judged_at, now);

	if (step_ms > STEP_MAX_MS)
		step_ms = STEP_MAX_MS;
	results->judged_at = now;
	list_standbys(results, database);
	judge_service(results, database, step_ms, now);
	judge_primary(results, primary, step_ms);
	/*
	 * Without a primary no standby can stream, so that time is not counted
	 * against the standbys.
	 */
	EACH_OF (standby, results->standbys, results->nstandbys) {
		if (has_source)
			judge_standby(standby, &database->peers, step_ms, now);
		else
			standby->stream.is_now = standby->repair.is_now = false;
	}
}

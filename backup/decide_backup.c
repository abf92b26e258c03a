/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/decide_backup.h"

#include <glib.h>
#include <string.h>

#include "backup/decide_span.h"
#include "lib/array.h"
#include "lib/fnv1a.h"
#include "lib/text.h"
#include "lib/translate.h"
#include "lib/why.h"

/* The pause after a failed attempt: before another node, or the same one. */
#define NEXT_NODE_S 1800
#define SAME_NODE_S 3600
/* How long the primary leaves a job to a standby that does not stream yet. */
#define STANDBY_S 2400

#define DAY_S INT64_C(86400)
/*
 * The longest time from the start of an attempt until gs_probackup chooses the
 * backup's id, which is the backup's start time.
 */
#define LAUNCH_S 60
/* After a promotion, a standby may have the former term for this long. */
#define CATCH_UP_S 600

static bool
counts(const struct backup_facts *facts, const struct backup *backup)
{
	return backup->status == BACKUP_GOOD &&
	       backup->start_s <= facts->now_s + BACKUP_SKEW_S;
}

static bool
counts_as_full(const struct backup_facts *facts, const struct backup *backup)
{
	return counts(facts, backup) && backup->parent[0] == '\0';
}

static const struct backup *
newest_with(const struct backup_facts *facts, enum backup_problem worst)
{
	for (size_t i = facts->catalog.n; i-- > 0;) {
		const struct backup *backup = &facts->catalog.backups[i];

		if (counts(facts, backup) &&
		    backup_problem_of(&facts->catalog, backup) <= worst)
			return backup;
	}
	return NULL;
}

const struct backup *
decide_backup_newest(const struct backup_facts *facts)
{
	return newest_with(facts, BACKUP_PROBLEM_PROOF);
}

static enum backup_event
event_since(const struct backup_facts *facts, const struct backup *newest)
{
	if (facts->gap.nmissing != 0)
		return BACKUP_EVENT_GAP;
	if (newest_with(facts, BACKUP_PROBLEM_TABLESPACE) != newest)
		return BACKUP_EVENT_TABLESPACE;
	if (newest == NULL)
		return BACKUP_EVENT_NONE;
	if (newest->start_s < facts->restored_s)
		return BACKUP_EVENT_RESTORE;
	if (!decide_span_follows(newest, &facts->promotion))
		return BACKUP_EVENT_PROMOTION;
	return upgrade_state_is_open(facts->upgrade) ||
		       backup_suits_release(newest, facts->release)
		   ? BACKUP_EVENT_NONE
		   : BACKUP_EVENT_UPGRADE;
}

struct backup_result
decide_backup_result(const struct backup_facts *facts)
{
	const struct backup *newest = decide_backup_newest(facts);
	struct backup_result result = facts->result;

	result.good_s = newest != NULL ? newest->start_s : 0;
	result.took_s =
	    newest != NULL ? MAX(newest->end_s - newest->start_s, 0) : 0;
	result.event = event_since(facts, newest);
	if (result.begun_s == 0 || result.ended_s != 0)
		return result;
	result.ended_s = facts->now_s;
	if (result.failing_s == 0)
		result.failing_s = facts->now_s;
	TEXT_COPY(
	    result.failure, result.good_s >= result.begun_s
				? "the deletion of old backups was interrupted"
				: "it was interrupted");
	return result;
}

int64_t
decide_backup_past(const struct backup_facts *facts, int64_t time_s)
{
	return time_s <= facts->now_s + BACKUP_SKEW_S ? time_s : 0;
}

/* Returns when the present history of the database began, or 0. */
static int64_t
history_since_s(const struct backup_facts *facts)
{
	return MAX(decide_backup_past(facts, facts->restored_s),
	    decide_backup_past(facts, facts->promotion.time));
}

bool
decide_backup_is_missing(const struct backup_facts *facts)
{
	const struct backup *newest = decide_backup_newest(facts);

	return newest == NULL || newest->start_s < facts->config.since_s ||
	       event_since(facts, newest) != BACKUP_EVENT_NONE;
}

/*
 * Returns true for a good full backup, and for a backup that has failed its
 * trial restore, which may have changed its status to CORRUPT.
 */
static bool
was_made(const struct backup_facts *facts, const struct backup *backup)
{
	return counts_as_full(facts, backup) ||
	       (backup->proof.verdict == BACKUP_DISPROVEN &&
		   decide_backup_past(facts, backup->start_s) != 0);
}

/*
 * Returns the start of the newest backup that has failed its trial restore, or
 * 0.
 */
static int64_t
last_disproven_s(const struct backup_facts *facts)
{
	for (size_t i = facts->catalog.n; i-- > 0;)
		if (facts->catalog.backups[i].proof.verdict ==
			BACKUP_DISPROVEN &&
		    was_made(facts, &facts->catalog.backups[i]))
			return facts->catalog.backups[i].start_s;
	return 0;
}

/*
 * Returns the time since which a new backup is due because the last one has
 * failed its trial restore, or 0. After two such failures in a row no extra
 * backup is due, because the cause persists, and more backups would only fill
 * the storage.
 */
static int64_t
disproven_s(const struct backup_facts *facts)
{
	const struct backup *last = NULL, *before = NULL;

	EACH_OF (backup, facts->catalog.backups, facts->catalog.n) {
		if (!was_made(facts, backup))
			continue;
		before = last;
		last = backup;
	}
	if (last == NULL || last->proof.verdict != BACKUP_DISPROVEN ||
	    (before != NULL && before->proof.verdict == BACKUP_DISPROVEN))
		return 0;
	return MAX(
	    decide_backup_past(facts, last->proof.time_s), last->start_s + 1);
}

int64_t
decide_backup_due_s(const struct backup_facts *facts)
{
	const int64_t since_s =
	    decide_backup_past(facts, facts->config.since_s);

	return MAX(MAX(facts->scheduled_s, since_s),
	    MAX(history_since_s(facts), disproven_s(facts)));
}

static bool
deletes_good_backup(const struct backup_facts *facts)
{
	g_autofree bool *deletes = g_new(bool, facts->catalog.n);

	decide_backup_deletes(facts, deletes);
	for (size_t i = 0; i < facts->catalog.n; i++)
		if (facts->catalog.backups[i].status == BACKUP_GOOD &&
		    deletes[i])
			return true;
	return false;
}

/*
 * Returns true if the event needs a backup although the schedule does not. The
 * limits end the attempts of a standby whose backups do not help, because it is
 * far behind.
 */
static bool
needs_backup(
    const struct backup_facts *facts, const struct backup_result *result)
{
	const int64_t after_s = result->good_s - facts->promotion.time;

	if (result->event == BACKUP_EVENT_GAP)
		return result->good_s <= facts->gap.time;
	if (result->event == BACKUP_EVENT_PROMOTION)
		return after_s >= 0 && after_s < CATCH_UP_S;
	return result->event == BACKUP_EVENT_UPGRADE ||
	       result->event == BACKUP_EVENT_TABLESPACE;
}

enum backup_work
decide_backup_work(const struct backup_facts *facts)
{
	const struct backup_result result = decide_backup_result(facts);
	const bool has_failed = result.failure[0] != '\0';
	const int64_t due_s = decide_backup_due_s(facts);

	/*
	 * During an upgrade, back up only in the phase UPGRADE_APPLIED, because
	 * the other phases restart the servers or change their system catalog.
	 */
	if (facts->config.is_off || facts->now_s < due_s ||
	    (upgrade_state_is_open(facts->upgrade) &&
		facts->upgrade.phase != UPGRADE_APPLIED))
		return BACKUP_WORK_NONE;
	if (MAX(result.good_s, last_disproven_s(facts)) < due_s ||
	    (has_failed &&
		result.good_s < decide_backup_past(facts, result.begun_s)) ||
	    needs_backup(facts, &result))
		return BACKUP_WORK_MAKE;
	return has_failed || deletes_good_backup(facts) ? BACKUP_WORK_DELETE
							: BACKUP_WORK_NONE;
}

/* Returns the start of the present history, or of the first backup after
 * the last upgrade, whichever is later; or 0. */
static int64_t
last_break_s(const struct backup_facts *facts)
{
	int64_t break_s = history_since_s(facts);
	bool was_other = false;

	EACH_OF (backup, facts->catalog.backups, facts->catalog.n) {
		const bool is_other =
		    !backup_suits_release(backup, facts->release);

		if (!counts(facts, backup))
			continue;
		if (was_other && !is_other)
			break_s = MAX(break_s, backup->start_s);
		was_other = is_other;
	}
	return break_s;
}

/*
 * Returns the start of the oldest full backup that --keep asks for, or 0 if
 * there are too few. The first full backup after a restore or an upgrade
 * (break_s) is not counted. The count begins at the newest backup that has
 * passed its trial restore, so that an untested backup causes no deletion.
 */
static int64_t
counted_since_s(const struct backup_facts *facts, int64_t break_s)
{
	const struct backup *extra = NULL;
	bool has_begun = facts->config.options.skips_proofs;
	unsigned n = 0;

	for (size_t i = facts->catalog.n; i-- > 0 && break_s != 0;)
		if (counts_as_full(facts, &facts->catalog.backups[i]) &&
		    facts->catalog.backups[i].start_s >= break_s)
			extra = &facts->catalog.backups[i];
	for (size_t i = facts->catalog.n; i-- > 0;) {
		const struct backup *backup = &facts->catalog.backups[i];

		if (!counts_as_full(facts, backup))
			continue;
		has_begun |= backup->proof.verdict == BACKUP_PROVEN;
		if (has_begun && backup != extra &&
		    backup->proof.verdict != BACKUP_DISPROVEN &&
		    ++n == facts->config.keep)
			return backup->start_s;
	}
	return 0;
}

/*
 * Returns true if a backup from before the last restore or upgrade (break_s)
 * must still be kept. It stays until the schedule alone would have replaced it,
 * and for at least a day after break_s, because a second attempt at the restore
 * needs it.
 */
static bool
outlasts_break(const struct backup_facts *facts, const struct backup *backup,
    int64_t break_s)
{
	const int64_t life_s = DAY_S * facts->config.keep *
			       MAX(facts->config.options.full_days, 1);

	return backup->start_s < break_s &&
	       (facts->now_s < break_s + DAY_S ||
		   facts->now_s < backup->start_s + life_s);
}

/* Returns the start of the oldest full backup that is kept, or 0 if all are. */
static int64_t
kept_since_s(const struct backup_facts *facts)
{
	const int64_t break_s = last_break_s(facts);
	int64_t since_s = counted_since_s(facts, break_s);

	if (event_since(facts, decide_backup_newest(facts)) !=
	    BACKUP_EVENT_NONE)
		return 0;
	EACH_OF (backup, facts->catalog.backups, facts->catalog.n)
		if (counts_as_full(facts, backup) &&
		    outlasts_break(facts, backup, break_s))
			since_s = MIN(since_s, backup->start_s);
	return since_s;
}

/*
 * Returns true if the backup itself is no longer needed. The caller must still
 * check whether a needed backup is based on it.
 */
static bool
is_obsolete(const struct backup_facts *facts, const struct backup *backup,
    int64_t since_s)
{
	const struct backup_result *last = &facts->result;
	int64_t after_s = backup->start_s - last->begun_s;
	bool is_of_last_attempt = after_s >= 0 && after_s <= LAUNCH_S;

	if (backup->status == BACKUP_UNREADABLE)
		return backup->is_blank && is_of_last_attempt &&
		       (last->ended_s == 0 || last->failure[0] != '\0');
	if (backup->pinned_s > facts->now_s)
		return false;
	/*
	 * A recent unfinished backup is deleted only if GaussHA's last attempt
	 * began it, because the administrator's own job may still be writing
	 * it.
	 */
	return backup->status == BACKUP_FAILED || backup->start_s < since_s ||
	       (backup->status == BACKUP_UNFINISHED && is_of_last_attempt);
}

/* A parent comes before its child in the catalog, and stays if that does. */
void
decide_backup_deletes(const struct backup_facts *facts, bool ret_deletes[])
{
	const struct backup *backups = facts->catalog.backups;
	const int64_t since_s = kept_since_s(facts);

	for (size_t i = 0; i < facts->catalog.n; i++)
		ret_deletes[i] = is_obsolete(facts, &backups[i], since_s);
	for (size_t i = facts->catalog.n; i-- > 0;) {
		if (ret_deletes[i] || backups[i].parent[0] == '\0')
			continue;
		for (size_t j = i; j-- > 0;)
			if (strcmp(backups[j].id, backups[i].parent) == 0) {
				ret_deletes[j] = false;
				break;
			}
	}
}

/*
 * All backups are examined, because after a restore a newer backup can begin at
 * a lower WAL position than an older one.
 */
struct lsn
decide_backup_oldest_wal(
    const struct backup_facts *facts, const struct backup **ret_unknown)
{
	const struct backup *newest = decide_backup_newest(facts);
	struct lsn oldest = { 0 };

	*ret_unknown = NULL;
	if (newest == NULL || event_since(facts, newest) != BACKUP_EVENT_NONE)
		return oldest;
	oldest = newest->start_lsn;
	EACH_OF (backup, facts->catalog.backups, facts->catalog.n) {
		if (backup->start_lsn.bytes != 0)
			oldest.bytes =
			    MIN(oldest.bytes, backup->start_lsn.bytes);
		if (backup->status == BACKUP_UNREADABLE ||
		    (backup->status == BACKUP_DOUBTFUL &&
			backup->start_lsn.bytes == 0))
			*ret_unknown = backup;
	}
	if (*ret_unknown != NULL)
		oldest.bytes = 0;
	return oldest;
}

/*
 * Returns true if only failed or unfinished backups follow this one. Otherwise
 * gs_probackup could choose a later one as the base, even one that is not
 * validated or is dated in the future.
 */
static bool
is_last(const struct backup_catalog *catalog, const struct backup *backup)
{
	while (++backup < catalog->backups + catalog->n)
		if (backup->status != BACKUP_FAILED &&
		    backup->status != BACKUP_UNFINISHED)
			return false;
	return true;
}

/*
 * It is the nearest good full backup, because an incremental backup is based on
 * the preceding good one.
 */
const struct backup *
decide_backup_full_of(
    const struct backup_catalog *catalog, const struct backup *backup)
{
	while (backup > catalog->backups &&
	       (backup->parent[0] != '\0' || backup->status != BACKUP_GOOD))
		backup--;
	return backup;
}

static bool
may_follow(const struct backup_facts *facts, const struct backup *base,
    const char *origin, struct why *why)
{
	const struct backup_catalog *catalog = &facts->catalog;
	const int64_t days = facts->config.options.full_days;

	if (base == NULL || !is_last(catalog, base) ||
	    backup_problem_of(catalog, base) != BACKUP_PROBLEM_NONE)
		return why_fail(why, "there is no sound backup to build on");
	if (base->start_s >= MAX(facts->scheduled_s, facts->config.since_s))
		return why_fail(why, "it is not the daily one");
	/*
	 * Subtract half a day, so that a full backup that started late does not
	 * postpone the next one by a day.
	 */
	if (days <= 1 ||
	    facts->now_s - decide_backup_full_of(catalog, base)->start_s >=
		days * DAY_S - DAY_S / 2)
		return why_fail(why, "a full one is due");
	if (base->start_s <= facts->restored_s || base->is_mid_upgrade ||
	    base->release != facts->release ||
	    upgrade_state_is_open(facts->upgrade))
		return why_fail(why, "it follows a restore or an upgrade");
	if (facts->gap.nmissing != 0)
		return why_fail(why, "the archive has a gap");
	if (origin[0] == '\0')
		return why_fail(why,
		    "enable_cbm_tracking is off, or the server's term is unknown");
	return strcmp(base->origin, origin) == 0 ||
	       why_fail(why,
		   "the last one is from another node, or from before a promotion or a rebuild");
}

const struct backup *
decide_increment_base(
    const struct backup_facts *facts, const char *origin, struct why *why)
{
	const struct backup *base = decide_backup_newest(facts);

	return may_follow(facts, base, origin, why) ? base : NULL;
}

/*
 * A backup from before a restore or an upgrade gets no trial restore, because
 * the current WAL cannot be replayed onto it.
 */
const struct backup *
decide_proving_backup(const struct backup_facts *facts)
{
	const struct backup *backup = decide_backup_newest(facts), *full;

	if (backup == NULL || facts->config.options.skips_proofs ||
	    decide_backup_result(facts).event != BACKUP_EVENT_NONE)
		return NULL;
	if (backup_problem_of(&facts->catalog, backup) != BACKUP_PROBLEM_NONE)
		return NULL;
	full = decide_backup_full_of(&facts->catalog, backup);
	if (full->proof.verdict == BACKUP_UNPROVEN)
		return full;
	return backup->proof.verdict == BACKUP_UNPROVEN ? backup : NULL;
}

static void
read_verdicts(
    const struct backup_catalog *catalog, struct backup_proving *state)
{
	const struct backup_proof *last = NULL;

	state->proven_s = 0;
	EACH_OF (backup, catalog->backups, catalog->n) {
		if (backup->proof.verdict != BACKUP_UNPROVEN)
			last = &backup->proof;
		if (backup->proof.verdict == BACKUP_PROVEN &&
		    backup->status == BACKUP_GOOD)
			state->proven_s = backup->start_s;
	}
	state->has_failed = last != NULL && last->verdict == BACKUP_DISPROVEN;
	if (state->has_failed)
		TEXT_COPY(state->failure, last->failure);
}

/* Records an attempt that has no verdict. */
static void
note_end(struct backup_proving *state, int64_t now_s,
    enum proof_outcome outcome, const char *reason)
{
	state->ended_s = now_s;
	state->failing_s = outcome == PROOF_NO_ROOM ? 0 : now_s;
	state->lacks_room &= outcome == PROOF_NO_ROOM;
	state->failure[0] = '\0';
	backup_text_append(state->failure, reason);
}

/*
 * Earlier failed attempts at a trial restore are forgotten if there is a new
 * backup or another directory for trial restores.
 */
struct backup_proving
decide_proving_state(const struct backup_facts *facts)
{
	const char *directory = facts->config.options.proof_directory;
	const int64_t place =
	    fnv1a_add(FNV1A_BEGIN, directory, strlen(directory));
	const int64_t good_s = decide_backup_result(facts).good_s;
	const bool waits = decide_proving_backup(facts) != NULL;
	struct backup_proving state = facts->proving;

	if (facts->config.options.skips_proofs)
		return (struct backup_proving){ 0 };
	if (!waits || state.place != place)
		state = (struct backup_proving){ .place = place };
	if (state.good_s != good_s)
		state.begun_s = state.ended_s = state.failing_s = 0;
	state.good_s = good_s;
	if (waits && (state.waits_s == 0 ||
			 state.waits_s > facts->now_s + BACKUP_SKEW_S))
		state.waits_s = facts->now_s;
	if (state.begun_s != 0 && state.ended_s == 0)
		note_end(&state, facts->now_s, PROOF_NOT_TRIED,
		    _("it was interrupted"));
	read_verdicts(&facts->catalog, &state);
	return state;
}

/* The primary is the last node to try, so if it lacks room, all nodes do. */
struct backup_proving
decide_proving_ended(const struct backup_facts *facts,
    enum proof_outcome outcome, const char *reason)
{
	struct backup_facts after = *facts;

	after.proving.lacks_room |= facts->is_primary;
	if (outcome == PROOF_PASSED || outcome == PROOF_FAILED)
		after.proving = (struct backup_proving){ 0 };
	else
		note_end(&after.proving, facts->now_s, outcome, reason);
	return decide_proving_state(&after);
}

/* A job that is due, and its last attempt. */
struct job_demand {
	bool is_proof;
	int64_t due_s;
	const char *node;
	int64_t failed_s; /* when that attempt has failed, or 0 */
	bool lacked_room;
	/* A standby that does not stream yet would do the job better. */
	bool expects_standby;
};

/* Lists the nodes that can do the job, the best first; returns the standbys. */
static size_t
rank_nodes(const struct backup_facts *facts, struct backup_job *job)
{
	struct run_node nodes[PARTITION_NODES_MAX];
	enum run_role role =
	    facts->is_cold && !job->is_proof ? RUN_PRIMARY : RUN_ANY;
	size_t nstandbys = 0;
	int64_t id;

	memcpy(nodes, facts->nodes, sizeof(nodes));
	while ((id = decide_run(role, nodes, facts->nnodes)) >= 0)
		for (size_t i = 0; i < facts->nnodes; i++) {
			if (nodes[i].id != id)
				continue;
			job->nodes[job->n++] = facts->names[i];
			nstandbys += !nodes[i].is_primary;
			nodes[i].is_primary = nodes[i].is_standby = false;
		}
	return nstandbys;
}

/*
 * A node that is gone causes no pause, and neither does a lack of room until
 * all nodes have tried.
 */
static struct backup_job
choose_nodes(const struct backup_facts *facts, const struct job_demand *demand)
{
	const int64_t failed_s = decide_backup_past(facts, demand->failed_s);
	struct backup_job ranked = { .is_proof = demand->is_proof },
			  job = ranked;
	int64_t from_s = 0;
	size_t first = 0;

	if (rank_nodes(facts, &ranked) == 0 && demand->expects_standby)
		from_s = decide_backup_past(facts, demand->due_s) + STANDBY_S;
	for (size_t i = 0; i < ranked.n && failed_s != 0; i++) {
		if (strcmp(ranked.nodes[i], demand->node) != 0)
			continue;
		first = (i + 1) % ranked.n;
		if (demand->lacked_room ? first == 0 : first == i)
			from_s = MAX(from_s, failed_s + SAME_NODE_S);
		else if (!demand->lacked_room)
			from_s = MAX(from_s, failed_s + NEXT_NODE_S);
	}
	for (; job.n < ranked.n && facts->now_s >= from_s; job.n++)
		job.nodes[job.n] = ranked.nodes[(first + job.n) % ranked.n];
	return job;
}

/*
 * A backup may begin beside a proof, which can take days. A backup that has
 * failed does not delay the proof of an earlier one.
 */
struct backup_job
decide_job(const struct backup_facts *facts)
{
	const struct backup_result *result = &facts->result;
	const struct backup_proving *proving = &facts->proving;
	const struct backup *unproven = decide_proving_backup(facts);
	struct backup_job job = { 0 };

	if (!facts->is_primary ||
	    (result->begun_s != 0 && result->ended_s == 0))
		return job;
	if (decide_backup_work(facts) != BACKUP_WORK_NONE)
		job = choose_nodes(facts,
		    &(struct job_demand){ .due_s = decide_backup_due_s(facts),
			.node = result->node,
			.failed_s =
			    result->failure[0] != '\0' ? result->ended_s : 0,
			.expects_standby =
			    facts->has_rebuild && !facts->is_cold });
	if (job.n > 0 || unproven == NULL ||
	    upgrade_state_is_open(facts->upgrade) ||
	    (proving->begun_s != 0 && proving->ended_s == 0))
		return job;
	return choose_nodes(
	    facts, &(struct job_demand){ .is_proof = true,
		       .due_s = MAX(proving->waits_s, unproven->end_s),
		       .node = proving->node,
		       .failed_s = proving->ended_s,
		       .lacked_room = proving->failing_s == 0,
		       .expects_standby = facts->nnodes > 1 });
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/decide_restore.h"

#include <stddef.h>

#include "cli/interrupt.h"
#include "gauss/decide_overwrite.h"
#include "lib/why.h"

static const char *
cluster_veto(const struct restore_facts *facts)
{
	if (!facts->has_majority)
		return "the keepers have no majority: start more nodes, or see gaussha survive";
	if (facts->is_paused)
		return "promotions are paused: run gaussha resume, or end Pacemaker's maintenance";
	if (facts->is_mixed)
		return "the nodes have different releases of GaussHA: finish the upgrade first";
	if (facts->is_lite)
		return "the other nodes must be rebuilt, and mode=lite forbids that";
	if (facts->follows_region)
		return "this region does not lead: restore in the other one";
	if (facts->is_cascade)
		return "this node is a cascaded standby and is never promoted: restore on another node";
	return NULL;
}

static bool
can_replace(const struct restore_facts *facts, struct why *why)
{
	if (!facts->exists && !facts->has_time)
		why_set(why, "there is no directory %.300s", facts->directory);
	else if (facts->is_of_other)
		why_set(why, "%.300s has the data of another resource",
		    facts->directory);
	else if (facts->is_in_place && facts->is_started)
		why_set(why,
		    "the cluster uses %.200s: run pcs resource disable %.64s, and then restore the backup there",
		    facts->datadir, facts->name);
	else if (facts->has_time && !facts->is_in_place &&
		 facts->obstacle[0] != '\0')
		why_set(why,
		    "%.200s: run pcs resource disable %.64s, save and empty %.100s, and repeat the command with that directory",
		    facts->obstacle, facts->name, facts->datadir);
	else if (!facts->is_in_place && facts->obstacle[0] != '\0')
		why_set(why,
		    "%.200s: run pcs resource disable %.64s, and restore the backup into %.150s itself",
		    facts->obstacle, facts->name, facts->datadir);
	else if (!facts->is_beside)
		why_set(why,
		    "%.150s must be beside the data directory: move it to %.150s.restored",
		    facts->directory, facts->datadir);
	else
		return true;
	return false;
}

/*
 * A backup that was restored in place may have the mark, too, because backups
 * copy it. So the mark counts there only while the cluster runs that data.
 * Otherwise the restore begins anew, which is always safe.
 */
static bool
has_replaced(const struct restore_facts *facts)
{
	return facts->is_marked &&
	       (!facts->has_time || facts->is_datadir_unpacked) &&
	       (facts->is_in_place ? facts->is_started_here : !facts->exists);
}

enum restore_verdict
decide_restore(const struct restore_facts *facts, struct why *ret_why)
{
	const char *veto = cluster_veto(facts);

	if (veto != NULL) {
		why_set(ret_why, "%s", veto);
		return RESTORE_REFUSED;
	}
	if (has_replaced(facts))
		return RESTORE_CONTINUES;
	return can_replace(facts, ret_why) ? RESTORE_BEGINS : RESTORE_REFUSED;
}

/* A backup is a copy of the primary's history, and can be restored again. */
bool
decide_restore_asks_first(const struct restore_facts *facts, bool is_yes)
{
	const bool is_original =
	    !facts->is_backup && (facts->is_in_place || facts->is_kept_copy);
	const struct overwrite_facts directory = {
		.content = is_original ? CONTENT_UNPROVEN : CONTENT_CONTAINED,
		.is_ordered = is_yes,
	};

	return decide_overwrite(&directory) != OVERWRITE_ALLOWED;
}

/* The replay lets the data grow, and the node's database needs room too. */
uint64_t
decide_restore_room(const struct restore_disk *disk, uint64_t data_mb)
{
	const uint64_t reserve_mb = disk->total_mb / 50;

	return data_mb + data_mb / 10 + (reserve_mb < 2048 ? reserve_mb : 2048);
}

/*
 * openGauss renames recovery.conf as soon as it finds the target, and removes
 * only the WAL after the first commit that it must not replay. A server that is
 * stopped then, for example in the pause, replays that commit at its next
 * start.
 */
static bool
was_stopped_at_target(const struct recovery_facts *facts)
{
	return facts->has_done &&
	       (facts->state == CONTROL_IN_ARCHIVE_RECOVERY ||
		   facts->state == CONTROL_SHUT_DOWN_IN_RECOVERY);
}

enum recovery_step
decide_restore_recovery(const struct recovery_facts *facts, struct why *ret_why)
{
	if (facts->is_running && facts->has_log)
		return RECOVERY_AWAIT;
	if (facts->is_running)
		why_set(ret_why,
		    "a server runs in %.200s: if it pauses at its target, run select pg_xlog_replay_resume() there; then stop it with gs_ctl stop",
		    facts->directory);
	else if (facts->has_conf && !facts->has_label && facts->has_log &&
		 !facts->has_sockets)
		why_set(ret_why,
		    "%.200s was recovered already, and cannot take more WAL: delete it and unpack the backup again, or remove recovery.conf to use this data as it is",
		    facts->directory);
	else if (facts->has_conf || facts->has_label)
		return RECOVERY_START;
	else if (was_stopped_at_target(facts))
		why_set(ret_why,
		    "the recovery in %.200s was stopped at its target, and another start would replay too much: restore the backup again, or remove recovery.done to use this data anyway",
		    facts->directory);
	else
		return facts->state == CONTROL_SHUT_DOWN ? RECOVERY_DONE
							 : RECOVERY_START;
	return RECOVERY_REFUSED;
}

/* The WAL of an earlier restore continues the backup as well as the original
 * WAL does, and its first commit is later than the target too. */
bool
decide_restore_reached(const struct reach_facts *facts, struct why *ret_why)
{
	if (facts->displaced[0] != '\0')
		why_set(ret_why,
		    "the replayed WAL may be another server's, because the archive's %s was displaced without a failover or restore",
		    facts->displaced);
	else if (facts->has_target && !facts->has_stopped)
		why_set(ret_why, "the WAL ended before the recovery target");
	else if (facts->next_restore_s != 0 &&
		 facts->stop_s >= facts->next_restore_s)
		why_set(ret_why,
		    "an earlier restore has replaced the archive's WAL before the recovery target");
	else if (facts->is_archive_empty)
		why_set(ret_why,
		    "the directory of restore_command has no WAL, and may not be mounted");
	else if (facts->nbeyond > 0)
		why_set(ret_why,
		    "the WAL ended at a gap, before the archive's last %zu files",
		    facts->nbeyond);
	else
		return true;
	return false;
}

bool
decide_restore_may_force(
    uint64_t term_before, uint64_t term_now, bool is_last_primary)
{
	return term_now <= term_before || is_last_primary;
}

unsigned
decide_restore_time(unsigned now_s, unsigned parameter_s, unsigned mark_s)
{
	const unsigned year_s = 366 * 24 * 3600;
	unsigned latest = parameter_s;

	/* The owner can write the mark, and must not use up the numbers. */
	if (mark_s > latest && (mark_s <= now_s || mark_s - now_s <= year_s))
		latest = mark_s;
	return now_s > latest ? now_s : latest + 1;
}

#define UNCHANGED  "the cluster is unchanged"
#define STOPPED    "the database may be stopped on all nodes; " INTERRUPT_REPEAT
#define RESTORED   "the database is restored"
#define FOREVER_MS (INT64_C(366) * 24 * 3600 * 1000)

static const struct driver_step refusal = { .verdict = DRIVER_REFUSE };

static struct driver_step
act(enum restore_action action, const struct restore_progress *progress)
{
	struct driver_step step = { .verdict = DRIVER_ACT,
		.action = action,
		.asks = action == RESTORE_ACCEPT,
		/* The data directory is being replaced. */
		.keeps_facts =
		    action >= RESTORE_MARK && action != RESTORE_PROMOTE,
		.advice = STOPPED };

	if (action <= RESTORE_ACCEPT) {
		step.advice = UNCHANGED "; " INTERRUPT_REPEAT;
		step.unfinished = UNCHANGED;
		step.is_harmless = true;
	} else if (action <= RESTORE_KEEP)
		step.unfinished = progress->way_back.text;
	else if (action <= RESTORE_MOVE)
		step.unfinished =
		    "the database is stopped; run the command again";
	else
		step.unfinished = "not finished; run the command again";
	return step;
}

/* The archive may have more WAL by now than an earlier attempt has found. */
static bool
is_spoiled(const struct restore_progress *progress)
{
	return progress->recovery == RECOVERY_REFUSED || progress->has_failed ||
	       (progress->recovery == RECOVERY_DONE &&
		   progress->missed.text[0] != '\0');
}

static struct driver_step
prepare_step(const struct restore_facts *facts,
    const struct restore_progress *progress,
    const struct driver_attempt *attempt, struct why *why)
{
	const bool is_first = attempt->nacts == 0;
	struct driver_step step = act(RESTORE_RECOVER, progress);

	if (facts->has_time &&
	    (!facts->is_unpacked ||
		(is_first && facts->is_own && is_spoiled(progress)))) {
		*why = progress->no_backup;
		if (why->text[0] != '\0')
			return refusal;
		if (facts->is_empty || facts->is_own)
			return act(
			    facts->is_empty ? RESTORE_UNPACK : RESTORE_DISCARD,
			    progress);
		why_set(why,
		    "%.300s is not empty, and was not unpacked for this time: save what you need of it, and empty it",
		    facts->directory);
		return refusal;
	}
	*why = progress->refusal;
	step.asks = decide_restore_asks_first(facts, !attempt->asks);
	return progress->recovery == RECOVERY_REFUSED ? refusal : step;
}

/* A rebuild takes as long as it takes. */
static struct driver_step
follow_step(const struct restore_facts *facts,
    const struct restore_progress *progress,
    const struct driver_attempt *attempt, struct why *why)
{
	struct driver_step step = { .verdict = DRIVER_WAIT,
		.target = progress->rebuilds,
		.timeout_ms =
		    progress->rebuilds == REBUILDS_RUN ? FOREVER_MS : 0,
		.percent = progress->percent,
		.is_printed = true };

	*why = progress->awaited;
	if (attempt->last.action != RESTORE_REPORT) {
		if (progress->rebuilds >= REBUILDS_HELD || attempt->has_waited)
			step = act(RESTORE_REPORT, progress);
		step.advice = RESTORED
		    ", and the standbys continue to copy it: see gaussha status";
		return step;
	}
	if (progress->rebuilds == REBUILDS_DONE) {
		why_set(why,
		    facts->has_scheduled_backups
			? "%s is restored. A new backup follows by itself: see gaussha backup list."
			: "%s is restored. Make a new base backup now.",
		    facts->name);
		return (struct driver_step){ .verdict = DRIVER_DONE };
	}
	return (struct driver_step){ .verdict = DRIVER_REFUSE,
		.unfinished = progress->rebuilds == REBUILDS_HELD ? RESTORED
								  : RESTORED
				  ", and the rebuilds continue by themselves" };
}

struct driver_step
decide_restore_step(const struct restore_facts *facts,
    const struct restore_progress *progress,
    const struct driver_attempt *attempt, struct why *ret_why)
{
	const enum restore_action last = attempt->last.action;
	struct driver_step step = { .unfinished = attempt->last.unfinished };
	enum restore_verdict verdict;

	if (last >= RESTORE_PROMOTE)
		return follow_step(facts, progress, attempt, ret_why);
	if (last >= RESTORE_MARK)
		return act(last + 1, progress);
	/* The recovery and the question may have taken hours. */
	verdict = decide_restore(facts, ret_why);
	if (verdict == RESTORE_REFUSED)
		return step;
	if (last < RESTORE_RECOVER)
		return verdict == RESTORE_CONTINUES
			   ? act(RESTORE_START, progress)
			   : prepare_step(facts, progress, attempt, ret_why);
	if (verdict == RESTORE_BEGINS &&
	    (!facts->has_time || facts->is_unpacked))
		return act(last + 1, progress);
	why_set(ret_why, "the directory has changed meanwhile");
	return step;
}

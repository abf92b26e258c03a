/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/decide_restore.h"

#include <stddef.h>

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
	if (!facts->exists)
		why_set(why, "there is no directory %.300s", facts->directory);
	else if (facts->is_of_other)
		why_set(why, "%.300s has the data of another resource",
		    facts->directory);
	else if (facts->is_in_place && facts->is_started)
		why_set(why,
		    "the cluster uses %.200s: run pcs resource disable %.64s, and then restore the backup there",
		    facts->datadir, facts->name);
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
	if (facts->has_target && !facts->has_stopped)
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

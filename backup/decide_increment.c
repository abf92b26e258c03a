/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/decide_increment.h"

#include <string.h>
#include <sys/param.h>

#include "backup/decide_backup.h"
#include "lib/why.h"

#define DAY_S (24 * 3600)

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
 * Returns the full backup with which this backup's chain begins. That is the
 * nearest good full backup, because an incremental backup is based on the
 * preceding good one.
 */
static const struct backup *
full_of(const struct backup_catalog *catalog, const struct backup *backup)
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
	if (days <= 1 || facts->now_s - full_of(catalog, base)->start_s >=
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

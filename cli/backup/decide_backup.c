/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/backup/decide_backup.h"

#include <string.h>
#include <sys/param.h>

#include "lib/text.h"

/* How far the clocks of two nodes may differ. */
#define SKEW_S 3600
/* gs_probackup has chosen its id this long after an attempt has begun. */
#define LAUNCH_S 60

static bool
counts(const struct backup_facts *facts, const struct backup *backup)
{
	return backup->status == BACKUP_GOOD &&
	       backup->start_s <= facts->now_s + SKEW_S;
}

const struct backup *
decide_backup_newest(const struct backup_facts *facts)
{
	for (size_t i = facts->catalog.n; i-- > 0;)
		if (counts(facts, &facts->catalog.backups[i]))
			return &facts->catalog.backups[i];
	return NULL;
}

static enum backup_event
event_since(const struct backup_facts *facts, const struct backup *newest)
{
	if (newest == NULL)
		return BACKUP_EVENT_NONE;
	if (newest->start_s < facts->restored_s)
		return BACKUP_EVENT_RESTORE;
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
	TEXT_COPY(
	    result.failure, result.good_s >= result.begun_s
				? "the deletion of old backups was interrupted"
				: "it was interrupted");
	return result;
}

static int64_t
waits_s(const struct backup_facts *facts, const struct backup_result *result)
{
	if (result->failure[0] != '\0' &&
	    strcmp(result->node, facts->node) == 0)
		return BACKUP_RETRY_S;
	if (facts->role == BACKUP_ROLE_CHOSEN)
		return 0;
	return facts->role == BACKUP_ROLE_STANDBY ? BACKUP_STANDBY_WAITS_S
						  : BACKUP_PRIMARY_WAITS_S;
}

/* A time that a wrong clock has put into the future must delay nothing. */
static int64_t
past(const struct backup_facts *facts, int64_t time_s)
{
	return time_s <= facts->now_s + SKEW_S ? time_s : 0;
}

static int64_t
due_since_s(const struct backup_facts *facts)
{
	return MAX(facts->scheduled_s, MAX(past(facts, facts->config.since_s),
					   past(facts, facts->restored_s)));
}

/* The chosen node notices an upgrade, and backups that the site has made or
 * deleted. */
bool
decide_backup_reads_catalog(const struct backup_facts *facts)
{
	const struct backup_result *result = &facts->result;

	return facts->role == BACKUP_ROLE_CHOSEN ||
	       past(facts, result->good_s) < due_since_s(facts) ||
	       result->event != BACKUP_EVENT_NONE ||
	       result->failure[0] != '\0' ||
	       (result->begun_s != 0 && result->ended_s == 0);
}

bool
decide_backup_is_missing(const struct backup_facts *facts)
{
	const struct backup *newest = decide_backup_newest(facts);

	return newest == NULL || newest->start_s < facts->config.since_s ||
	       event_since(facts, newest) != BACKUP_EVENT_NONE;
}

enum backup_work
decide_backup_work(const struct backup_facts *facts)
{
	struct backup_result result = decide_backup_result(facts);
	bool has_failed = result.failure[0] != '\0';
	int64_t due_s = due_since_s(facts);

	/* The other phases restart the servers, or change their catalog. */
	if (facts->config.is_off || facts->role == BACKUP_ROLE_NONE ||
	    (upgrade_state_is_open(facts->upgrade) &&
		facts->upgrade.phase != UPGRADE_APPLIED))
		return BACKUP_WORK_NONE;
	if (has_failed)
		due_s = MAX(due_s, past(facts, result.begun_s));
	if (facts->now_s <
	    MAX(due_s, has_failed ? past(facts, result.ended_s) : 0) +
		waits_s(facts, &result))
		return BACKUP_WORK_NONE;
	if (result.good_s < due_s || (result.event == BACKUP_EVENT_UPGRADE &&
					 facts->role == BACKUP_ROLE_CHOSEN))
		return BACKUP_WORK_MAKE;
	return has_failed ? BACKUP_WORK_DELETE : BACKUP_WORK_NONE;
}

/* Returns the start of the oldest full backup that is kept, or 0 if all are. */
static int64_t
kept_since_s(const struct backup_facts *facts)
{
	unsigned n = 0;

	if (event_since(facts, decide_backup_newest(facts)) !=
	    BACKUP_EVENT_NONE)
		return 0;
	for (size_t i = facts->catalog.n; i-- > 0;) {
		const struct backup *backup = &facts->catalog.backups[i];

		if (counts(facts, backup) && backup->parent[0] == '\0' &&
		    ++n == facts->config.keep)
			return backup->start_s;
	}
	return 0;
}

/* Without regard to the backups that are based on it. */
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
	/* A recent unfinished backup is deleted only if our last attempt began
	 * it, because the site's own job may still be writing it. */
	return backup->status == BACKUP_FAILED || backup->start_s < since_s ||
	       (backup->status == BACKUP_UNFINISHED && is_of_last_attempt);
}

/* A parent is older than its child, and so comes before it. */
static bool
descends_from(const struct backup *backup, const struct backup *ancestor)
{
	const char *parent = backup->parent;

	for (const struct backup *one = backup; one-- > ancestor;) {
		if (strcmp(one->id, parent) != 0)
			continue;
		if (one == ancestor)
			return true;
		parent = one->parent;
	}
	return false;
}

bool
decide_backup_deletes(
    const struct backup_facts *facts, const struct backup *backup)
{
	const struct backup *end = facts->catalog.backups + facts->catalog.n;
	int64_t since_s = kept_since_s(facts);

	if (!is_obsolete(facts, backup, since_s))
		return false;
	for (const struct backup *later = backup + 1; later < end; later++)
		if (!is_obsolete(facts, later, since_s) &&
		    descends_from(later, backup))
			return false;
	return true;
}

/* After a restore, a newer backup can begin at a lower position. */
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
	for (size_t i = 0; i < facts->catalog.n; i++) {
		const struct backup *backup = &facts->catalog.backups[i];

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

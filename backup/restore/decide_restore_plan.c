/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/decide_restore_plan.h"

#include <string.h>
#include <sys/param.h>

#include "gauss/decide_room.h"
#include "gauss/wal/wal_files.h"
#include "lib/array.h"
#include "lib/why.h"

/* Ranks node i as the node on which the restore continues; the highest rank
 * wins. */
static unsigned
rank_as_host(const struct restore_plan *plan, unsigned i, bool is_interrupted)
{
	const struct restore_survey *survey = &plan->members[i].survey;

	if (survey->has_replaced)
		return survey->is_origin ? 3 : 2;
	return survey->has_begun && is_interrupted;
}

unsigned
decide_restore_host(const struct restore_plan *plan, bool is_interrupted)
{
	unsigned host = 0;

	for (unsigned i = 1; i < plan->n; i++)
		if (rank_as_host(plan, i, is_interrupted) >
		    rank_as_host(plan, host, is_interrupted))
			host = i;
	return host;
}

bool
decide_restore_named_host(const struct restore_plan *plan, const char *begun_on,
    unsigned *ret_host, struct why *ret_why)
{
	const bool is_interrupted = begun_on[0] != '\0';

	*ret_host = 0;
	if (plan->members[0].survey.has_directory)
		return !is_interrupted ||
		       strcmp(begun_on, plan->members[0].name) == 0 ||
		       why_fail(ret_why,
			   "this restore was begun on %s, and this node has its own directory of that name: repeat the command there, or run gaussha accept command_interrupted first to restore this one",
			   begun_on);
	*ret_host = decide_restore_host(plan, is_interrupted);
	for (unsigned i = 0; *ret_host != 0 && i < plan->n; i++)
		if (i != *ret_host && rank_as_host(plan, i, is_interrupted) > 0)
			return why_fail(ret_why,
			    "%s and %s have each begun to restore a directory of that name: repeat the command on the node that you mean",
			    plan->members[*ret_host].name,
			    plan->members[i].name);
	return true;
}

/*
 * Returns the size of the restored data. Before the recovery it is an estimate:
 * the backup may grow by the WAL to replay, but hardly beyond the size of the
 * present database.
 */
static int64_t
find_needed_mb(const struct restore_plan *plan)
{
	const struct restore_survey *host = &plan->members[plan->host].survey;
	const struct restore_amounts *amounts = &plan->amounts;
	int64_t present_mb = 0, mb;

	if (host->has_replaced)
		return host->data_mb;
	if (plan->is_recovered && host->restored_mb != 0)
		return host->restored_mb;
	EACH_OF (member, plan->members, plan->n)
		present_mb = MAX(present_mb, member->survey.data_mb);
	mb = MAX(amounts->backup_mb, host->restored_mb);
	return MAX(mb, MIN(mb + amounts->replay_mb, present_mb));
}

/*
 * Adds 5% to the agent's limit, because the agent decides later, when the sizes
 * have changed a little. The agent keeps the former data whenever it can, so a
 * needless warning of deletion does no harm.
 */
int64_t
decide_restore_keeping_mb(const struct restore_plan *plan)
{
	const int64_t mb =
	    (int64_t)decide_room_beside_mb((uint64_t)plan->needed_mb);

	return mb + mb / 20;
}

/* Returns the space that a copy of the data needs in the parent directory. */
static int64_t
copying_mb(const struct restore_plan *plan, const struct restore_survey *node)
{
	const int64_t own_mb = node->data_mb + node->wal_mb;

	return (int64_t)decide_room_beside_mb(
	    (uint64_t)(node->is_parent_apart ? own_mb
					     : own_mb + plan->needed_mb));
}

static bool
can_rename(const struct restore_plan *plan, const struct restore_survey *node)
{
	return node->can_rename && !node->is_own_disk_short &&
	       !node->is_other_disk_short &&
	       node->free_mb >= decide_restore_keeping_mb(plan);
}

/*
 * Returns true if a node that cannot rename its data directory has room to copy
 * it into the parent directory. Tablespaces outside the data directory are not
 * copied, but renamed on their own disks.
 */
static bool
can_copy(const struct restore_plan *plan, const struct restore_survey *node)
{
	return !node->can_rename && !node->is_other_disk_short &&
	       node->beside_mb >= copying_mb(plan, node);
}

static enum restore_fate
fate_of_standby(
    const struct restore_plan *plan, const struct restore_member *member)
{
	const struct restore_survey *node = &member->survey;
	const bool continues = plan->members[plan->host].survey.has_replaced;

	if (!member->has_replied)
		return FATE_UNKNOWN;
	if (continues && node->has_data && !node->is_superseded)
		return FATE_RESTORED;
	if (node->free_mb + node->data_mb + node->wal_mb <
	    (int64_t)decide_room_least_mb((uint64_t)plan->needed_mb))
		return FATE_TOO_SMALL;
	if (!node->has_data)
		return FATE_EMPTY;
	if (can_rename(plan, node))
		return FATE_RENAMED;
	return node->has_copy || can_copy(plan, node) ? FATE_COPIED
						      : FATE_DELETED;
}

/*
 * Decides what becomes of the former data on the node that recovers the backup.
 * Its WAL does not count as free space, because the WAL is deleted only after
 * the recovery.
 */
static enum restore_fate
fate_of_host(const struct restore_plan *plan)
{
	const struct restore_survey *node = &plan->members[plan->host].survey;

	if (node->has_replaced)
		return FATE_RESTORED;
	/*
	 * If the backup is restored into the data directory itself, the
	 * administrator has removed the former data.
	 */
	if (!node->has_data || node->is_in_place)
		return FATE_EMPTY;
	if (!plan->is_inside)
		return FATE_RENAMED;
	if (node->free_mb + node->data_mb <
	    (int64_t)decide_room_least_mb(
		(uint64_t)(plan->needed_mb + plan->needed_mb / 8)))
		return FATE_TOO_SMALL;
	return can_copy(plan, node) ? FATE_COPIED : FATE_DELETED;
}

static unsigned
count_standbys(const struct restore_plan *plan, enum restore_fate fate)
{
	unsigned n = 0;

	for (unsigned i = 0; i < plan->n; i++)
		n += i != plan->host && plan->members[i].fate == fate;
	return n;
}

bool
decide_restore_stops_first(const struct restore_plan *plan)
{
	return plan->is_inside && !plan->is_recovered &&
	       !plan->members[plan->host].survey.is_copied_in;
}

static int64_t
seconds_for(const struct restore_plan *plan, int64_t mb)
{
	return (mb + plan->mb_per_s - 1) / plan->mb_per_s;
}

/*
 * Estimates how long clients have no database, and how long they cannot write.
 * The standbys copy the primary at the same time, and share its speed.
 */
static void
estimate(struct restore_plan *plan)
{
	const struct restore_member *host = &plan->members[plan->host];
	const unsigned ncopying = count_standbys(plan, FATE_COPIED);
	const unsigned nready = count_standbys(plan, FATE_RESTORED);
	const unsigned nbuilt = count_standbys(plan, FATE_EMPTY) +
				count_standbys(plan, FATE_RENAMED) +
				count_standbys(plan, FATE_DELETED);
	int64_t mb = 0;

	plan->mb_per_s = plan->amounts.mb_per_s > 0 ? plan->amounts.mb_per_s
						    : RESTORE_MB_PER_S;
	if (decide_restore_stops_first(plan))
		mb = plan->needed_mb + plan->amounts.replay_mb;
	else if (host->survey.is_copied_in && !host->survey.has_replaced)
		mb = plan->needed_mb;
	if (host->fate == FATE_COPIED)
		mb += host->survey.data_mb + host->survey.wal_mb;
	plan->down_s = RESTORE_RESTART_S + seconds_for(plan, mb);
	mb = plan->needed_mb * (nbuilt + ncopying);
	if (nready + nbuilt < plan->sync_least)
		mb += plan->needed_mb * (plan->sync_least - nready - nbuilt);
	if (nready >= plan->sync_least)
		plan->writes_s = plan->down_s;
	else if (nready + nbuilt + ncopying < plan->sync_least)
		plan->writes_s = -1;
	else
		plan->writes_s =
		    plan->down_s + RESTORE_RESTART_S + seconds_for(plan, mb);
}

static bool
has_former(const struct restore_survey *node)
{
	return node->has_data && !node->is_superseded;
}

/*
 * Returns true if nothing is lost with the node's data while "other" has its
 * own. Positions are compared only among the latest nodes, because another one
 * may have diverged.
 */
static bool
covers(const struct restore_survey *other, const struct restore_survey *node)
{
	if (!has_former(other) || (node->has_latest && !other->has_latest))
		return false;
	if (node->is_damaged)
		return true;
	return !other->is_damaged &&
	       (!node->has_latest || node->wal_end == 0 ||
		   other->wal_end == 0 || other->wal_end >= node->commits_end);
}

static bool
keeps_data(enum restore_fate fate)
{
	return fate == FATE_RENAMED || fate == FATE_COPIED ||
	       fate == FATE_TOO_SMALL;
}

/* The host deletes its data before the backup is known to work. */
static bool
is_host_covered(const struct restore_plan *plan)
{
	const struct restore_survey *host = &plan->members[plan->host].survey;

	for (unsigned i = 0; i < plan->n; i++)
		if (i != plan->host && plan->members[i].survey.has_latest &&
		    covers(&plan->members[i].survey, host))
			return true;
	return false;
}

static bool
is_kept_elsewhere(
    const struct restore_plan *plan, const struct restore_survey *node)
{
	EACH_OF (member, plan->members, plan->n)
		if (keeps_data(member->fate) && covers(&member->survey, node))
			return true;
	return false;
}

/*
 * The archive lacks at least the WAL file that the primary is writing. A
 * restore that has replaced the data must be finished.
 */
static bool
spares_last_copy(struct restore_plan *plan, struct why *why)
{
	if (plan->members[plan->host].fate == FATE_RESTORED)
		return true;
	EACH_OF (member, plan->members, plan->n) {
		if (member->fate != FATE_DELETED ||
		    member->survey.is_superseded ||
		    is_kept_elsewhere(plan, &member->survey))
			continue;
		plan->needs_proven = true;
		if (plan->proven_end == 0 ||
		    plan->proven_end + (int64_t)WAL_ARCHIVE_FILE_BYTES <
			member->survey.commits_end)
			return why_fail(why,
			    "no node can keep the present data of %s, and no proven backup leads to it: make room on that node (see gaussha copy list), or have a backup proven",
			    member->name);
	}
	return true;
}

static bool
is_possible(const struct restore_plan *plan, struct why *why)
{
	const struct restore_member *host = &plan->members[plan->host];

	for (unsigned i = 0; i < plan->n; i++)
		if (plan->members[i].fate == FATE_TOO_SMALL &&
		    (i == plan->host ||
			(plan->writes_s < 0 && host->fate != FATE_RESTORED)))
			return why_fail(why,
			    "the restored data has %lld MB, which %s cannot hold even without its present data: make room there (see gaussha copy list), and repeat the command",
			    (long long)plan->needed_mb, plan->members[i].name);
	return host->fate != FATE_DELETED || is_host_covered(plan) ||
	       why_fail(why,
		   "%s cannot keep its present data, and no other node has it: run the command on another node, or wait until a standby streams",
		   host->name);
}

bool
decide_restore_plan(struct restore_plan *plan, struct why *ret_why)
{
	plan->needed_mb = find_needed_mb(plan);
	plan->roomy = -1;
	plan->needs_proven = false;
	for (unsigned i = 0; i < plan->n; i++) {
		struct restore_member *member = &plan->members[i];

		/*
		 * Until this restore has replaced the data, a kept copy that a
		 * node reports is from an earlier restore.
		 */
		member->survey.has_copy &=
		    plan->members[plan->host].survey.has_replaced;
		member->fate = i == plan->host ? fate_of_host(plan)
					       : fate_of_standby(plan, member);
		if (member->fate == FATE_RENAMED &&
		    decide_restore_stops_first(plan) &&
		    plan->members[plan->host].survey.has_data)
			plan->roomy = (int)i;
	}
	estimate(plan);
	return is_possible(plan, ret_why) && spares_last_copy(plan, ret_why);
}

void
decide_restore_recall(
    struct restore_plan *now, const struct restore_plan *before)
{
	for (unsigned i = 0; i < now->n && i < before->n; i++) {
		const struct restore_member *former = &before->members[i];
		struct restore_member *member = &now->members[i];

		if (strcmp(member->name, former->name) != 0)
			continue;
		member->survey.has_latest |= former->survey.has_latest;
		member->survey.is_damaged |= former->survey.is_damaged;
	}
}

bool
decide_restore_deletes_data(const struct restore_plan *plan)
{
	return plan->members[plan->host].fate == FATE_DELETED ||
	       count_standbys(plan, FATE_DELETED) > 0;
}

bool
decide_restore_may_order(enum restore_fate fate)
{
	return fate == FATE_EMPTY || fate == FATE_COPIED ||
	       fate == FATE_DELETED;
}

bool
decide_restore_member_room(
    const struct restore_plan *plan, unsigned i, struct restore_room *ret_room)
{
	const struct restore_survey *node = &plan->members[i].survey;
	const enum restore_fate fate = plan->members[i].fate;
	int64_t mb;

	if (fate == FATE_UNKNOWN || fate == FATE_RESTORED ||
	    (fate == FATE_COPIED && node->has_copy))
		return false;
	if (fate == FATE_COPIED ||
	    (fate == FATE_DELETED && !node->can_rename)) {
		*ret_room = (struct restore_room){ node->beside_mb,
			copying_mb(plan, node) };
		return true;
	}
	if (i == plan->host && fate != FATE_DELETED)
		mb = plan->needed_mb - node->restored_mb;
	else if (fate == FATE_EMPTY || fate == FATE_TOO_SMALL)
		mb = (int64_t)decide_room_least_mb((uint64_t)plan->needed_mb) -
		     node->data_mb - node->wal_mb;
	else
		mb = decide_restore_keeping_mb(plan);
	*ret_room = (struct restore_room){ node->free_mb, MAX(mb, 0) };
	return true;
}

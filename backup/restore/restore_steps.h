/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_steps.h - the steps of a restore, in their order. Each section names
 * its source file. restore_unpack.h comes between the last WAL and the
 * recovery.
 */
#ifndef BACKUP_RESTORE_RESTORE_STEPS_H
#define BACKUP_RESTORE_RESTORE_STEPS_H

#include "backup/restore/decide_restore_plan.h"
#include "backup/restore/restore_observe.h"
#include "backup/restore/restore_proof.h"

/*
 * restore_nodes.c - all nodes' data and room, and the parts that run on another
 * node.
 */

/*
 * Fills plan->members with each node's name and its reply about its data and
 * free space. Returns false and sets *why if the local node does not reply.
 */
bool restore_nodes_survey(
    const struct restore *restore, struct restore_plan *plan, struct why *why);

/*
 * Calls decide_restore_plan(). The backups' storage may hang, so it is read
 * only if the verdict depends on it.
 */
bool restore_nodes_plan(
    const struct restore *restore, struct restore_plan *plan, struct why *why);

extern const struct envelope_command restore_nodes_survey_command;

/*
 * Makes a node copy its data from before the last restore into a directory
 * beside its data directory.
 */
extern const struct envelope_command restore_nodes_keep_command;

/*
 * Makes the node run the restore's steps before the user's confirmation, or, if
 * the request is confirmed, all steps until that node is the primary. The
 * result is valid until the next request to that node, and NULL after a
 * failure.
 */
const struct restore_outcome *restore_part_ask(
    const struct restore_order *request, const char *node, struct why *why);

/*
 * Serves restore_part_ask() on this node. It is defined in command_restore.c.
 */
bool restore_part_run(const struct restore_order *request,
    struct restore_outcome *ret_outcome, struct why *why);

extern const struct envelope_command restore_part_command;

/*
 * restore_question.c - what a restore will do, and the question that confirms
 * it.
 */

/*
 * Prints what happens to each node, how long clients will wait, and the size
 * and speed on which that estimate is based.
 */
void restore_question_print_plan(
    const struct restore *restore, const struct restore_plan *plan);

/*
 * Writes the confirmation prompt and its summary. last_commit is the time of
 * the last replayed commit, or "" if it is not known.
 */
void restore_question_fill(const struct restore *restore,
    const struct restore_plan *plan, const struct restore_progress *progress,
    const char *last_commit, struct driver_question *question);

/*
 * restore_last_wal.c - the WAL that is not archived yet. openGauss archives
 * only full files, so the last commits are usually missing.
 */

/*
 * Makes the primary commit after the target time, so that the recovery can
 * detect that it has reached the target. The primary then archives the WAL file
 * with that commit, and with order.point if that is set. Returns false and sets
 * *why if there is no primary, or after the timeout.
 */
bool restore_last_wal_archive(const struct restore *restore, struct why *why);

/* Copies the WAL files that the archive lacks from this node's data directory
 * into the unpacked backup. Returns false and sets *why if a copy fails. */
bool restore_last_wal_copy(const struct restore *restore, struct why *why);

/* Makes the primary write commit records for some seconds. A failure is
 * ignored. */
void restore_last_wal_commit(const char *primary, const char *database);

/* The primary's part of restore_last_wal_archive(). */
extern const struct envelope_command restore_last_wal_command;

/*
 * restore_recovery.c - recovers a backup outside of the cluster. The agent
 * starts a database only as a standby, which ignores restore_command. So a
 * separate server does it, without clients, peers or archiving.
 */

/*
 * Returns false and sets *why if the directory's path cannot hold the
 * recovering server's socket, because it is too long or has a comma.
 */
bool restore_recovery_suits_path(const char *directory, struct why *why);

/*
 * For a trial restore: recovers a backup that was just unpacked, and on success
 * leaves its server running.
 */
bool restore_recovery_open(const struct restore *restore, struct why *why);

/* Examines the directory; changes nothing. Sets *why for RECOVERY_REFUSED. */
enum recovery_step restore_recovery_examine(
    const struct instance *instance, struct why *why);

/*
 * Recovers the restored directory, or waits for the recovery that an
 * interrupted command has begun. Waits as long as the replay advances. A
 * directory beside the data directory is then isolated like a kept copy, so
 * that it can be read before it is used. Returns false and sets *why on
 * failure.
 */
bool restore_recovery_run(const struct restore *restore, struct why *why);

/* Gives the recovered directory this node's settings, and removes what
 * restore_result_observe() reads. */
bool restore_recovery_finish(const struct restore *restore, struct why *why);

/*
 * restore_verify.c - checks every table and index of a recovered backup. The
 * session is the superuser's, so no statement may plan a query on a user's
 * relation: the planner runs the functions in its indexes and constraints.
 */

#define RESTORE_VERIFY_NOTE "gaussha-check"

/*
 * Checks the pages and rows of all tables and indexes through the server that
 * runs in "recovered", and prints the counts. A relation that the server
 * refuses to read is printed and skipped. Returns READ_SOUND, or sets *why and
 * returns READ_DAMAGED or READ_DISTURBED.
 */
enum read_result restore_verify(
    const struct instance *recovered, struct moment deadline, struct why *why);

/*
 * Checks a backup that a restore has recovered; its server must be running. If
 * the check fails, stores the reason in the backup's directory. Returns false
 * only if the reason cannot be stored.
 */
bool restore_verify_and_note(const struct restore *restore, struct why *why);

/* Reads the stored reason, or "". Returns true if it is damage. */
bool restore_verify_read_note(
    const struct instance *recovered, struct why *ret_reason);

/*
 * If the replay or the check has found damage, records a failed proof for the
 * unpacked backup, unless it is proven. The next restore then prefers another
 * backup. Does nothing if this cluster may not write to the storage. has_failed
 * tells whether the recovery has failed.
 */
void restore_verify_blame(const struct restore *restore,
    const struct restore_source *source, bool has_failed);

/*
 * restore_follow.c - the promotion of the restored data, and the other nodes'
 * rebuilds.
 */

/* Forces the promotion of this node unless there is a primary. Returns false
 * and sets *why after the timeout. */
bool restore_follow_promotion(struct restore *restore, struct why *why);

/*
 * Observes the standbys' rebuilds, and sets the fields "rebuilds", "awaited",
 * "percent" and "due" of *progress.
 */
void restore_follow_rebuilds(const struct restore *restore,
    const struct restore_plan *plan, struct restore_progress *progress);

/*
 * Requests the rebuild of a node that cannot rename its data directory. If the
 * plan says so, the node first copies its former data.
 */
bool restore_follow_order(const struct restore *restore,
    const struct restore_member *member, struct why *why);

/* Prints where each of the other nodes has kept its data. */
void restore_follow_print_kept(
    const struct restore *restore, const struct restore_plan *plan);

/*
 * restore_abandon.c - gaussha restore --abandon: deletes the unpacked backup,
 * and lets the cluster serve its former data again. Returns the exit status.
 */
int restore_abandon(const struct arguments *arguments);

/*
 * Enables the resource, after a cleanup, because Pacemaker does not retry a
 * start that has failed. Does nothing if a primary serves, because a cleanup
 * would disturb it. It is in command_restore.c.
 */
bool restore_start_everywhere(const struct restore *restore, struct why *why);

/*
 * restore_tables.c - the restores that leave the cluster's data in place:
 * --table and --unpack. Both return the exit status.
 */

/*
 * Recovers the time as a trial does, writes the tables' rows into the trial's
 * directory, and loads them into this node's primary in one transaction.
 */
int restore_tables(
    const struct arguments *arguments, const struct restore_order *order);

/* Recovers the time beside the data directory, for gaussha copy open. */
int restore_for_reading(
    const struct arguments *arguments, const struct restore_order *order);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_follow.h - follows the promotion of the restored data and the
 * rebuilds of the other nodes, once the cluster starts that data.
 */
#ifndef BACKUP_RESTORE_RESTORE_FOLLOW_H
#define BACKUP_RESTORE_RESTORE_FOLLOW_H

#include <stdbool.h>

struct restore;
struct restore_member;
struct restore_plan;
struct restore_progress;
struct why;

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

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_follow.h - the end of gaussha restore, once the cluster starts the
 * restored data: its promotion, and the rebuilds of the other nodes.
 */
#ifndef CLI_RESTORE_RESTORE_FOLLOW_H
#define CLI_RESTORE_RESTORE_FOLLOW_H

#include <stdbool.h>

struct restore;
struct why;

/* Forces the promotion of this node unless there is a primary. Returns false
 * and sets *why after the timeout. */
bool restore_follow_promotion(
    const struct restore *restore, unsigned timeout_s, struct why *why);

/* Waits until the online nodes stream, and prints where each has kept its data.
 * Returns false and sets *why if no rebuild runs for timeout_s before that,
 * or if a node cannot keep its data and waits for gaussha rebuild. */
bool restore_follow_rebuilds(
    const struct restore *restore, unsigned timeout_s, struct why *why);

#endif

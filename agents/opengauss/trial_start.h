/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * trial_start.h - watches the first starts after gaussha set, and undoes its
 * changes for a server that does not start with them: gauss/markers/untried.h.
 *
 * An error here is logged, and never fails the action.
 */
#ifndef AGENTS_OPENGAUSS_TRIAL_START_H
#define AGENTS_OPENGAUSS_TRIAL_START_H

#include <stdbool.h>
#include <sys/types.h>

struct agent_observer;

/* Call this before a start. Returns false if the changes have failed already,
 * and should be undone without another attempt. */
bool trial_start_begin(const struct agent_observer *observer);

/* Call this after a start has failed. Returns true if observer->failure shows
 * that the changes are not the cause. */
bool trial_start_has_other_cause(const struct agent_observer *observer);

/*
 * Records that the server has died or hangs. This counts against the changes
 * unless its log shows another cause. With is_final, the changes get no second
 * attempt.
 */
void trial_start_count_failure(
    const struct agent_observer *observer, bool is_final);

/*
 * Writes the values from before the changes. Returns false if there are none.
 */
bool trial_start_undo(const struct agent_observer *observer);

/*
 * Writes the changes back if they are undone, and forgets those with which the
 * server has run long enough. pid is that of a server that is up, or 0 if none
 * runs.
 */
void trial_start_update(const struct agent_observer *observer, pid_t pid);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * follow.h - after a request to the keeper, polls its status and prints each
 * step until the request is done.
 */
#ifndef CLI_FOLLOW_H
#define CLI_FOLLOW_H

#include <stdbool.h>

#include "cli/admin/move_progress.h"
#include "lib/moment.h"

/* The keeper sends no notifications, so its status is polled. */
#define FOLLOW_POLL_MS 100

/* Prints the seconds since the moment "begun", and the text *why. */
void follow_print_progress(struct moment begun, const struct why *why);

/* Returns true if no progress was printed for so long that the caller should
 * print what it waits for. */
bool follow_is_silent(struct moment begun);

/*
 * Shows what the caller waits for: updates the terminal's progress line, or
 * prints *awaited if nothing was printed for a long time. Call it at every
 * poll, between progress_begin() and progress_end().
 */
void follow_show_awaited(
    struct moment begun, const struct why *awaited, int percent);

/*
 * Waits until a switchover or forced promotion in the named database has
 * reached the step "target", which is MOVE_NAMED or MOVE_DONE. Returns false
 * and sets *why if the promotion fails or times out.
 */
bool follow_move(struct move_progress *move, enum move_step target,
    const char *name, unsigned timeout_s, struct why *why);

/* Waits until the keepers have read changed configuration files, which they do
 * every few seconds.  Returns once every running instance has reported the
 * settings that are in its files at present, or after a timeout. */
void follow_surveys(const char *name);

#endif

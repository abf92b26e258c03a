/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_question.h - describes what a restore will do, and prepares the
 * question by which the user confirms it.
 */
#ifndef BACKUP_RESTORE_RESTORE_QUESTION_H
#define BACKUP_RESTORE_RESTORE_QUESTION_H

struct driver_question;
struct restore;
struct restore_plan;
struct restore_progress;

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

#endif

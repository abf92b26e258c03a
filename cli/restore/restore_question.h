/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_question.h - says what a restore will do, before it asks.
 */
#ifndef CLI_RESTORE_RESTORE_QUESTION_H
#define CLI_RESTORE_RESTORE_QUESTION_H

struct driver_question;
struct restore;
struct restore_plan;
struct restore_progress;

/* Prints a line for each node, the clients' waits, and their basis. */
void restore_question_print_plan(
    const struct restore *restore, const struct restore_plan *plan);

/* last_commit is "" if it is not known. */
void restore_question_fill(const struct restore *restore,
    const struct restore_plan *plan, const struct restore_progress *progress,
    const char *last_commit, struct driver_question *question);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * import_step.h - adds commands and notes to a plan.  If something does not
 * fit, the plan is marked as cut, and import_step_check() refuses it.
 */
#ifndef CLI_SETUP_IMPORT_STEP_H
#define CLI_SETUP_IMPORT_STEP_H

#include <stddef.h>

#include "cli/setup/import_plan.h"

/* Operations of the database resource, the same in every plan. */
#define IMPORT_STEP_PROMOTE "op promote timeout=60s on-fail=demote"
#define IMPORT_STEP_OPERATIONS                                                 \
	"op monitor interval=3s role=Promoted "                                \
	"op monitor interval=4s role=Unpromoted " IMPORT_STEP_PROMOTE

/* Starts a new step. args are separated by blanks. */
void import_step_begin(struct import_plan *plan, const char *args);

/* Adds an argument to the last step. */
void import_step_word(struct import_plan *plan, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Adds an argument to every step that has the argument "after", just behind
 * that. */
void import_step_insert(
    struct import_plan *plan, const char *after, const char *word);

/* Quotes a text for a step that is a shell command. */
void import_step_quote(
    struct import_plan *plan, const char *text, char *ret_word, size_t size);

/* Adds what the administrator must know before following the plan. */
void import_step_note(struct import_plan *plan, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* The line that the step below adds to postgresql.conf. */
#define IMPORT_STEP_MADE "# made by gaussha create"

/* Starts a step that creates a database with a random password.  The password
 * is neither an argument nor kept, because the superuser needs none on the
 * local node. */
void import_step_initdb(
    struct import_plan *plan, const char *datadir, const char *owner);

struct import_step *import_step_last(struct import_plan *plan);

/* Adds arguments that are separated by blanks to the last step. */
void import_step_add(struct import_plan *plan, const char *args);

/* Returns false and sets *why if the plan is cut. */
bool import_step_check(const struct import_plan *plan, struct why *why);

#endif

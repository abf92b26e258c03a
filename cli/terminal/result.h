/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * result.h - the one JSON object that any command prints with --json.
 *
 * Standard output is collected, also that of child processes, and becomes the
 * member "output".  If a command has printed a JSON object instead, its members
 * are kept.  Without --json these functions have no visible effect.
 */
#ifndef CLI_TERMINAL_RESULT_H
#define CLI_TERMINAL_RESULT_H

#include <stdbool.h>
#include <stddef.h>

#include "lib/json.h"

struct summary;

/* Begins to collect standard output.  Returns false and sets errno if it
 * cannot. */
bool result_begin(void);

/* Gives standard output back, for a command that prints a stream of objects. */
void result_cancel(void);

/* Prints the object.  may_be_object is false if the output is only text. */
void result_print(int status, bool may_be_object);

/* Prints a short object.  Safe in a signal handler. */
void result_print_interrupted(void);

/* Returns the object, to which a command may add its data. */
struct json *result_data(void);

/* The driver and output_failure() call these for the commands. */
void result_set_changed(bool has_changed);
void result_set_differs(void);
void result_set_error(const char *sentence);

/*
 * Adds to the plan what was printed since result_position() returned "from",
 * and the summary unless it is NULL.
 */
size_t result_position(void);
void result_add_plan(size_t from, const struct summary *summary);

/* Copies the new output to stderr, for the user who is about to be asked. */
void result_show_output(void);

#endif

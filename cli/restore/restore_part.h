/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_part.h - finishes a restore on the node that has begun it, when the
 * command is repeated on another node.  That node asks the question, and
 * follows the rebuilds.
 */
#ifndef CLI_RESTORE_RESTORE_PART_H
#define CLI_RESTORE_RESTORE_PART_H

#include <stdbool.h>
#include <stdint.h>

struct envelope_command;
struct restore_request;
struct why;

/* What the question needs.  A text that does not apply is "". */
struct restore_outcome {
	const char *last_commit;
	const char *missed; /* why the target was not reached */
	int64_t mb_per_s;
};

/* Has the node do the steps before the question, or if the request is confirmed
 * all steps until it is the primary.  The texts are valid until its next
 * request. */
bool restore_part_ask(const struct restore_request *request, const char *node,
    struct restore_outcome *ret_outcome, struct why *why);

/* Does these steps on this node.  command_restore.c has it. */
bool restore_part_run(const struct restore_request *request,
    struct restore_outcome *ret_outcome, struct why *why);

extern const struct envelope_command restore_part_command;

#endif

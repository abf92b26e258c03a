/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_part.h - finishes a restore on the node that has begun it, when the
 * command is repeated on another node. The node of the repeated command asks
 * the user for confirmation, and follows the rebuilds.
 */
#ifndef BACKUP_RESTORE_RESTORE_PART_H
#define BACKUP_RESTORE_RESTORE_PART_H

#include <stdbool.h>
#include <stdint.h>

struct envelope_command;
struct restore_request;
struct why;

/*
 * The result of a recovery on another node, which the user sees before
 * confirming. A text that does not apply is "".
 */
struct restore_outcome {
	const char *last_commit;
	const char *missed; /* why the target was not reached */
	int64_t mb_per_s;
	const char *damage; /* why the data has failed its check */
};

/*
 * Makes the node run the restore's steps before the user's confirmation, or, if
 * the request is confirmed, all steps until that node is the primary. The texts
 * in *ret_outcome are valid until the next request to that node.
 */
bool restore_part_ask(const struct restore_request *request, const char *node,
    struct restore_outcome *ret_outcome, struct why *why);

/*
 * Serves restore_part_ask() on this node. It is defined in command_restore.c.
 */
bool restore_part_run(const struct restore_request *request,
    struct restore_outcome *ret_outcome, struct why *why);

extern const struct envelope_command restore_part_command;

#endif

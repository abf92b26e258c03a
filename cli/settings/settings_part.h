/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * settings_part.h - one node's share of gaussha set, hba and status.  Other
 * nodes and the agent ask for it, as settings_reply.h describes.
 */
#ifndef CLI_SETTINGS_SETTINGS_PART_H
#define CLI_SETTINGS_SETTINGS_PART_H

#include "cli/remote/envelope.h"

/* Applies the node's queue.  Then the verb "try" judges the change, and "apply"
 * checks that the files have it. */
extern const struct envelope_command settings_part_change;

/* The verb "list" reports the node's settings and rules. */
extern const struct envelope_command settings_part_list;

#endif

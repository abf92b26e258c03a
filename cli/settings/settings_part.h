/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * settings_part.h - the part of gaussha set, hba and status that runs on each
 * node.  Other nodes and the agent request it as settings_reply.h describes.
 */
#ifndef CLI_SETTINGS_SETTINGS_PART_H
#define CLI_SETTINGS_SETTINGS_PART_H

#include "cli/remote/envelope.h"

/*
 * The remote command that applies a node's queued changes. With the verb "try"
 * it then tests the new change, and with "apply" it checks that the
 * configuration files contain that change.
 */
extern const struct envelope_command settings_part_change;

/*
 * The remote command, with the verb "list", that reports a node's settings and
 * pg_hba.conf rules.
 */
extern const struct envelope_command settings_part_list;

#endif

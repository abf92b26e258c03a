/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * settings_part.h - "gaussha settings-part", which does one node's share of
 * gaussha set, hba and status.  Other nodes and the agent run it; it is not for
 * users.
 *
 * Its input is "VERB DATABASE NODE", and a change (change.h) in a second line.
 * It prints lines of the form "KEY TEXT", or exits with 1 after the line
 * "error".
 *
 *   try    applies the node's queue, and judges the change
 *   apply  applies the node's queue, and checks that the files have the change
 *   list   prints the settings and rules that all nodes should share
 */
#ifndef CLI_SETTINGS_SETTINGS_PART_H
#define CLI_SETTINGS_SETTINGS_PART_H

#include <stdbool.h>

#include "gauss/files/conf_file.h"

/* Returns the exit status. */
int settings_part_main(void);

/* Gets the text of the output's last line that begins with KEY, or with
 * KEY:NAME unless name is "".  ret_text is NULL, or has CONF_VALUE_MAX bytes.
 */
bool settings_part_find(
    const char *output, const char *key, const char *name, char *ret_text);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * settings_show.h - prints gaussha set NAME and gaussha hba list, from the
 * result of settings_nodes_list().
 *
 * The printed commands name "database" unless it is "".
 */
#ifndef CLI_SETTINGS_SETTINGS_SHOW_H
#define CLI_SETTINGS_SETTINGS_SHOW_H

#include <stdio.h>

#include "cli/settings/settings_nodes.h"

/* Returns false and sets *why if the running servers have no such setting. */
bool settings_show_is_known(
    const struct settings_nodes *nodes, const char *name, struct why *why);

void settings_show_setting(const struct settings_nodes *nodes, const char *name,
    const char *database, FILE *out);

void settings_show_rules(
    const struct settings_nodes *nodes, const char *database, FILE *out);

#endif

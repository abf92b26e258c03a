/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade_scripts.h - chooses and orders openGauss's catalog scripts for a
 * phase of an upgrade.
 */
#ifndef CLI_UPGRADE_UPGRADE_SCRIPTS_H
#define CLI_UPGRADE_UPGRADE_SCRIPTS_H

#include <stdbool.h>
#include <stdio.h>

#include "gauss/upgrade_state.h"

struct instance;

/* Prints gsql's commands that run them from GAUSSHOME. is_main: for the
 * database postgres, which has scripts of its own. */
void upgrade_scripts_include(const struct instance *instance,
    struct upgrade_state state, bool is_main, FILE *out);

#endif

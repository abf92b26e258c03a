/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * command_create.h - gaussha create, and the text that says what it does or
 * would do.
 */
#ifndef CLI_SETUP_COMMAND_CREATE_H
#define CLI_SETUP_COMMAND_CREATE_H

#include <stdio.h>

#include "cli/setup/plan.h"

struct adopt_facts;
struct create_facts;

/*
 * Prints the plan of gaussha create. "applies" is true if its commands will be
 * run after the user's confirmation, and false if they are only shown.
 */
void create_print_plan(const struct plan *plan, const struct adopt_facts *facts,
    bool applies, FILE *out);

/* Prints the JDBC URL with the first address of --vip, or else with all nodes.
 */
void create_print_url(const struct create_facts *facts, FILE *out);

#endif

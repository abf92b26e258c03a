/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * plan_text.h - prints what gaussha create does, or would do.
 */
#ifndef CLI_SETUP_PLAN_TEXT_H
#define CLI_SETUP_PLAN_TEXT_H

#include <stdio.h>

#include "cli/setup/import_plan.h"

struct adopt_facts;

/* Warns of what the cluster may do to its nodes, and of lease=soft, if the plan
 * has steps. */
void plan_text_warn(
    const struct import_plan *plan, const struct adopt_facts *facts, FILE *out);

/* applies: the commands are run, once the caller has confirmed them. */
void plan_text_print(const struct import_plan *plan,
    const struct adopt_facts *facts, bool applies, FILE *out);

#endif

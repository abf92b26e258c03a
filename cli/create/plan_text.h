/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * plan_text.h - prints what gaussha create does, or would do.
 */
#ifndef CREATE_PLAN_TEXT_H
#define CREATE_PLAN_TEXT_H

#include <stdio.h>

#include "cli/plan/import_plan.h"

/* Warns of what the cluster may do to its nodes, if the plan has steps. */
void plan_text_warn(const struct import_plan *plan, FILE *out);

/* applies: the commands are run, once the caller has confirmed them. */
void plan_text_print(const struct import_plan *plan, bool applies, FILE *out);

#endif

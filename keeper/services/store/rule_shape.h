/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * rule_shape.h - tests whether a rule (rule.h) is well formed.
 */
#ifndef KEEPER_SERVICES_STORE_RULE_SHAPE_H
#define KEEPER_SERVICES_STORE_RULE_SHAPE_H

#include <stdbool.h>

struct rule;

/* True if each group has 0 < k <= members, members are in ascending order, all
 * incarnations are known and the owner is in no group. */
bool rule_is_sound(const struct rule *rule);

#endif

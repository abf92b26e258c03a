/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * rule_shape.h - tests whether a rule of synchronous standbys (rule.h) is well
 * formed.
 */
#ifndef KEEPER_SERVICES_STORE_RULE_SHAPE_H
#define KEEPER_SERVICES_STORE_RULE_SHAPE_H

#include <stdbool.h>

struct rule;

/*
 * True if each group of synchronous standbys requires at least one and at most
 * all of its members, the members are in ascending order, the id of each one's
 * data (incarnation) is known, and the primary (rule->owner) is in no group.
 */
bool rule_is_sound(const struct rule *rule);

#endif

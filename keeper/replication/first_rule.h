/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * first_rule.h - chooses the first rule of a new primary, which is recorded
 * with its grant.
 */
#ifndef KEEPER_REPLICATION_FIRST_RULE_H
#define KEEPER_REPLICATION_FIRST_RULE_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;
struct rule;
struct why;

bool first_rule_make(struct database *database, struct moment now,
    struct rule *ret_rule, struct why *why);

#endif

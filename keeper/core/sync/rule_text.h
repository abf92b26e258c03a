/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * rule_text.h - formats a rule for synchronous_standby_names: "ANY 1 (dn_2,
 * dn_3)". Pure.
 */
#ifndef KEEPER_CORE_SYNC_RULE_TEXT_H
#define KEEPER_CORE_SYNC_RULE_TEXT_H

#include <stdbool.h>

#include "keeper/services/sql/db_worker_request.h"

struct peers;
struct rule;

/*
 * Writes the rule to ret_names, with the application_names that the standbys
 * have reported. Returns false with the reason if a name is unknown or used
 * twice, or if the text is too long. An empty rule gives "".
 */
bool rule_text(const struct rule *rule, const struct peers *peers,
    char ret_names[DB_WORKER_NAMES_MAX], struct why *why);

#define RULE_TEXT_PLACEHOLDER "gaussha_unknown_"

/*
 * Like rule_text(), for a server whose synchronous_standby_names now has the
 * value `setting`. If that value matches no standby (a new primary) or has
 * placeholders, a standby whose name is unknown is written as a placeholder, so
 * that a promotion does not wait for a node that is off. No standby has a
 * placeholder's name, so the text is stricter than the rule.
 */
bool rule_text_instead_of(const char *setting, const struct rule *rule,
    const struct peers *peers, char ret_names[DB_WORKER_NAMES_MAX],
    struct why *why);

#endif

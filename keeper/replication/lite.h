/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lite.h - implements mode=lite.
 *
 * The administrator controls the database's settings, and the record follows
 * them. After one automatic failover, further ones wait for `gaussha rearm`.
 */
#ifndef KEEPER_REPLICATION_LITE_H
#define KEEPER_REPLICATION_LITE_H

#include <stdbool.h>

#include "lib/moment.h"

struct database;
struct record;
struct rule;
struct why;

bool lite_is_on(const struct database *database);

/* True if further failovers need `gaussha rearm`. Also true before an agent has
 * registered the database, because the mode is unknown then. */
bool lite_holds(const struct database *database);

/* True if a grant to this node would use up the one automatic failover. */
bool lite_spends(const struct database *database, const struct record *record,
    bool is_wanted);

/* Returns the rule that this node's server follows, or would follow as a
 * primary. ret_why is "", or the reason for an empty rule. */
struct rule lite_rule(const struct database *database, struct why *ret_why);

/* On the recorded primary: updates the record if synchronous_standby_names has
 * changed. */
void lite_review(struct database *database, struct moment now);

/* Restarts the time that synchronous_standby_names must be stable. */
void lite_unsettle(struct database *database);

/*
 * Sets ret_why if the settings of this standby would prevent a later failover.
 */
void lite_complaint(const struct database *database, struct why *ret_why);

/* Allows the next failover. Returns false with the reason if something is
 * missing. The caller repeats the request until the record allows it. */
bool lite_rearm(
    struct database *database, struct moment now, struct why *ret_why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * view_effects.h - carries out the effects of a database's view: writes,
 * messages, and leaving the group. Passes the results to the parts of the
 * database.
 */
#ifndef KEEPER_VIEW_EFFECTS_H
#define KEEPER_VIEW_EFFECTS_H

#include "keeper/database_callbacks.h"
#include "lib/moment.h"

struct view_effects;

void view_effects_carry_out(struct database *database,
    const struct view_effects *effects, struct moment now);

/* Implements database_request(). */
void view_effects_request(struct database *database,
    enum database_requester requester, const struct record *next);

#endif

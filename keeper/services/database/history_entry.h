/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * history_entry.h - describes this node's promotion for the history.
 */
#ifndef KEEPER_SERVICES_DATABASE_HISTORY_ENTRY_H
#define KEEPER_SERVICES_DATABASE_HISTORY_ENTRY_H

#include <stdbool.h>
#include <stdint.h>

#include "keeper/services/store/history.h"
#include "lib/moment.h"

struct database;

/* Makes the history entry of this node's promotion, which has ended now. */
void history_entry_make(const struct database *database, struct moment now,
    struct promotion_entry *ret_entry);

/*
 * Writes to ret_cause why the primary on the node `primary` has ended. Returns
 * false if the keepers do not know.
 */
bool history_entry_find_cause(const struct database *database, uint32_t primary,
    struct moment now, char ret_cause[HISTORY_CAUSE_MAX]);

#endif

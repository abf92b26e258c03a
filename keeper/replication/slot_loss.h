/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * slot_loss.h - finds out whether a failover would lose a logical
 * replication slot. Standbys get such a slot, and its progress, only while the
 * primary has enable_slot_log=on. Pure.
 */
#ifndef KEEPER_REPLICATION_SLOT_LOSS_H
#define KEEPER_REPLICATION_SLOT_LOSS_H

#include "lib/moment.h"

struct peers;
struct why;

/* Sets a warning and its remedy, or both to "". */
void slot_loss_find(const struct peers *peers, struct moment now,
    struct why *ret_warning, struct why *ret_remedy);

#endif

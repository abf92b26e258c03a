/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * loss_cause.h - the loss of a takeover, as the cause in its history entry.
 *
 * The cause is the only part of an entry that keepers of earlier releases and
 * the metadatabase store and pass on. So its wording must not change.
 */
#ifndef KEEPER_PROMOTION_LOSS_CAUSE_H
#define KEEPER_PROMOTION_LOSS_CAUSE_H

#include "keeper/promotion/decide_loss.h"
#include "keeper/record/history.h"

/* The time is rounded up to a tenth of a second. */
void loss_cause_write(
    const struct loss *loss, char ret_cause[HISTORY_CAUSE_MAX]);

/* Returns false for any other cause. */
bool loss_cause_read(const char *cause, struct loss *ret_loss);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * consistency.h - withdraws a standby from clients that only read while it
 * might return incomplete results: see decide_consistency.h.
 */
#ifndef KEEPER_REPLICATION_CONSISTENCY_H
#define KEEPER_REPLICATION_CONSISTENCY_H

#include "keeper/replication/decide_consistency.h"
#include "lib/moment.h"

struct database;

void consistency_review(struct database *database, struct moment now);

#endif

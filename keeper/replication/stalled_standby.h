/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * stalled_standby.h - requests a restart of this node's standby if it does not
 * connect to a new primary (decide_stalled.h).
 */
#ifndef KEEPER_REPLICATION_STALLED_STANDBY_H
#define KEEPER_REPLICATION_STALLED_STANDBY_H

#include "lib/moment.h"

struct database;

/* Must be called often. */
void stalled_standby_review(struct database *database, struct moment now);

#endif

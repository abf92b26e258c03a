/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_watermark.h - up to which position may a primary have acknowledged
 * commits, so that every lossless promotion must include it?
 */
#ifndef KEEPER_REPLICATION_DECIDE_WATERMARK_H
#define KEEPER_REPLICATION_DECIDE_WATERMARK_H

#include "keeper/replication/decide_sync_names.h"

/*
 * end is the end of the primary's WAL. Returns 0 if too few members of the rule
 * stream. Uses their replayed positions: a flushed one may be inside a WAL
 * record, which a promotion rightly drops.
 */
struct lsn decide_watermark(const struct rule *rule, struct lsn end,
    const struct sender_fact senders[], unsigned nsenders);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_history_sender.h - when the group changes, does this node send its
 * history to the others?
 *
 * A node that joins has missed recent entries, and may have the lowest node id.
 * So in each part of the merged group, one node sends: the lowest among the
 * nodes that were already together.
 */
#ifndef KEEPER_RECORD_DECIDE_HISTORY_SENDER_H
#define KEEPER_RECORD_DECIDE_HISTORY_SENDER_H

#include <stdbool.h>
#include <stdint.h>

struct partition_group;

bool decide_history_sender(uint32_t self, const struct partition_group *before,
    const struct partition_group *now);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * stonith_history.h - reads Pacemaker's fencing history, to add fencings by
 * other devices than fence_gaussha to the list.
 *
 * Pacemaker loses its history when the whole cluster stops. The first member of
 * the group reads it and sends new entries to the others. A node that promotes
 * a database after a loss also reads it, because the next step, the start of
 * the clients' address, needs the same proof.
 */
#ifndef KEEPER_HISTORY_STONITH_HISTORY_H
#define KEEPER_HISTORY_STONITH_HISTORY_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

struct partition_group;

void stonith_history_on_group(
    uint32_t self, const struct partition_group *group, struct moment now);

/*
 * Must be called often. is_awaited: this partition can continue as soon as a
 * fencing has succeeded. is_promoting: a database is being promoted on this
 * node.
 */
void stonith_history_review(
    bool is_awaited, bool is_promoting, struct moment now);

/* Returns the wall clock time of the node's last known fencing, or 0. */
int64_t stonith_history_newest_s(const char *node);

/* Pure. Reads often after the loss of a member, otherwise rarely. */
struct stonith_history_facts {
	bool is_first; /* first member of the group */
	bool is_awaited, is_promoting;
	bool is_known;       /* a fencing after the loss was found */
	unsigned npromoting; /* reads during a promotion since the loss */
	int64_t lost_ms;     /* since a member was lost */
	int64_t read_ms;     /* since the last read */
};
bool stonith_history_is_due(const struct stonith_history_facts *facts);

#endif

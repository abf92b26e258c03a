/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * casting.h - calls decide_vote() and passes its verdict to corosync, the
 * keeper and the log.
 */
#ifndef QDEVICE_CASTING_H
#define QDEVICE_CASTING_H

#include "qdevice/quorumd.h"

/* Decides about the vote again, and sends it if necessary. Returns true if the
 * other nodes must be informed at once. */
bool casting_review(struct quorumd *quorumd, struct moment now);

/* Must be called when corosync has formed another ring. seq 0: corosync has
 * ended. */
void casting_on_ring(struct quorumd *quorumd, struct ring ring,
    const uint32_t *members, unsigned nmembers, struct moment now);

void casting_on_answer(struct quorumd *quorumd,
    const struct keeper_worker_answer *answer, struct moment now);

/* Must be called when the list of nodes has changed, because the state refers
 * to nodes by their place in it. */
void casting_forget(struct quorumd *quorumd);

#endif

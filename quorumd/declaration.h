/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * declaration.h - decides whether the site's declaration counts that the
 * gateway is a single device, which cannot answer on both sides of a split.
 *
 * No measurement can prove that, but these contradict it: the gateway did not
 * relay both ways when the other nodes were last heard, or it has paused or
 * changed its hardware address since then.
 *
 * When a redundant gateway splits, only the side of its new master sees a
 * pause, while the other side may act on the declaration. So a pause also stops
 * the half that would act by default. A node relies on the declaration only if
 * the others report that they know of it.
 *
 * Pure.
 */
#ifndef QUORUMD_DECLARATION_H
#define QUORUMD_DECLARATION_H

#include "quorumd/facts.h"

/* Returns whether the declaration counts, or why not. */
enum qdevice_declaration declaration_state(const struct facts *facts);

enum vote_gateway declaration_gateway(const struct facts *facts);

/* Fills in the message's members about the declaration. */
void declaration_announce(
    const struct facts *facts, struct peer_message *message);

#endif

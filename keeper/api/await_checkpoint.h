/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * await_checkpoint.h - has the primary write a checkpoint while it still
 * serves. Agents call this before they stop it or remove the virtual address,
 * so that clients wait for less time.
 */
#ifndef KEEPER_API_AWAIT_CHECKPOINT_H
#define KEEPER_API_AWAIT_CHECKPOINT_H

#include "lib/moment.h"

/* database "" means all databases of this node. Returns at once if none of them
 * is primary, and at the latest at the deadline; the stop then writes the
 * rest. */
void await_checkpoint(const char *database, struct moment deadline);

#endif

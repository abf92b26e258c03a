/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * checkpoint.h - prepares a primary for a switchover while it still serves
 * clients.
 *
 * A checkpoint writes the dirty buffers, so that the later shutdown is short. A
 * new WAL segment is begun as well: after a switchover each standby receives
 * the current segment again from its start, before it acknowledges anything.
 */
#ifndef GAUSS_SESSIONS_CHECKPOINT_H
#define GAUSS_SESSIONS_CHECKPOINT_H

#include <stdbool.h>

#include "lib/moment.h"

struct instance;
struct why;

/* Returns false if the checkpoint has not finished by the deadline; the server
 * then continues it. */
bool checkpoint_take(
    const struct instance *instance, struct moment deadline, struct why *why);

#endif

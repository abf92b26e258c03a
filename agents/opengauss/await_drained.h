/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * await_drained.h - disconnects a primary's clients and waits until its
 * standbys have all of its WAL.
 */
#ifndef OPENGAUSS_AWAIT_DRAINED_H
#define OPENGAUSS_AWAIT_DRAINED_H

#include <stdbool.h>

#include "lib/moment.h"

struct instance;

/* Returns true if the server can be killed now without data loss. After false
 * it must be shut down; its clients may have been disconnected already. */
bool await_drained(const struct instance *instance, struct moment deadline);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * rebuild.h - carries out the verdict of decide_rebuild().
 */
#ifndef OPENGAUSS_REBUILD_H
#define OPENGAUSS_REBUILD_H

#include <stdbool.h>

#include "agents/opengauss/decide_rebuild.h"
#include "lib/moment.h"

struct facts;
struct observer;
struct why;

/*
 * Begins a build, or starts the server after one. Needs the keeper's reply in
 * *facts. Returns the verdict. *why is set if an operation failed, otherwise it
 * is unchanged.
 */
enum rebuild rebuild(struct observer *observer, struct facts *facts,
    struct moment deadline, struct why *why);

/* Call this before a start: restores this node's pg_hba.conf in a data
 * directory that was newly created. */
void rebuild_finish(const struct observer *observer);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * rebuild.h - carries out the verdict of decide_rebuild(): checks the disk
 * space, saves the old data as a kept copy (gauss/files/kept_copy.h) if
 * necessary, and runs the build.
 */
#ifndef AGENTS_OPENGAUSS_REBUILD_H
#define AGENTS_OPENGAUSS_REBUILD_H

#include <stdbool.h>

#include "agents/opengauss/decide_rebuild.h"
#include "lib/moment.h"

struct facts;
struct instance;
struct observer;
struct why;

/* Queries the primary for the size of its data and its tablespaces; 0 and none
 * if it does not reply in time. */
void rebuild_measure_space(const struct observer *observer,
    struct moment deadline, struct facts *facts);

/* Call this before a start. Isolates the copies beside the data directory.
 * Returns true if that directory was a copy itself, and its settings have
 * changed. */
bool rebuild_isolate_copies(const struct instance *instance);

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

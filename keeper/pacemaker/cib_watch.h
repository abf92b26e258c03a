/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cib_watch.h - detects changes of Pacemaker's configuration.
 *
 * Each node writes the configuration to a file when it changes, so the keeper
 * watches that file.
 */
#ifndef KEEPER_PACEMAKER_CIB_WATCH_H
#define KEEPER_PACEMAKER_CIB_WATCH_H

#include <stdbool.h>

#include "lib/moment.h"

/* The event loop calls changed(). Returns false if the directory does not exist
 * or cannot be watched. Does nothing if the watch exists. */
bool cib_watch_start(void (*changed)(void));

void cib_watch_stop(void);

/* Returns a number that changes with the configuration. */
unsigned cib_watch_count(void);

/* True if the configuration has just changed: see agent_reload.h. */
bool cib_watch_reload_may_follow(struct moment now);

#endif

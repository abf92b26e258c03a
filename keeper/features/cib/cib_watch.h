/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * cib_watch.h - detects changes of Pacemaker's configuration.
 *
 * Each node writes the configuration to a file when it changes, so the keeper
 * watches that file.
 */
#ifndef KEEPER_FEATURES_CIB_CIB_WATCH_H
#define KEEPER_FEATURES_CIB_CIB_WATCH_H

#include <stdbool.h>

#include "keeper/features/cib/agent_reload.h"
#include "lib/moment.h"

struct keeper;

/* The state of cib_watch.c. */
struct cib_watch {
	bool is_open;
	int fd;
	struct agent_reload_changes changes;
	unsigned count;
};

/* Returns a descriptor that is readable after a change, or -1. */
int cib_watch_open(void);

/* Returns true if the file has changed. ret_lost is set if the directory was
 * replaced. */
bool cib_watch_read(int fd, bool *ret_lost);

/* Does nothing if the watch exists, or if the directory does not exist or
 * cannot be watched. */
void cib_watch_start(struct keeper *keeper);

void cib_watch_stop(struct keeper *keeper);

/* Returns a number that changes with the configuration. */
unsigned cib_watch_count(const struct keeper *keeper);

/* True if the configuration has just changed: see agent_reload.h. */
bool cib_watch_reload_may_follow(
    const struct keeper *keeper, struct moment now);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * fence_events.h - reads the successful fencings from Pacemaker's history.
 */
#ifndef OCF_FENCE_EVENTS_H
#define OCF_FENCE_EVENTS_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

struct xpath_element;

#define FENCE_EVENTS_MAX 32
#define FENCE_NAME_MAX   64

/* A successful fencing, with the action "off" or "reboot". */
struct fence_event {
	int64_t when_s;
	char target[FENCE_NAME_MAX];
	char delegate[FENCE_NAME_MAX]; /* node that fenced the target, or "" */
	char client[FENCE_NAME_MAX];   /* program that requested the fencing */
	char origin[FENCE_NAME_MAX];   /* node on which that program ran */
};

/* If the history is longer, the list keeps the newest events. */
struct fence_events {
	unsigned n;
	struct fence_event events[FENCE_EVENTS_MAX];
};

/*
 * Parses the output of stonith_admin --history, and closes the document.
 * Returns false if it cannot be read.
 */
bool fence_events_parse(
    const struct xpath_element *document, struct fence_events *ret_events);

/* Queries the history of a node, or of all nodes for "*". Returns false if the
 * query fails. */
bool fence_events_read(
    const char *node, struct moment deadline, struct fence_events *ret_events);

/* Returns the time of the node's last fencing in seconds since 1970, or 0 if
 * there is none. Pure. */
int64_t fence_events_newest_s(
    const struct fence_events *events, const char *node);

#endif

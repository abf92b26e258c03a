/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_export.h - is it time to export events to the metadatabase? Pure.
 *
 * Each node has all events. The primary's node exports them at once, the others
 * a minute later if that has failed. So events are not lost if the primary's
 * node cannot reach the metadatabase.
 */
#ifndef KEEPER_HISTORY_DECIDE_EXPORT_H
#define KEEPER_HISTORY_DECIDE_EXPORT_H

#include <stdbool.h>
#include <stdint.h>

/* Delay after the event, because clients have priority. */
#define EXPORT_PRIMARY_MS 1000
/* The delay on the other nodes, which export only what the primary has not. */
#define EXPORT_OTHER_MS 60000
#define EXPORT_AGAIN_MS 15000 /* after a failure */
#define EXPORT_LOOK_MS  60000 /* between connection checks without events */

struct export_facts {
	/* A metadatabase and a database worker are configured. */
	bool is_wanted;
	bool is_under_way; /* one export at a time for each database */
	bool is_primary;
	unsigned nuntold;      /* events that were not exported yet */
	int64_t since_news_ms; /* since the newest event */
	bool was_tried, has_failed;
	int64_t since_end_ms; /* since the last attempt ended */
};

enum export_verdict {
	EXPORT_NOT_WANTED,
	EXPORT_LATER,
	EXPORT_LOOK, /* check the connection */
	EXPORT_TELL, /* export the events */
};

enum export_verdict decide_export(const struct export_facts *facts);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * control.h - the output of pg_controldata: the state that the last server run
 * left in a data directory.
 */
#ifndef GAUSS_PROGRAMS_CONTROL_H
#define GAUSS_PROGRAMS_CONTROL_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/lsn.h"
#include "lib/moment.h"

struct instance;
struct why;

/* pg_controldata's "Database cluster state". */
enum control_state {
	CONTROL_UNKNOWN,
	CONTROL_STARTING_UP,
	CONTROL_SHUT_DOWN, /* a primary that was shut down cleanly */
	/* a standby that was shut down cleanly */
	CONTROL_SHUT_DOWN_IN_RECOVERY,
	CONTROL_SHUTTING_DOWN,
	CONTROL_IN_CRASH_RECOVERY,
	CONTROL_IN_ARCHIVE_RECOVERY, /* a standby that runs or has crashed */
	CONTROL_IN_PRODUCTION,       /* a primary that runs or has crashed */
};

struct control {
	enum control_state state;
	struct lsn checkpoint; /* position of the latest checkpoint */
	/* The WAL position that recovery must reach before the data is
	 * consistent; 0 if the data was never a standby's. */
	struct lsn minimum_recovery;
	uint64_t system_identifier; /* the same on all nodes of one database */
	/* max_locks_per_transaction of the primary; 0 if unknown */
	unsigned locks;
};

const char *control_state_text(enum control_state state);

/* Parses the output of pg_controldata. Returns false unless it has the state,
 * the checkpoint and the system identifier. */
bool control_parse(const char *output, struct control *ret_control);

/* Runs pg_controldata as the owner. */
bool control_read(const struct instance *instance, struct moment deadline,
    struct control *ret_control, struct why *why);

#endif

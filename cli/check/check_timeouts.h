/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * check_timeouts.h - which timeouts of Pacemaker and openGauss must change
 * with the tolerance, so that none of them expires during a tolerated stall.
 */
#ifndef CLI_CHECK_CHECK_TIMEOUTS_H
#define CLI_CHECK_CHECK_TIMEOUTS_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/cluster/cib.h"

struct check_facts;
struct findings;

#define TIMEOUTS_MAX (CIB_THINGS_MAX * 16)

enum timeout_kind {
	TIMEOUT_OPERATION,      /* a monitor, or another quick operation */
	TIMEOUT_SLOW_OPERATION, /* the start, stop or demotion of a database */
	TIMEOUT_ADDRESS_START,
	TIMEOUT_PROMOTION,
	TIMEOUT_PROOF, /* fence_gaussha's own parameter "timeout" */
	/* Pacemaker's timeout for running fence_gaussha. */
	TIMEOUT_FENCING,
	TIMEOUT_WAL_SENDER,
	TIMEOUT_WAL_RECEIVER,
};

struct timeout {
	enum timeout_kind kind;
	char resource[CIB_NAME_MAX];
	char name[128]; /* an operation's id, a parameter or a setting */
	int64_t ms;     /* 0 if the timeout is disabled or cannot be parsed */
};

struct timeouts {
	unsigned n;
	struct timeout list[TIMEOUTS_MAX];
	/*
	 * The name of a database whose postgresql.conf is not on this node, or
	 * "".
	 */
	char elsewhere[CIB_NAME_MAX];
	/*
	 * The name of a fence_gaussha resource with mode=gate and no
	 * pcmk_off_timeout, or "".
	 */
	char slow_gate[CIB_NAME_MAX];
};

/* Returns the default of this kind of timeout, in seconds. */
unsigned decide_timeouts_default_s(enum timeout_kind kind);

/*
 * Returns the value that the timeout needs when the tolerance for stalls
 * changes from old_s to new_s, or 0 to keep its value. A timeout is lowered
 * only if it still has the value that was set for the old tolerance.
 */
unsigned decide_timeouts_goal_s(
    const struct timeout *timeout, unsigned old_s, unsigned new_s);

/*
 * Returns the first timeout that is too short for the tolerance for stalls, or
 * NULL.
 */
const struct timeout *decide_timeouts_find_short(
    const struct timeouts *timeouts, unsigned tolerance_s);

/*
 * Returns true if all default timeouts are long enough for this tolerance for
 * stalls.
 */
bool decide_timeouts_defaults_suffice(unsigned tolerance_s);

/* Reads the timeouts from Pacemaker's configuration and from this node's
 * postgresql.conf files. Returns false and sets *why if Pacemaker does not
 * answer. */
bool check_observe_timeouts(
    const struct cib *cib, struct timeouts *ret_timeouts, struct why *why);

/* Adds the timeouts of GaussHA's resources in the CIB's section
 * "configuration".  Returns false and sets *why if the text is not XML. */
bool check_parse_timeouts(
    const char *xml, size_t n, struct timeouts *timeouts, struct why *why);

/*
 * Reports the tolerance for stalls, timers that are too short for it, and
 * observed stalls that came close to it.
 */
void decide_check_tolerance(
    const struct check_facts *facts, struct findings *findings);

#endif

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
	TIMEOUT_OPERATION,      /* a monitor, or another quick one */
	TIMEOUT_SLOW_OPERATION, /* starts, stops or demotes a database */
	TIMEOUT_ADDRESS_START,
	TIMEOUT_PROMOTION,
	TIMEOUT_PROOF,   /* of fence_gaussha itself */
	TIMEOUT_FENCING, /* of Pacemaker, for fence_gaussha */
	TIMEOUT_WAL_SENDER,
	TIMEOUT_WAL_RECEIVER,
};

struct timeout {
	enum timeout_kind kind;
	char resource[CIB_NAME_MAX];
	char name[128]; /* an operation's id, a parameter or a setting */
	int64_t ms;     /* 0 if it is disabled, or not understood */
};

struct timeouts {
	unsigned n;
	struct timeout list[TIMEOUTS_MAX];
	/* A database whose settings this node does not have, or "". */
	char elsewhere[CIB_NAME_MAX];
	/* A fence_gaussha with mode=gate and no pcmk_off_timeout, or "". */
	char slow_gate[CIB_NAME_MAX];
};

/* Returns the value that applies unless a site has set another. */
unsigned decide_timeouts_default_s(enum timeout_kind kind);

/* Returns the new value for a change of the tolerance, or 0 to keep it.  A
 * timeout is lowered only if it has the value that the old tolerance gave it.
 */
unsigned decide_timeouts_goal_s(
    const struct timeout *timeout, unsigned old_s, unsigned new_s);

/* Returns the first timeout that is too short for the tolerance, or NULL. */
const struct timeout *decide_timeouts_find_short(
    const struct timeouts *timeouts, unsigned tolerance_s);

/* Returns true if new resources need no change for this tolerance. */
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

/* Reports the tolerance, timers that do not fit it, and stalls that came near
 * it. */
void decide_check_tolerance(
    const struct check_facts *facts, struct findings *findings);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_timeouts.h"

static const struct {
	unsigned default_s;
	unsigned factor, margin_s; /* of the tolerance, and added to it */
} rules[] = {
	[TIMEOUT_OPERATION] = { 20, 1, 10 },
	[TIMEOUT_SLOW_OPERATION] = { 120, 1, 30 },
	/* These four may wait for the end of another node's lease. */
	[TIMEOUT_ADDRESS_START] = { 20, 2, 10 },
	[TIMEOUT_PROMOTION] = { 60, 2, 30 },
	[TIMEOUT_PROOF] = { 50, 3, 10 },
	[TIMEOUT_FENCING] = { 60, 3, 20 },
	/* openGauss sends a heartbeat every second.  A receiver disconnects
	 * when it has had none for half of its timeout. */
	[TIMEOUT_WAL_SENDER] = { 6, 1, 4 },
	[TIMEOUT_WAL_RECEIVER] = { 6, 2, 2 },
};

static unsigned
least_s(enum timeout_kind kind, unsigned tolerance_s)
{
	return rules[kind].factor * tolerance_s + rules[kind].margin_s;
}

unsigned
decide_timeouts_default_s(enum timeout_kind kind)
{
	return rules[kind].default_s;
}

bool
decide_timeouts_defaults_suffice(unsigned tolerance_s)
{
	for (unsigned kind = 0; kind < sizeof(rules) / sizeof(rules[0]); kind++)
		if (least_s(kind, tolerance_s) > rules[kind].default_s)
			return false;
	return true;
}

/* While the defaults suffice, a shorter timeout is the site's choice. */
unsigned
decide_timeouts_goal_s(
    const struct timeout *timeout, unsigned old_s, unsigned new_s)
{
	unsigned goal_s = least_s(timeout->kind, new_s);
	unsigned given_s = least_s(timeout->kind, old_s);

	if (timeout->ms > 0 && timeout->ms < (int64_t)goal_s * 1000)
		return decide_timeouts_defaults_suffice(new_s) ? 0 : goal_s;
	if (goal_s < rules[timeout->kind].default_s)
		goal_s = rules[timeout->kind].default_s;
	return timeout->ms == (int64_t)given_s * 1000 && goal_s < given_s
		   ? goal_s
		   : 0;
}

const struct timeout *
decide_timeouts_find_short(
    const struct timeouts *timeouts, unsigned tolerance_s)
{
	for (unsigned i = 0; i < timeouts->n; i++)
		if (decide_timeouts_goal_s(
			&timeouts->list[i], tolerance_s, tolerance_s) != 0)
			return &timeouts->list[i];
	return NULL;
}

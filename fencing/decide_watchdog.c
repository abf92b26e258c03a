/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "fencing/decide_watchdog.h"

#include "fencing/lease_time.h"
#include "lib/why.h"

#define SHORTEST_MS (LEASE_TIME_WATCHDOG_LEAST_S * 1000)

static bool
is_fit(const struct watchdog_facts *facts)
{
	return !facts->is_distrusted && facts->timeout_ms <= facts->limit_ms &&
	       facts->timeout_ms >= SHORTEST_MS;
}

bool
decide_watchdog_is_armed(const struct watchdog_facts *facts)
{
	return facts->is_open && is_fit(facts);
}

/*
 * Returns true if the device may be fed: each feed allows the node to run for
 * the full timeout, and the watchdog must reset it before the lease ends,
 * because other nodes wait only until then.
 */
static bool
may_feed(const struct watchdog_facts *facts, int64_t timeout_ms)
{
	return facts->is_harmless || timeout_ms <= facts->left_ms;
}

int64_t
decide_watchdog_limit_ms(const struct watchdog_facts *facts)
{
	if (facts->is_open && facts->timeout_ms > facts->limit_ms &&
	    !may_feed(facts, facts->limit_ms))
		return facts->timeout_ms;
	return facts->limit_ms;
}

bool
decide_watchdog_may_serve(const struct watchdog_facts *facts)
{
	return !facts->is_wanted || (decide_watchdog_is_armed(facts) &&
					facts->timeout_ms <= facts->left_ms);
}

/* Returns true if it is time to open the device. It is opened once before it is
 * needed, so that a problem is not discovered during a failover. After a
 * failure it is tried again later. */
static bool
is_due(const struct watchdog_facts *facts)
{
	if (facts->has_failed)
		return facts->tried_ms >= (facts->is_needed ? WATCHDOG_AGAIN_MS
							    : WATCHDOG_IDLE_MS);
	return facts->is_needed || !facts->is_tried;
}

/* Decides whether to open the device, which starts it. It is opened only if the
 * lease lasts longer than its timeout: a restarted keeper that finds a running
 * primary has no lease yet, and must wait for one. */
static enum watchdog_verdict
of_closed(const struct watchdog_facts *facts)
{
	if (!facts->is_wanted || !is_due(facts) ||
	    facts->limit_ms < SHORTEST_MS)
		return WATCHDOG_REST;
	return may_feed(facts, facts->limit_ms) ? WATCHDOG_ARM : WATCHDOG_REST;
}

/* Stops the device. One that cannot be stopped must be fed, or it resets the
 * node. */
static enum watchdog_verdict
stop(const struct watchdog_facts *facts)
{
	return facts->is_unstoppable ? WATCHDOG_FEED : WATCHDOG_STOP;
}

enum watchdog_verdict
decide_watchdog(const struct watchdog_facts *facts)
{
	if (!facts->is_open)
		return of_closed(facts);
	if (!facts->is_wanted || !is_fit(facts) ||
	    (facts->is_harmless && !facts->is_needed))
		return stop(facts);
	return may_feed(facts, facts->timeout_ms) ? WATCHDOG_FEED
						  : WATCHDOG_STARVE;
}

static const char *
reason_to_stop(const struct watchdog_facts *facts)
{
	if (!facts->is_wanted)
		return "it is not needed here";
	return is_fit(facts) ? "nothing here needs the lease"
			     : "it would not reset this node in time";
}

void
decide_watchdog_why(const struct watchdog_facts *facts,
    enum watchdog_verdict verdict, struct why *ret_why)
{
	switch (verdict) {
	case WATCHDOG_REST:
		why_set(ret_why, "nothing here needs the watchdog");
		break;
	case WATCHDOG_ARM:
		why_set(ret_why, "the watchdog %s is opened", facts->path);
		break;
	case WATCHDOG_FEED:
		why_set(ret_why,
		    "the watchdog %s is fed: it resets this node when its keeper is silent for %.1f s",
		    facts->path, (double)facts->timeout_ms / 1000);
		break;
	case WATCHDOG_STARVE:
		why_set(ret_why,
		    "the watchdog %s will reset this node: its database or address may still be up, and its lease ends in %.1f s",
		    facts->path, (double)facts->left_ms / 1000);
		break;
	case WATCHDOG_STOP:
		why_set(ret_why, "the watchdog %s is stopped: %s", facts->path,
		    reason_to_stop(facts));
		break;
	}
}

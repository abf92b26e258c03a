/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * world.h - a primary that commits alone, and a standby whose keeper may
 * replace it by max_lag_bytes.
 *
 * The keeper is the product: loss_limit.c, decide_loss.c and
 * decide_promotion.c. Time, WAL, reports, the lease and the view are modelled.
 * The network parts at any time, and the majority may go to either node, one
 * after the other, as with a quorum device on a third host. Keepers hang and
 * restart, servers stop to answer, the standby is rebuilt or gets foreign data,
 * and promotions are paused.
 *
 * Not modelled: how views and the record come about (tests/sim), and a paused
 * virtual machine, whose watchdog is paused too.
 */
#ifndef TESTS_LOSSSIM_WORLD_H
#define TESTS_LOSSSIM_WORLD_H

#include <stdbool.h>

enum left_out {
	NOTHING,
	THE_LIMIT,
	THE_LEASE,      /* the takeover does not wait for its end */
	THE_VIEW,       /* a lent vote counts like any other */
	THE_WATCHDOG,   /* a soft lease counts */
	THE_AGE,        /* a position is as new as its report */
	THE_TIME_LIMIT, /* a report counts however old it is */
	THE_PAUSE,
	THE_TERM,
	THE_FOLLOWERS,
};

enum ending {
	NO_TAKEOVER,
	WITHIN_BOUND,
	TWO_WRITERS,
	BEYOND_BOUND,
};

/* The same seed gives the same walk. */
enum ending world_walk(unsigned seed, bool has_limit, enum left_out left_out);

#endif

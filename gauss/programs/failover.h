/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * failover.h - promotes a standby's server.
 *
 * Like gs_ctl failover, this writes a file and sends a signal. gs_ctl itself
 * needs a tenth of a second more, because it first connects to the server, and
 * clients wait meanwhile. It is therefore only run if the server has not begun
 * its promotion within a second.
 */
#ifndef GAUSS_PROGRAMS_FAILOVER_H
#define GAUSS_PROGRAMS_FAILOVER_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/programs/gs_ctl.h"
#include "gauss/programs/startup_thread.h"
#include "lib/moment.h"

struct failover {
	const struct instance *instance;
	uint64_t term;
	struct moment begun, deadline;
	struct startup_thread startup;
	bool has_insisted;
	struct gs_ctl_child child;
};

/* Begins the promotion. The caller must call failover_end() in every case. */
bool failover_begin(const struct instance *instance, uint64_t term,
    struct moment deadline, struct failover *ret_failover, struct why *why);

/*
 * Call this repeatedly to wake the server's recovery thread. The promotion
 * request ends only that thread's current sleep, and the thread sleeps once
 * more before it promotes: 50 ms, or 1 s in openGauss Lite.
 */
void failover_hasten(const struct failover *failover);

/*
 * Returns true during the first second after failover_begin(), and later while
 * "gs_ctl failover" runs. Once it returns false, the caller must check whether
 * the server has begun its promotion.
 */
bool failover_is_under_way(struct failover *failover);

/*
 * Call this if the server has not begun its promotion: the first call runs
 * gs_ctl failover, the second reports gs_ctl's failure. Returns false and sets
 * *why on failure.
 */
bool failover_insist(struct failover *failover, struct why *why);

/*
 * Turns a cascade standby into an ordinary standby, by a failover request. Do
 * not repeat the call: the same request would then promote the ordinary
 * standby.
 */
bool failover_lift_cascade(const struct instance *instance);

/* Ends gs_ctl and removes the file "failover". A promotion that the server has
 * not begun by then will not happen. */
void failover_end(struct failover *failover);

#endif

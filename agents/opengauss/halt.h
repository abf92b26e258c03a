/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * halt.h - stops the instance, with increasingly forceful signals.
 */
#ifndef OPENGAUSS_HALT_H
#define OPENGAUSS_HALT_H

#include <stdbool.h>

#include "lib/moment.h"

struct observer;
struct why;

enum halt_until {
	HALT_ENDED, /* wait until it has exited by itself, if possible */
	/* Kill it as soon as the standbys have all of its WAL
	 * (await_drained.h), or as it has written and sent everything
	 * (shutdown.h), so that clients need not wait for its exit. For an
	 * instance that is restarted immediately. */
	HALT_SAVED,
};

/*
 * Tries a fast shutdown, then an immediate one, then SIGKILL, each for a share
 * of the time left. Returns true once it is proven that no process of the
 * instance runs. A gs_ctl of this agent that is still starting or building the
 * instance is killed first: it would start the server again, or prevent the
 * directory from being unmounted.
 */
bool halt(struct observer *observer, enum halt_until until,
    struct moment deadline, struct why *why);

#endif

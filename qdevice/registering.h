/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * registering.h - watches corosync's ring until the quorum device may be
 * registered (decide_register.h). Blocks while corosync does not answer.
 */
#ifndef QDEVICE_REGISTERING_H
#define QDEVICE_REGISTERING_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/link/config.h"
#include "lib/moment.h"

struct ring_state_source;
struct why;

/* Must be zeroed before the first use. */
struct registering {
	struct ring_state_source *source; /* NULL: not started */
	struct moment begun, settled;
	uint64_t gathers;
	/* Queried only once, because corosync spins while a request must wait
	 * for its ring to be formed. */
	bool is_registered;
};

enum registering_verdict {
	REGISTERING_FAILED, /* corosync does not run: why has the reason */
	REGISTERING_WAIT,   /* call again */
	REGISTERING_NOW,
};

enum registering_verdict registering_look(struct registering *registering,
    const struct config *config, struct moment now, struct why *why);

void registering_end(struct registering *registering);

#endif

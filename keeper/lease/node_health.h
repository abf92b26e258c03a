/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * node_health.h - is this node healthy, even if Pacemaker wants to fence it?
 *
 * Pacemaker fences a node even if only its controller has crashed, which
 * pacemakerd restarts within a second.
 */
#ifndef KEEPER_LEASE_NODE_HEALTH_H
#define KEEPER_LEASE_NODE_HEALTH_H

#include <stdbool.h>

#include "lib/moment.h"

/*
 * True if the lease is held and all running databases have answered recently.
 */
bool node_health_is_good(struct moment now);

/* True if the controller is not running, or was restarted recently, long after
 * Pacemaker started. */
bool node_health_controller_crashed(void);

bool node_health_pacemaker_runs(void);

#endif

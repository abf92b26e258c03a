/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_balancer.h - should a load balancer send clients to this node?  Paths
 * and status codes are those of Patroni's REST API, so that configurations made
 * for Patroni keep working.
 */
#ifndef CLI_STATUS_DECIDE_BALANCER_H
#define CLI_STATUS_DECIDE_BALANCER_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/lsn.h"

#define BALANCER_YES     200
#define BALANCER_NO      503
#define BALANCER_UNKNOWN 404 /* unknown path */

/* State of the local database; all false if its keeper does not answer. */
struct balancer_facts {
	bool keeper_answers;
	bool answers;         /* the server answers and is not being rebuilt */
	bool is_inconsistent; /* replay has not reached a consistent state */
	bool is_primary;
	bool has_lease; /* holds its lease, so no other node can be promoted */
	bool is_synchronous;
	/*
	 * This node is the standby that streams from the other region, in a
	 * region that follows another.
	 */
	bool is_leader;
	bool knows_lag;
	uint64_t lag; /* bytes behind the primary */
	/*
	 * The WAL position up to which a standby is known to have replayed; 0
	 * if unknown.
	 */
	struct lsn replayed;
};

/* How old the data of a standby may be. */
struct balancer_limits {
	bool has_lag;
	uint64_t lag; /* bytes behind the primary, if has_lag */
	/*
	 * A position that the standby must have replayed; 0 for no such limit.
	 */
	struct lsn lsn;
};

int decide_balancer(const char *path, const struct balancer_limits *limits,
    const struct balancer_facts *facts);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * incumbent.h - gives the first grant to a primary that ran before GaussHA
 * managed it, and a new grant to a primary that is missing from the record
 * after a node's disk was restored to an earlier state.
 *
 * Pacemaker does not promote a running primary, so the keeper requests the
 * grant itself. decide_promotion() judges it like any other: all databases must
 * answer, and none may have later WAL. From its registration until the grant,
 * the database acknowledges no commits.
 *
 * The keeper requests no grant for a server that was promoted by hand in place
 * of the recorded primary. Until a monitor has shown its role, Pacemaker may
 * still promote it, so the monitors wait with that if there is no other
 * primary. Afterwards it must lose its score to be demoted, because Pacemaker
 * accepts its role if the resource was unmanaged.
 */
#ifndef KEEPER_FEATURES_HANDOVER_INCUMBENT_H
#define KEEPER_FEATURES_HANDOVER_INCUMBENT_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

struct database;

struct incumbent {
	/* A server that has never been a standby does not report its term. This
	 * is the term of the standbys that stream from it; 0: unknown. */
	uint64_t term;
	/*
	 * Since when this server is a primary although the record names another
	 * node, and when a monitor first showed that; unset if it is no such
	 * primary.
	 */
	struct moment promoted_since, usurps_since;
};

void incumbent_tick(struct database *database, struct moment now);
void incumbent_on_monitor(struct database *database, struct moment now);

/* True if a monitor must still report this server as a standby, should it be a
 * primary. For another result Pacemaker would restart it. */
bool incumbent_awaits_promotion(
    const struct database *database, struct moment now);

/* True if this server has run as a primary for some seconds although the record
 * names another node. */
bool incumbent_is_usurper(const struct database *database, struct moment now);

#endif

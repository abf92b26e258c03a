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
 * A server that was promoted by hand in place of the recorded primary gets no
 * grant. Pacemaker accepts its role if the resource was unmanaged then, so it
 * must lose its score to be demoted.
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
	 * Since when this server has run as a primary although the record names
	 * another node; unset if it does not.
	 */
	struct moment usurps_since;
};

void incumbent_tick(struct database *database, struct moment now);

/* True if this server has run as a primary for some seconds although the record
 * names another node. */
bool incumbent_is_usurper(const struct database *database, struct moment now);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_upstream.h - the servers from which this node streams, if there are
 * two regions.
 *
 * replconninfo lists both regions, and openGauss connects to the first server
 * of the right role that it finds. So the keeper sets each standby's upstream
 * explicitly, except that of the leader, which finds the other region's primary
 * by itself.
 */
#ifndef KEEPER_CORE_REGION_REGION_UPSTREAM_H
#define KEEPER_CORE_REGION_REGION_UPSTREAM_H

#include <stdbool.h>

#include "keeper/services/group/report.h"
#include "lib/moment.h"

struct database;

/*
 * Each number identifies a run of the server (observer.seen.run): the one in
 * which the keeper last told the standby to stop being cascaded (lifted_run),
 * and to follow one host (pinned_run).
 */
struct region_upstream {
	int64_t lifted_run, pinned_run;
	char pinned[REPORT_NAME_MAX]; /* the host that it was told to follow */
};

/*
 * In a region that does not lead, tells this node's standby which server to
 * stream from. Call it only if no promotion relies on the standby's refusal.
 * Returns true if a request was sent to the server.
 */
bool region_upstream_connect(struct database *database, struct moment now);

/*
 * Turns a cascaded standby into an ordinary one if it has become the leader, or
 * if its region leads. The opposite change needs a restart, so the agent does
 * it.
 */
void region_upstream_lift(struct database *database, struct moment now);

#endif

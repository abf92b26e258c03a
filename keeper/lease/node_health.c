/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/lease/node_health.h"

#include "gauss/programs/named_process.h"
#include "keeper/databases.h"
#include "keeper/lease/node_lease.h"
#include "keeper/pacemaker/pacemaker_watch.h"

#define PACEMAKERD "pacemakerd"
#define CONTROLLER "pacemaker-controld"
#define LATELY_S   30
/* Only a controller that started this long after pacemakerd was restarted. On a
 * node that has just joined, both have just started. */
#define LONG_AFTER_S 10

static bool
is_well(const struct database *database)
{
	const struct observer *observer = &database->observer;

	/* Sparing the node of a dead primary would only delay the failover. */
	if (observer->pid == 0)
		return !observer->has_died;
	return observer->is_seen && observer->seen.run != 0;
}

bool
node_health_is_good(struct moment now)
{
	struct database *database;

	if (!node_lease_is_held(now))
		return false;
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if (!is_well(database))
			return false;
	return true;
}

bool
node_health_controller_crashed(void)
{
	double controller_s, pacemaker_s;

	if (named_process_daemon(PACEMAKERD, NULL, &pacemaker_s) == 0)
		return false;
	if (named_process_daemon(CONTROLLER, PACEMAKER_USER, &controller_s) ==
	    0)
		return true;
	return (double)moment_now().ms / 1000 - controller_s < LATELY_S &&
	       controller_s - pacemaker_s > LONG_AFTER_S;
}

bool
node_health_pacemaker_runs(void)
{
	return named_process_daemon(PACEMAKERD, NULL, NULL) != 0;
}

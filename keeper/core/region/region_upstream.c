/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/core/region/region_upstream.h"

#include <string.h>

#include "keeper/core/region/region_state.h"
#include "keeper/database.h"
#include "lib/log.h"

#define REQUEST_MS 2000

static bool
is_cascade(const struct database *database)
{
	return observer_sees(database) &&
	       database->observer.seen.state.role == ROLE_CASCADE_STANDBY;
}

static bool
follow_leader(
    struct database *database, const struct report *leader, struct moment now)
{
	const struct db_worker_observation *seen = &database->observer.seen;
	struct db_worker_request request = { .operation = DB_WORKER_FOLLOW,
		.port = leader->ha_port };
	struct region_upstream *state = &database->region_upstream;

	if (seen->following == FOLLOWING_ONE &&
	    state->pinned_run == seen->run &&
	    strcmp(state->pinned, leader->ha_host) == 0)
		return false;
	strcpy(request.host, leader->ha_host);
	if (observer_ask(database, &request, REQUEST_MS, now) == 0)
		return false;
	state->pinned_run = seen->run;
	strcpy(state->pinned, leader->ha_host);
	log_info("%s: the standby follows %s, the leader of this region",
	    database->name, leader->name);
	return true;
}

/*
 * True if this standby has WAL that the leader cannot get any more. Its server
 * would then demand a rebuild, although it may be the only node that can
 * complete a switch of the regions.
 */
static bool
is_ahead_of(const struct database *database, const struct report *leader)
{
	const struct server_state *own = &database->observer.seen.state;

	return !leader->receiving && own->term == leader->term &&
	       lsn_cmp(own->lsn, leader->lsn) > 0;
}

bool
region_upstream_connect(struct database *database, struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_RELEASE };
	const struct report *leader = region_state_head(database, now);
	enum following following = database->observer.seen.following;

	if (is_cascade(database))
		return leader != NULL && leader->node != database->self &&
		       leader->ha_host[0] != '\0' &&
		       !is_ahead_of(database, leader) &&
		       follow_leader(database, leader, now);
	if (region_state_own(database).stance == REGION_HELD ||
	    (following != FOLLOWING_NOBODY && following != FOLLOWING_ONE) ||
	    observer_ask(database, &request, REQUEST_MS, now) == 0)
		return false;
	log_info("%s: the standby looks for the other region's primary",
	    database->name);
	return true;
}

/*
 * The keeper tries this once in each run of the server. If the standby stays
 * cascaded, the agent restarts the server.
 */
void
region_upstream_lift(struct database *database, struct moment now)
{
	struct db_worker_request request = { .operation =
						 DB_WORKER_LIFT_CASCADE };
	int64_t run = database->observer.seen.run;

	if (!region_state_is_on(database) ||
	    view_record(&database->view) == NULL || !is_cascade(database) ||
	    region_state_role(database) != ROLE_STANDBY ||
	    database->region_upstream.lifted_run == run ||
	    observer_ask(database, &request, REQUEST_MS, now) == 0)
		return;
	database->region_upstream.lifted_run = run;
	database->region_upstream.pinned_run = 0;
	observer_poll_soon(database);
	log_info("%s: the cascade becomes an ordinary standby", database->name);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/replication/new_peer.h"

#include <stdio.h>
#include <string.h>

#include "gauss/files/readdress.h"
#include "keeper/database.h"
#include "lib/log.h"
#include "lib/why.h"

#define READDRESS_MS 5000

/* Returns a node with a keeper that is too old to change the configuration, or
 * NULL. Its database would keep the old address. */
static const char *
find_older_keeper(const struct database *database)
{
	const struct peers *peers = &database->peers;

	for (unsigned i = 0; i < peers->npeers; i++)
		if (peers->peer[i].is_member && peers->peer[i].has_report &&
		    !peers->peer[i].report.has_more)
			return peers_name(peers, peers->peer[i].node);
	return NULL;
}

bool
new_peer_request(
    struct database *database, const struct request *request, struct why *why)
{
	const char *old = find_older_keeper(database);
	struct new_peer_message message;

	if (!readdress_is_host(request->node) ||
	    !readdress_is_host(request->address)) {
		why_set(why, "\"%s\" and \"%s\" must be two addresses",
		    request->node, request->address);
		return false;
	}
	if (old != NULL) {
		why_set(why,
		    "%s has an older GaussHA, which cannot do this: upgrade it first",
		    old);
		return false;
	}
	memcpy(message.from, request->node, sizeof(message.from));
	memcpy(message.to, request->address, sizeof(message.to));
	if (database_send_peer(database, &message))
		return true;
	why_set(
	    why, "cannot notify the other keepers: corosync is not running");
	return false;
}

void
new_peer_on_message(struct database *database,
    const struct new_peer_message *message, struct moment now)
{
	struct db_worker_request request = { .operation = DB_WORKER_READDRESS };

	if (!readdress_is_host(message->from) ||
	    !readdress_is_host(message->to))
		return;
	snprintf(request.names, sizeof(request.names), "%s %s", message->from,
	    message->to);
	if (observer_ask(database, &request, READDRESS_MS, now) == 0) {
		log_warning(
		    "%s: the database does not run here, so its configuration still has %s instead of %s",
		    database->name, message->from, message->to);
		return;
	}
	log_info("%s: %s replaces %s in the database's configuration",
	    database->name, message->to, message->from);
	database->observer.surveyed_at = (struct moment){ 0 };
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_orders.h"

#include "keeper/database.h"
#include "keeper/databases.h"

/* One node sends, because the parameters of two may differ for a moment. */
static bool
is_sender(const struct database *database, struct moment now)
{
	if (!database->is_registered ||
	    database->registration.local_access == LOCAL_ACCESS_ALL)
		return false;
	PEERS_EACH_HEARD (report, &database->peers, now)
		if (report->node < database->self && report->has_database &&
		    report->access.regions != 0)
			return false;
	return true;
}

/*
 * A node that has the rules gets no further order if it is of release 0.5.0,
 * which might then keep them after the resource is deleted. None does beside an
 * earlier release, which logs each order as unreadable.
 */
static void
send_orders(struct database *database, struct moment now)
{
	enum local_access access =
	    (enum local_access)database->registration.local_access;
	bool is_understood = true;

	PEERS_EACH_HEARD (report, &database->peers, now)
		is_understood &= close_order_is_understood(report);
	PEERS_EACH_HEARD (report, &database->peers, now)
		if (!report->has_database && report->has_more &&
		    report->node != database->self &&
		    (!close_order_is_met(
			 peers_get(&database->peers, report->node), access) ||
			(is_understood && report->access.regions != 0)))
			database_order_rules(database, report->node);
}

void
access_orders_review(struct moment now)
{
	static struct moment sent_at;
	struct database *database;

	if (moment_between_ms(sent_at, now) < ACCESS_ORDERS_AGAIN_MS)
		return;
	sent_at = now;
	for (unsigned i = 0; (database = databases_at(i)) != NULL; i++)
		if (is_sender(database, now))
			send_orders(database, now);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_port.h"

#include "keeper/firewall/access_facts.h"

#define PORT_LEAST 1024
#define PORT_MOST  65534 /* the next one is the replication port */

/* Returns true if another user's database has claimed one of the two ports. */
static bool
has_rival(const struct access_facts *facts, const struct access_database *own)
{
	for (unsigned i = 0; i < facts->n; i++) {
		const struct access_database *other = &facts->databases[i];

		if (other->claim != ACCESS_CLAIM_NONE &&
		    other->owner != own->owner &&
		    other->port + 1 >= own->port &&
		    other->port <= own->port + 1)
			return true;
	}
	return false;
}

void
access_port_judge(struct access_facts *facts, unsigned index, bool is_shared)
{
	struct access_database *database = &facts->databases[index];

	if (database->claim != ACCESS_CLAIM_OWN &&
	    database->port >= PORT_LEAST && database->port <= PORT_MOST &&
	    !has_rival(facts, database))
		database->claim =
		    is_shared ? ACCESS_CLAIM_SHARED : ACCESS_CLAIM_OWN;
}

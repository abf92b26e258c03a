/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/admin/drain_status.h"

#include "cli/status_lookup.h"
#include "lib/why.h"

/* Keepers send no details while one of 0.1.0 is a member, so the oldest keeper
 * is the one to name. */
bool
drain_status_is_supported(const struct json_value *database, struct why *why)
{
	const struct json_value *oldest = NULL;

	for (const struct json_value *node = json_read_first(database, "nodes");
	     node != NULL; node = node->next)
		if (status_lookup_is_heard(node) &&
		    !json_read_flag(node, "can_drain") &&
		    (oldest == NULL || status_lookup_is_older(node,
					   json_read_text(oldest, "version"))))
			oldest = node;
	if (oldest == NULL)
		return true;
	why_set(why,
	    "--wait needs GaussHA 0.5.0 on all nodes, but the keeper of %.64s is %.16s: upgrade it, or switch over without --wait",
	    json_read_text(oldest, "name"), json_read_text(oldest, "version"));
	return false;
}

int64_t
drain_status_term(const struct json_value *database)
{
	return json_read_number(json_read_member(database, "record"), "term");
}

int64_t
drain_status_count(const struct json_value *database)
{
	const struct json_value *primary = status_lookup_primary(database);

	return json_read_member(primary, "draining") == NULL
		   ? -1
		   : json_read_number(primary, "draining");
}

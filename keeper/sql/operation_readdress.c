/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/sql/operation.h"

#include <string.h>

#include "gauss/files/readdress.h"
#include "lib/why.h"

static bool
are_hosts(const char *from, const char *to)
{
	return (from[0] != '\0' || to[0] != '\0') &&
	       (from[0] == '\0' || readdress_is_host(from)) &&
	       (to[0] == '\0' || readdress_is_host(to));
}

/* Changes a node's address in the settings (readdress.h). request->names has
 * the old and the new one, separated by a blank; one of them may be empty. */
bool
operation_readdress(struct operation_context *context,
    const struct db_worker_request *request, struct db_worker_answer *answer)
{
	char hosts[DB_WORKER_NAMES_MAX];
	char *to;

	memcpy(hosts, request->names, sizeof(hosts));
	to = strchr(hosts, ' ');
	if (to != NULL)
		*to++ = '\0';
	if (to != NULL && are_hosts(hosts, to))
		return readdress(context->instance, hosts, to,
		    request->deadline, &answer->why);
	why_set(
	    &answer->why, "these are no two addresses: %.128s", request->names);
	return false;
}

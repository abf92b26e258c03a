/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/check_cluster.h"

#include <stddef.h>
#include <string.h>

#include "cli/cib.h"
#include "lib/why.h"

bool
decide_leftover_is_of(const struct cib *cib,
    const struct cib_leftover *leftover, const char *database)
{
	const char *what = leftover->what;

	for (unsigned i = 0; i < cib->ndatabases; i++)
		if (strcmp(cib->databases[i].name, database) == 0 &&
		    strcmp(cib->databases[i].clone, what) == 0)
			return true;
	return strcmp(what, database) == 0;
}

/* Returns true if the constraint would prevent the switchover.  Ignores a rule
 * without a node: pcs always names one, so an administrator has written the
 * rule. */
static bool
prevents_switchover(
    const struct cib_leftover *leftover, const char *primary, const char *to)
{
	bool is_ban = strncmp(leftover->id, "cli-ban-", 8) == 0;

	if (leftover->node[0] == '\0')
		return false;
	if (to[0] == '\0')
		return !is_ban && strcmp(leftover->node, primary) == 0;
	return is_ban == (strcmp(leftover->node, to) == 0);
}

const struct cib_leftover *
decide_leftover(const struct cib *cib, const char *database,
    const char *primary, const char *to)
{
	for (unsigned i = 0; i < cib->nleftovers; i++)
		if (decide_leftover_is_of(cib, &cib->leftovers[i], database) &&
		    prevents_switchover(&cib->leftovers[i], primary, to))
			return &cib->leftovers[i];
	return NULL;
}

void
decide_leftover_tell(const struct cib_leftover *leftover, struct why *ret_why)
{
	bool has_node = leftover->node[0] != '\0';
	bool has_end = leftover->end[0] != '\0';

	why_set(ret_why, "a move or a ban has left %s, %s%s%s%s", leftover->id,
	    has_node ? "about node " : "with its own rule", leftover->node,
	    has_end ? ", until " : "", leftover->end);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/decide_lookalike.h"

#include <stdio.h>
#include <string.h>

#include "cli/items.h"

#define DIGITS "0123456789abcdefABCDEF"

static bool
is_node(const struct check_database *database, const char *address)
{
	for (unsigned i = 0; i < database->nhosts; i++)
		if (items_same(database->peers[i].host, address))
			return true;
	return false;
}

bool
decide_lookalike(const struct check_database *database, char ret_address[64],
    const char **ret_node)
{
	for (unsigned i = 0; i < database->nhosts; i++) {
		const char *host = database->peers[i].host;
		size_t n = strlen(host);

		/* Remove digits from the end, up to the dot or colon. */
		while (items_is_ip(host) && n > 1 &&
		       strchr(DIGITS, host[n - 2]) != NULL) {
			snprintf(ret_address, 64, "%.*s", (int)--n, host);
			*ret_node = host;
			if (!is_node(database, ret_address))
				return true;
		}
	}
	return false;
}

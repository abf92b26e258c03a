/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/decide_server.h"

#include <string.h>

const struct adopt_server *
decide_server(const struct adopt_server *servers, unsigned n, const char *owner,
    struct adopt_server *ret_stranger)
{
	const struct adopt_server *own = NULL;
	unsigned nown = 0;

	memset(ret_stranger, 0, sizeof(*ret_stranger));
	for (unsigned i = 0; i < n; i++)
		if (strcmp(servers[i].owner, owner) == 0) {
			own = &servers[i];
			nown++;
		}
	if (nown == 0 && n > 0)
		*ret_stranger = servers[0];
	return nown == 1 ? own : NULL;
}

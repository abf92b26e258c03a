/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/port_user.h"

#include <stdio.h>

#define TCP_LISTENS 0x0a

/* Stops at the first socket that is not listening, because the kernel lists
 * listening sockets first. */
static bool
has_other(const char *path, unsigned first, unsigned n, uid_t user)
{
	FILE *table = fopen(path, "re");
	unsigned port, state = TCP_LISTENS, uid;
	bool is_found = false;
	char line[512];

	if (table == NULL)
		return false;
	while (!is_found && state == TCP_LISTENS &&
	       fgets(line, sizeof(line), table) != NULL)
		is_found =
		    sscanf(line, "%*d: %*[0-9A-F]:%x %*s %x %*s %*s %*s %u",
			&port, &state, &uid) == 3 &&
		    state == TCP_LISTENS && port >= first && port < first + n &&
		    uid != user;
	fclose(table);
	return is_found;
}

bool
port_user_is_other(unsigned first, unsigned n, uid_t user)
{
	return has_other("/proc/net/tcp", first, n, user) ||
	       has_other("/proc/net/tcp6", first, n, user);
}

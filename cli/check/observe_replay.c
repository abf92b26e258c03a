/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdio.h>
#include <string.h>

#include "cli/check/observe_check.h"
#include "cli/status_lookup.h"

void
observe_replay(const struct json_value *database, struct check_keeper *keeper)
{
	const struct json_value *node = json_read_first(database, "nodes");
	size_t n = strlen(keeper->paused);
	char buf[32];

	for (; node != NULL && n < sizeof(keeper->paused); node = node->next)
		if (status_lookup_is_heard(node) &&
		    json_read_flag(node, "replay_paused"))
			n += (size_t)snprintf(keeper->paused + n,
			    sizeof(keeper->paused) - n, "%s%s",
			    n == 0 ? "" : ", ", status_lookup_name(node, buf));
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cib_query.h"

#include <string.h>

#include "cli/tool.h"
#include "lib/run.h"
#include "lib/socket_holder.h"
#include "lib/why.h"

#define SECTION_MAX (4 * 1024 * 1024)

/* Exit status of Pacemaker's tools if they reach no daemon: CRM_EX_DISCONNECT,
 * since 2.0. */
#define STATUS_DISCONNECT 102

bool
cib_query(const char *section, struct moment deadline,
    struct cib_answer *ret_answer, struct why *why)
{
	const char *const argv[] = { "cibadmin", "--query", "--scope", section,
		NULL };
	static char text[SECTION_MAX];
	static struct run tool;

	bool ok = tool_run_into(argv, deadline, &tool, text, sizeof(text), why);

	*ret_answer = (struct cib_answer){ text, tool.noutput, tool.timed_out };
	/* Without a daemon the tool is not even started: lib/socket_holder.h.
	 */
	if (!ok && (tool.exit_status == STATUS_DISCONNECT ||
		       strcmp(why->text, TOOL_SOCKETS_STOPPED) == 0))
		why_set(why, CIB_QUERY_STOPPED);
	return ok;
}

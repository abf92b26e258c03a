/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/tool.h"

#include <stddef.h>
#include <string.h>

#include "cli/terminal/progress.h"
#include "lib/run.h"
#include "lib/why.h"

/*
 * Runs the tool and shows "waiting for" with its name, unless the caller
 * already shows a more specific progress message.
 */
static bool
run_visibly(struct run *tool, struct why *why)
{
	bool ok;

	if (progress_is_waiting())
		return run(tool, why);
	progress_begin("waiting for %s", tool->argv[0]);
	ok = run(tool, why);
	progress_end();
	return ok;
}

bool
tool_run_into(const char *const argv[], struct moment deadline,
    struct run *run_it, char *ret_text, size_t size, struct why *why)
{
	memset(run_it, 0, sizeof(*run_it));
	run_it->argv = argv;
	run_it->deadline = deadline;
	run_it->buffer = ret_text;
	run_it->buffer_size = size;
	if (!run_visibly(run_it, why))
		return false;
	if (run_it->noutput <
	    (ret_text != NULL ? size : sizeof(run_it->output)) - 1)
		return true;
	return why_fail(why, "%s printed too much", argv[0]);
}

bool
tool_run(const char *const argv[], struct run *run_it, struct why *why)
{
	return tool_run_into(
	    argv, moment_after(moment_now(), TOOL_MS), run_it, NULL, 0, why);
}

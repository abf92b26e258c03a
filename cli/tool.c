/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/tool.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "cli/cluster/cib.h"
#include "cli/terminal/progress.h"
#include "lib/file.h"
#include "lib/why.h"
#include "ocf/xpath.h"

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
	*run_it = (struct run){ .argv = argv,
		.deadline = deadline,
		.buffer = ret_text,
		.buffer_size = size };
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
	return tool_run_into(argv, moment_in(TOOL_MS), run_it, NULL, 0, why);
}

bool
tool_set_property(
    const char *name, const char *value, int64_t timeout_ms, struct why *why)
{
	const char *const argv[] = { "crm_attribute", "--type", "crm_config",
		"--name", name, value[0] != '\0' ? "--update" : "--delete",
		value[0] != '\0' ? value : NULL, NULL };
	struct run tool;

	return tool_run_into(argv, moment_in(timeout_ms), &tool, NULL, 0, why);
}

const struct xpath_element *
tool_read_cib(const char *section, int64_t timeout_ms, struct why *why)
{
	struct cib_answer answer;

	if (!cib_query(section, moment_in(timeout_ms), &answer, why))
		return NULL;
	return xpath_read(answer.text, answer.size, why);
}

int
tool_make_input(const char *text, struct why *why)
{
	int fd = memfd_create("input", MFD_CLOEXEC);

	if (fd >= 0 &&
	    pwrite(fd, text, strlen(text), 0) == (ssize_t)strlen(text))
		return fd;
	why_set(why, "cannot create a file in memory: %s", strerror(errno));
	file_close(&fd);
	return -1;
}

/* du fails if a file vanishes meanwhile, but still prints the total in its last
 * line. */
int64_t
tool_measure_kb(const char *path, uid_t uid, gid_t gid, struct moment deadline)
{
	const char *const argv[] = { "du", "-sk", "--", path, NULL };
	struct run tool = { .argv = argv,
		.directory = "/",
		.uid = uid,
		.gid = gid,
		.deadline = deadline };
	const char *sum;

	(void)run_visibly(&tool, NULL);
	sum = strrchr(tool.output, '\t');
	while (sum != NULL && sum > tool.output && sum[-1] != '\n')
		sum--;
	return sum == NULL ? 0 : strtoll(sum, NULL, 10);
}

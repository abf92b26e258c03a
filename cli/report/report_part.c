/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/report/report_part.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lib/run.h"
#include "lib/why.h"

/* gaussha check runs several programs, and the host may be overloaded. */
#define RUN_MS 30000

static volatile sig_atomic_t is_interrupted;

static void
interrupt(int number)
{
	(void)number;
	is_interrupted = 1;
}

void
report_part_catch_signals(void)
{
	struct sigaction action = { .sa_handler = interrupt,
		.sa_flags = SA_RESTART };

	(void)sigaction(SIGINT, &action, NULL);
	(void)sigaction(SIGTERM, &action, NULL);
	(void)sigaction(SIGHUP, &action, NULL);
}

bool
report_part_is_interrupted(void)
{
	return is_interrupted != 0;
}

bool
report_part_is_over(const struct report_part *part)
{
	return is_interrupted != 0 ||
	       moment_left_ms(part->deadline, moment_now()) == 0;
}

void
report_part_add(struct report_part *part, const char *name,
    enum redact_format format, const char *text, size_t n)
{
	char *copy = redact_text(&part->known, format, text, n, &n);
	int fd = openat(part->directory, name,
	    O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);

	errno = copy == NULL ? ENOMEM : fd < 0 ? errno : ENOSPC;
	if ((copy == NULL || fd < 0 || write(fd, copy, n) != (ssize_t)n) &&
	    part->error == 0)
		part->error = errno;
	if (fd >= 0)
		close(fd);
	free(copy);
}

void
report_part_note(struct report_part *part, const char *format, ...)
{
	char line[1024];
	va_list values;

	va_start(values, format);
	vsnprintf(line, sizeof(line), format, values);
	va_end(values);
	report_part_add(part, "notes.txt", REDACT_LINES, line, strlen(line));
}

const char *
report_part_add_run(struct report_part *part, const char *name,
    enum redact_format format, struct run *tool)
{
	static char output[REPORT_PART_SOURCE_MAX];
	struct why why;
	bool ok;

	if (report_part_is_over(part)) {
		report_part_note(part, "%s: skipped, the time was over", name);
		return NULL;
	}
	tool->deadline =
	    moment_earlier(part->deadline, moment_after(moment_now(), RUN_MS));
	tool->buffer = output;
	tool->buffer_size = sizeof(output);
	tool->noutput = 0;
	ok = run(tool, &why);
	if (tool->noutput > 0 && (ok || format != REDACT_XML))
		report_part_add(part, name, format, output, tool->noutput);
	/* Otherwise the reason would quote the end of the output, perhaps from
	 * the middle of a secret. */
	if (!ok && tool->noutput == 0)
		report_part_note(part, "%s: %s", name, why.text);
	else if (!ok)
		report_part_note(part, "%s: %s %s%s", name,
		    strcmp(tool->argv[0], REPORT_PART_SELF) == 0
			? "gaussha"
			: tool->argv[0],
		    tool->timed_out ? "timed out" : "did not exit with 0",
		    format == REDACT_XML ? "" : "; that file has its output");
	else if (tool->noutput >= sizeof(output) - 1)
		report_part_note(part,
		    "%s: the end is cut off: choose a shorter time span", name);
	return ok ? output : NULL;
}

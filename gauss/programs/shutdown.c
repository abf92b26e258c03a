/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/shutdown.h"

#include <errno.h>
#include <limits.h>
#include <poll.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/server_files.h"
#include "gauss/instance.h"
#include "gauss/programs/owner_process.h"
#include "gauss/programs/proc_table.h"
#include "gauss/programs/process.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"

const char *
shutdown_control_state_text(enum control_state state)
{
	switch (state) {
	case CONTROL_STARTING_UP:
		return "starting up";
	case CONTROL_SHUT_DOWN:
		return "shut down";
	case CONTROL_SHUT_DOWN_IN_RECOVERY:
		return "shut down in recovery";
	case CONTROL_SHUTTING_DOWN:
		return "shutting down";
	case CONTROL_IN_CRASH_RECOVERY:
		return "in crash recovery";
	case CONTROL_IN_ARCHIVE_RECOVERY:
		return "in archive recovery";
	case CONTROL_IN_PRODUCTION:
		return "in production";
	case CONTROL_UNKNOWN:
		break;
	}
	return "unknown";
}

static enum control_state
state_of(const char *text)
{
	for (int i = CONTROL_STARTING_UP; i <= CONTROL_IN_PRODUCTION; i++)
		if (strcmp(text, shutdown_control_state_text(
				     (enum control_state)i)) == 0)
			return (enum control_state)i;
	return CONTROL_UNKNOWN;
}

/* Copies the text after "label:"; returns false if no line has the label. */
static bool
find_value(const char *output, const char *label, char *ret_text, size_t size)
{
	size_t n = strlen(label);
	struct text_line line;

	while (text_next_line(&output, &line))
		if (line.length > n && strncmp(line.at, label, n) == 0 &&
		    line.at[n] == ':') {
			const char *text = line.at + n + 1;
			size_t length;

			text += strspn(text, " \t");
			length = strcspn(text, "\r\n");
			if (length >= size)
				return false;
			memcpy(ret_text, text, length);
			ret_text[length] = '\0';
			return true;
		}
	return false;
}

static bool
parse_identifier(const char *text, uint64_t *ret_number)
{
	char *end;

	errno = 0;
	*ret_number = strtoull(text, &end, 10);
	return text[0] >= '0' && text[0] <= '9' && *end == '\0' && errno == 0;
}

bool
shutdown_control_parse(const char *output, struct control *ret_control)
{
	struct control control = { 0 };
	char text[64];

	if (!find_value(output, "Database cluster state", text, sizeof(text)))
		return false;
	control.state = state_of(text);
	if (!find_value(
		output, "Latest checkpoint location", text, sizeof(text)) ||
	    !lsn_parse(text, &control.checkpoint))
		return false;
	if (!find_value(
		output, "Database system identifier", text, sizeof(text)) ||
	    !parse_identifier(text, &control.system_identifier))
		return false;
	if (find_value(
		output, "Minimum recovery ending location", text, sizeof(text)))
		(void)lsn_parse(text, &control.minimum_recovery);
	if (find_value(output, "Current max_locks_per_xact setting", text,
		sizeof(text)))
		control.locks = (unsigned)strtoul(text, NULL, 10);
	*ret_control = control;
	return true;
}

bool
shutdown_control_read(const struct instance *instance, struct moment deadline,
    struct control *ret_control, struct why *why)
{
	const char *argv[] = { "pg_controldata", instance->datadir, NULL };
	char program[OWNER_RUN_PROGRAM_MAX];
	struct run controldata;

	owner_run_prepare(instance, argv, deadline, program, &controldata);
	if (!run(&controldata, why))
		return false;
	if (shutdown_control_parse(controldata.output, ret_control))
		return true;
	return why_fail(why, "pg_controldata says nothing of use about %s",
	    instance->datadir);
}

/*
 * A txnsnapcapturer thread that sleeps this long is idle. While it is starting
 * a worker for each database, it wakes every 10 ms.
 */
#define ASLEEP_MS 25

/* Returns false unless the thread sleeps throughout ASLEEP_MS, or has ended. */
static bool
stays_asleep(pid_t thread)
{
	unsigned long before = proc_present_sleep(thread);
	struct proc_stat stat;

	(void)poll(NULL, 0, ASLEEP_MS);
	return !proc_stat_read(thread, &stat) ||
	       (before != 0 && proc_present_sleep(thread) == before);
}

/*
 * Watches the thread txnsnapcapturer in /proc instead of querying the server,
 * because a server that must be stopped may not answer.
 */
bool
shutdown_await_moment(pid_t postmaster, struct moment deadline)
{
	pid_t capturer = process_find_thread(postmaster, "txnsnapcapturer");

	if (capturer == 0)
		return true;
	while (!stays_asleep(capturer))
		if (moment_left_ms(deadline, moment_now()) <= 0)
			return false;
	return true;
}

bool
shutdown_may_lose(const char *thread)
{
	static const char *const names[] = { "gaussdb", "mogdb", "reaper",
		"syslogger", "alarm", "heartbeat", "TPLlistener" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (strcmp(thread, names[i]) == 0)
			return true;
	return false;
}

static bool
must_end(pid_t thread, const void *context)
{
	struct proc_stat stat;

	(void)context;
	return !proc_stat_read(thread, &stat) || !shutdown_may_lose(stat.name);
}

/* Returns true if no thread is left that could still write or send data. Never
 * true for a process with a single thread, which may be one of several
 * processes of a server. */
static bool
is_idle(pid_t postmaster)
{
	struct proc_stat stat;

	return proc_stat_read(postmaster, &stat) && stat.nthreads > 1 &&
	       !process_any_thread(postmaster, must_end, NULL);
}

bool
shutdown_is_saved(
    const struct instance *instance, pid_t postmaster, struct moment deadline)
{
	struct control control;

	return is_idle(postmaster) &&
	       shutdown_control_read(instance, deadline, &control, NULL) &&
	       control.state == CONTROL_SHUT_DOWN;
}

/* The server removes its pid file after its last write. A missing file alone is
 * no proof, because it may have been deleted by hand. */
bool
shutdown_is_over(
    const struct instance *instance, pid_t postmaster, struct moment deadline)
{
	struct control control;
	struct pid_file file;

	if (server_pid_file_read(instance, &file) && file.pid == postmaster)
		return false;
	return shutdown_control_read(instance, deadline, &control, NULL) &&
	       (control.state == CONTROL_SHUT_DOWN ||
		   control.state == CONTROL_SHUT_DOWN_IN_RECOVERY);
}

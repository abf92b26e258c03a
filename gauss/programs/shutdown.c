/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/shutdown.h"

#include <stddef.h>
#include <string.h>

#include "gauss/files/pid_file.h"
#include "gauss/instance.h"
#include "gauss/programs/control.h"
#include "gauss/programs/proc_stat.h"
#include "gauss/programs/process.h"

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
	       control_read(instance, deadline, &control, NULL) &&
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

	if (pid_file_read(instance, &file) && file.pid == postmaster)
		return false;
	return control_read(instance, deadline, &control, NULL) &&
	       (control.state == CONTROL_SHUT_DOWN ||
		   control.state == CONTROL_SHUT_DOWN_IN_RECOVERY);
}

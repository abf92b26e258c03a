/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/startup_thread.h"

#include <signal.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "gauss/programs/process.h"
#include "lib/proc_table.h"

struct startup_thread
startup_thread_find(const struct instance *instance)
{
	struct startup_thread thread = { 0 };

	if (process_find(instance, &thread.server) == PROCESS_RUNNING)
		thread.id = proc_find_thread(thread.server, "startup");
	return thread;
}

/*
 * The signal cannot hit another process that has reused the thread's id,
 * because tgkill() also checks the server's pid.
 */
bool
startup_thread_end_sleep(struct startup_thread thread, unsigned long sleep)
{
	return sleep != 0 && proc_present_sleep(thread.id) == sleep &&
	       syscall(SYS_tgkill, thread.server, thread.id, SIGUSR2) == 0;
}

void
startup_thread_wake(struct startup_thread thread)
{
	(void)startup_thread_end_sleep(thread, proc_present_sleep(thread.id));
}

bool
startup_thread_has_receiver(struct startup_thread thread)
{
	return thread.id != 0 &&
	       proc_find_thread(thread.server, "WALreceiver") != 0;
}

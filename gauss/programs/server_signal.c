/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_signal.h"

#include <unistd.h>

#include "gauss/programs/process.h"

bool
server_signal_send(const struct instance *instance, int number)
{
	bool is_sent = false;
	pid_t pid;
	int fd;

	if (process_find(instance, &pid) != PROCESS_RUNNING)
		return false;
	fd = process_watch(pid);
	/* Check the process again now that the descriptor is open, because its
	 * pid cannot be reused from here on. */
	if (fd >= 0 && process_is_of(instance, pid))
		is_sent = process_signal(fd, pid, number);
	if (fd >= 0)
		close(fd);
	return is_sent;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/proc_stat.h"

#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/small_file.h"

/*
 * The second field is the name, which may contain any byte, so parsing
 * continues after the last ')'. Of the fields from the state on, the terminal
 * is the fifth, the number of threads the eighteenth and the start time the
 * twentieth.
 */
bool
proc_stat_parse(const char *text, struct proc_stat *ret_stat)
{
	const char *open_at = strchr(text, '('), *close_at = strrchr(text, ')');
	unsigned long long ticks;

	if (open_at == NULL || close_at == NULL ||
	    sscanf(close_at,
		") %c %*d %*d %*d %d %*d %*u %*u %*u %*u %*u %*u %*u %*d "
		"%*d %*d %*d %d %*d %llu",
		&ret_stat->state, &ret_stat->terminal, &ret_stat->nthreads,
		&ticks) != 4)
		return false;
	snprintf(ret_stat->name, sizeof(ret_stat->name), "%.*s",
	    (int)(close_at - open_at - 1), open_at + 1);
	ret_stat->began_ticks = ticks;
	ret_stat->began.ms =
	    (int64_t)(ticks * 1000 / (unsigned long long)sysconf(_SC_CLK_TCK));
	return true;
}

bool
proc_stat_read(pid_t pid, struct proc_stat *ret_stat)
{
	char directory[32], text[1024];

	snprintf(directory, sizeof(directory), "/proc/%d", (int)pid);
	return small_file_read(directory, "stat", text, sizeof(text)) >= 0 &&
	       proc_stat_parse(text, ret_stat);
}

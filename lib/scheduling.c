/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/scheduling.h"

#include <stdio.h>
#include <sys/resource.h>

void
scheduling_end_oom_protection(void)
{
	FILE *file = fopen("/proc/self/oom_score_adj", "r+e");
	int adjustment;

	if (file == NULL)
		return;
	if (fscanf(file, "%d", &adjustment) == 1 && adjustment < 0) {
		rewind(file);
		fputs("0", file);
	}
	fclose(file);
}

void
scheduling_end_priority(void)
{
	if (getpriority(PRIO_PROCESS, 0) >= 0)
		return;
	scheduling_end_oom_protection();
	(void)setpriority(PRIO_PROCESS, 0, 0);
}

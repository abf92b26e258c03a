/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * proc_stat.h - reads /proc/PID/stat, see proc(5).
 */
#ifndef GAUSS_PROGRAMS_PROC_STAT_H
#define GAUSS_PROGRAMS_PROC_STAT_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "lib/moment.h"

struct proc_stat {
	char name[32]; /* truncated to 15 bytes by the kernel */
	char state; /* state letter of proc(5): 'R', 'S', 'D', 'T', 'Z', ... */
	int terminal; /* 0 if there is none */
	int nthreads; /* threads that have not exited */
	/* start time since boot, rounded down to the kernel's tick of 10 ms */
	struct moment began;
	uint64_t began_ticks; /* the same in ticks */
};

/* Returns false if the process does not exist. */
bool proc_stat_read(pid_t pid, struct proc_stat *ret_stat);

/* Parses the content of such a file; returns false for any other text. */
bool proc_stat_parse(const char *text, struct proc_stat *ret_stat);

#endif

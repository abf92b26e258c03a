/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * proc_table.h - finds processes in /proc, and reads their state.
 */
#ifndef GAUSS_PROGRAMS_PROC_TABLE_H
#define GAUSS_PROGRAMS_PROC_TABLE_H

#include <stdbool.h>
#include <stdint.h>
#include <sys/types.h>

#include "lib/moment.h"

/*
 * proc_stat_read() reads /proc/PID/stat, see proc(5).
 */

struct proc_stat {
	char name[32]; /* truncated to 15 bytes by the kernel */
	char state; /* state letter of proc(5): 'R', 'S', 'D', 'T', 'Z', ... */
	pid_t parent;
	unsigned flags; /* the kernel's PF_* */
	int terminal;   /* 0 if there is none */
	int nthreads;   /* threads that have not exited */
	/* start time since boot, rounded down to the kernel's tick of 10 ms */
	struct moment began;
	uint64_t began_ticks; /* the start time in clock ticks */
};

/* Returns false if the process does not exist. */
bool proc_stat_read(pid_t pid, struct proc_stat *ret_stat);

/* Parses the content of such a file; returns false for any other text. */
bool proc_stat_parse(const char *text, struct proc_stat *ret_stat);

struct proc_activity {
	/* Bytes read and written, including by reaped children; 0 if the kernel
	 * does not count them. */
	uint64_t bytes;
	bool awaits_disk;
};

/* Returns the I/O activity of all processes in a process group, added up. */
struct proc_activity proc_group_activity(pid_t group);

/* Calls each() for the processes of a process group. */
void proc_group_each(
    pid_t group, void (*each)(pid_t pid, void *context), void *context);

/* Returns a number that identifies the thread's current sleep, and changes when
 * it wakes and sleeps again. Returns 0 if the thread does not sleep or does not
 * exist. */
unsigned long proc_present_sleep(pid_t thread);

/*
 * Returns the pid of a process with this command name, or 0. Any local user can
 * run a process of that name, so it must belong to root, or to this user unless
 * it is NULL. Only the first 15 characters are compared, because the kernel
 * stores no more. *ret_started_s, unless NULL, is the time from boot to its
 * start.
 */
pid_t proc_find_daemon(
    const char *command, const char *user, double *ret_started_s);

bool proc_daemon_runs(const char *command, const char *user);

/*
 * proc_find_occupant() finds the process that runs in a data directory, even if
 * the directory's owner has changed.
 *
 * It may scan all of /proc, which takes some milliseconds, so use it only if
 * the instance cannot be opened from its files.
 */

struct occupant {
	pid_t pid;
	uid_t uid;
	gid_t gid;
	char user[64]; /* USER or LOGNAME of its environment, or "" */
};

/*
 * Finds a process that has datadir as its working directory, belongs to uid (0:
 * any user but root), and has no terminal. Prefers the process in
 * postmaster.pid. Returns false if there is none.
 */
bool proc_find_occupant(
    const char *datadir, uid_t uid, struct occupant *ret_occupant);

#endif

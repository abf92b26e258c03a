/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * process.h - controls a process's signals, descriptors, priority, memory and
 * descendants.
 */
#ifndef LIB_PROCESS_H
#define LIB_PROCESS_H

#include <stdbool.h>
#include <sys/types.h>

/*
 * These reset what a child process inherits and must not keep. Use them between
 * fork and exec, or in a child without exec.
 */

/* Restores the default for all signals, and unblocks them. */
void process_reset_signals(void);

/* Closes all descriptors from `first` on. */
void process_close_from(int first);

/* Lets the kernel send this signal when the parent exits, and exits if it
 * already has. Call this after a change of user, which cancels it. */
void process_end_with(pid_t parent, int signal_number);

/* Unmaps all writable shared memory, such as that of a connection to Corosync.
 * Returns false if some may be left. */
bool process_unmap_shared(void);

/*
 * These drop the privileges that a child inherits from a high-priority daemon.
 * Call them before running a program that another user could replace.
 */

/* Ends the protection from the kernel's OOM killer. Needs the rights of root,
 * or a process that has not changed its user. */
void process_end_oom_protection(void);

/* If the priority is above normal, resets it and ends the OOM protection. With
 * normal priority it does nothing, so that a database keeps the protection that
 * an administrator has set for it. */
void process_end_priority(void);

/*
 * Locks the memory that is mapped now, so that it is not swapped out; pages
 * that are never used are not loaded. Returns false if the kernel does not
 * allow it.
 */
bool process_lock_memory(void);

/*
 * Ending all descendants of a process takes more than a signal to its process
 * group: su starts its command in a new session, and passes SIGTERM only to the
 * shell.
 */

/*
 * Sends SIGTERM to the descendants of `ancestor`, and SIGKILL to those that
 * still run after grace_ms.  Returns when they have exited, or a second after
 * SIGKILL.  Reaps none.  A daemon whose parent has exited is no descendant.
 * Safe in a signal handler, but not reentrant.
 */
void process_end_descendants(pid_t ancestor, int grace_ms);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * scheduling.h - gives up what a daemon of high priority has, for programs that
 * another user could replace.
 */
#ifndef LIB_SCHEDULING_H
#define LIB_SCHEDULING_H

/* Ends the protection from the kernel's OOM killer. Needs the rights of root,
 * or a process that has not changed its user. */
void scheduling_end_oom_protection(void);

/* Ends a priority above the normal one, and then also that protection. A
 * database that is started with normal priority keeps what an administrator has
 * set for it. */
void scheduling_end_priority(void);

#endif

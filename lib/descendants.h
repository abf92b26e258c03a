/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * descendants.h - ends all processes below one.
 *
 * A signal to a child's process group is not enough: su starts its command in a
 * new session, and passes SIGTERM to the shell only.
 */
#ifndef LIB_DESCENDANTS_H
#define LIB_DESCENDANTS_H

#include <sys/types.h>

/*
 * Sends SIGTERM to the descendants of this process, and SIGKILL to those that
 * still run after grace_ms.  Returns when they have exited, or a second after
 * SIGKILL.  Reaps none.  A daemon whose parent has exited is no descendant.
 * Safe in a signal handler, but not reentrant.
 */
void descendants_end(pid_t ancestor, int grace_ms);

#endif

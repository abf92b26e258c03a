/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/locked_memory.h"

#include <sys/mman.h>

/* More than any call in a daemon's main loop needs. */
#define STACK_BYTES (512 * 1024)

/*
 * A locked stack cannot grow beyond RLIMIT_MEMLOCK in a process without
 * CAP_IPC_LOCK, as in many containers: the kernel kills the process. So the
 * stack gets its size before it is locked.
 */
static void __attribute__((noinline)) grow_stack(void)
{
	volatile char stack[STACK_BYTES];

	stack[0] = 0;
	(void)stack[0];
}

bool
locked_memory_begin(void)
{
	grow_stack();
	return mlockall(MCL_CURRENT | MCL_ONFAULT) == 0;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * locked_memory.h - keeps a daemon's memory from being swapped out.
 */
#ifndef LIB_LOCKED_MEMORY_H
#define LIB_LOCKED_MEMORY_H

#include <stdbool.h>

/*
 * Locks the memory that is mapped now; pages that are never used are not
 * loaded. Returns false if the kernel does not allow it.
 */
bool locked_memory_begin(void);

#endif

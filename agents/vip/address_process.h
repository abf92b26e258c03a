/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * address_process.h - a background process for an address, which outlives the
 * action that started it.
 *
 * The next action must be able to find and kill it. So the process holds a
 * POSIX lock on the address's lock file (address_lock.h). The kernel reports
 * the pid of the lock's holder, and releases the lock when the process exits.
 */
#ifndef VIP_ADDRESS_PROCESS_H
#define VIP_ADDRESS_PROCESS_H

#include <stdbool.h>

#include "lib/moment.h"

/*
 * Called in the background process, which inherits its parent's lock on the
 * address. Kills a previous background process, takes the POSIX lock, and
 * releases the parent's lock. Returns false if it fails. The process must keep
 * turn_fd, and must not open the lock file again, because closing it would
 * release the lock.
 */
bool address_process_stand(int turn_fd, struct moment until);

/* Kills the background process. The caller must hold the address's lock.
 * Returns false if the process still exists at `until`. */
bool address_process_relieve(int turn_fd, struct moment until);

#endif

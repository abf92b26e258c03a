/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * repairer_file.h - finds the repairer, the agent's background process that
 * repairs a standby, by its locks on the empty file
 * /run/gaussha/RESOURCE.repairer.
 *
 * These are fcntl() record locks: the kernel names their holder, children do
 * not inherit them, and they end with the process. Until a new repairer has
 * taken these locks, it holds the lock of run_file_lock(), which it has
 * inherited from the agent.
 */
#ifndef PROTOCOL_REPAIRER_FILE_H
#define PROTOCOL_REPAIRER_FILE_H

#include <signal.h>
#include <stdbool.h>

#include "lib/moment.h"

/*
 * The signal that ends the repairer's sleep in repairer_run(). Processes ignore
 * it by default, so it harms no other process.
 */
#define REPAIRER_WAKE SIGURG

enum repairer_lock {
	REPAIRER_LIVES,
	/* The repairer holds this lock while it runs a step of the repair. */
	REPAIRER_ACTS,
};

/* Returns false if another process still has the lock at the deadline. */
bool repairer_file_lock(
    int fd, enum repairer_lock lock, struct moment deadline);
void repairer_file_unlock(int fd, enum repairer_lock lock);

/*
 * Sends the signal `number` to the repairer. Does nothing if no repairer runs.
 */
void repairer_file_signal(int fd, int number);

/*
 * Called by the keeper: wakes this resource's repairer from its sleep in
 * repairer_run().
 */
void repairer_file_wake(const char *directory, const char *resource);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * repairer_file.h - finds the repairer, the agent's background process that
 * repairs a standby, by its locks on the empty file
 * /run/gaussha/RESOURCE.repairer.
 *
 * These are fcntl() record locks: the kernel names their holder, children do
 * not inherit them, and they end with the process. Until a new repairer has
 * them, it holds the lock of run_file_lock(), which it has inherited.
 */
#ifndef KEEPER_API_REPAIRER_FILE_H
#define KEEPER_API_REPAIRER_FILE_H

#include <signal.h>
#include <stdbool.h>

#include "lib/moment.h"

#define REPAIRER_FILE "repairer"
/* Ends the sleep in repairer_run(). Other processes ignore this signal. */
#define REPAIRER_WAKE SIGURG

enum repairer_lock {
	REPAIRER_LIVES,
	REPAIRER_ACTS, /* held during a step of the repair */
};

/* Returns false if another process still has the lock at the deadline. */
bool repairer_file_lock(
    int fd, enum repairer_lock lock, struct moment deadline);
void repairer_file_unlock(int fd, enum repairer_lock lock);

/* Does nothing if no repairer runs. */
void repairer_file_signal(int fd, int number);

/* For the keeper: ends the sleep in repairer_run(). */
void repairer_file_wake(const char *directory, const char *resource);

#endif

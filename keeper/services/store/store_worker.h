/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * store_worker.h - a child process that writes files, so that the keeper never
 * waits for the disk.
 *
 * It handles writes in order and answers each one once. It holds a lock while
 * it runs, so that a new keeper cannot read files that the old keeper's child
 * may still replace.
 */
#ifndef KEEPER_SERVICES_STORE_STORE_WORKER_H
#define KEEPER_SERVICES_STORE_STORE_WORKER_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>
#include <sys/types.h>

#include "keeper/services/store/store.h"
#include "lib/moment.h"
#include "lib/why.h"
#include "lib/worker.h"

struct store_worker {
	int fd; /* -1: not running */
	pid_t pid;
};

struct store_worker_answer {
	uint32_t tag; /* from store_worker_write() */
	bool ok;
	struct why why; /* set if not ok */
};

/*
 * Starts the process in this directory, which is created if necessary, and
 * waits until it has the lock. Returns false with the reason if it fails or the
 * deadline passes.
 */
bool store_worker_start(struct store_worker *store_worker,
    const char *directory, struct moment deadline, struct why *why);

/* Stops the process. Writes without an answer may or may not be on the disk. */
void store_worker_stop(struct store_worker *store_worker);

/* Returns false if too many writes are pending or the process is gone. */
bool store_worker_write(struct store_worker *store_worker, uint32_t tag,
    const char *file, const void *bytes, size_t nbytes);

/* Receives the result of one write, if there is one. Does not block. */
enum worker_result store_worker_receive(
    struct store_worker *store_worker, struct store_worker_answer *ret_answer);

#endif

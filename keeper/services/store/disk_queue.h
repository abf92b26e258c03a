/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * disk_queue.h - writes files of the state directory without waiting for the
 * disk. daemon.c passes each result to the module that its tag names.
 */
#ifndef KEEPER_SERVICES_STORE_DISK_QUEUE_H
#define KEEPER_SERVICES_STORE_DISK_QUEUE_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct keeper;

/*
 * The pause before a failed write of a file other than the record is repeated.
 */
#define DISK_QUEUE_AGAIN_MS 5000

/* Starts to write a file of the state directory. Returns false if that is
 * impossible. The tag selects the module that gets the result. */
bool disk_queue_write(struct keeper *keeper, uint32_t tag, const char *file,
    const void *bytes, size_t nbytes);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/store/disk_queue.h"

#include "keeper/keeper.h"

bool
disk_queue_write(struct keeper *keeper, uint32_t tag, const char *file,
    const void *bytes, size_t nbytes)
{
	return keeper->io->store_worker_write(
	    &keeper->store_worker, tag, file, bytes, nbytes);
}

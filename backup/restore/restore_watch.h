/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * restore_watch.h - ends a proof before it harms the node's database.
 *
 * A separate process watches the deadline, the disks and the memory, whatever
 * the proof is doing. When a limit is reached, it ends the proof's programs and
 * its server, so that the present step fails. It also stops that server if the
 * caller is killed.
 */
#ifndef BACKUP_RESTORE_RESTORE_WATCH_H
#define BACKUP_RESTORE_RESTORE_WATCH_H

#include <stdbool.h>
#include <stdint.h>

#include "backup/restore/restore_proof.h"
#include "lib/moment.h"

struct restore;
struct why;

/*
 * Returns false and sets *why if the disk cannot take disk_bytes more, or if
 * the memory does not suffice for a server with mot_bytes of MOT's files.
 */
bool restore_watch_admits(const struct restore *restore, uint64_t disk_bytes,
    uint64_t mot_bytes, struct why *why);

/*
 * Starts the watching process, which keeps lock_fd open while it runs. Returns
 * a descriptor for restore_watch_end(), or -1 with *why set.
 */
int restore_watch_begin(const struct restore *restore, struct moment deadline,
    int lock_fd, struct why *why);

/*
 * Stops the proof's server, and ends the watch. Returns the proof's outcome. If
 * a limit has made the proof fail, it returns PROOF_NO_ROOM or PROOF_NOT_TRIED
 * instead, and puts the reason into *why.
 */
enum proof_outcome restore_watch_end(
    int fd, enum proof_outcome outcome, struct why *why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * disk.h - checks that the file systems of an instance can be written.
 */
#ifndef OPENGAUSS_DISK_H
#define OPENGAUSS_DISK_H

#include "lib/moment.h"

struct disk_facts;
struct observer;

/*
 * Writes and syncs a page as the owner, in an unnamed file on each file system
 * that has data (gauss/files/volumes.h). A child process does this, because a
 * disk may hang forever. It gets a share of the time until the deadline; after
 * that it is left alone, and no second check is started while it runs.
 */
void disk_look(const struct observer *observer, struct moment deadline,
    struct disk_facts *ret_disk);

#endif

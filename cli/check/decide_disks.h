/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_disks.h - reports full, nearly full and read-only disks that hold
 * files of the cluster software, each with a remedy.  Pure.
 */
#ifndef CLI_CHECK_DECIDE_DISKS_H
#define CLI_CHECK_DECIDE_DISKS_H

#include <stdbool.h>
#include <stdint.h>

#define DISKS_COUNT 3

struct findings;

struct disk {
	const char *path; /* a directory on the disk */
	bool is_there;
	/* st_dev: directories with the same value share a disk */
	uint64_t device;
	bool is_read_only;
	/* used blocks or used inodes, whichever is more */
	unsigned used_percent;
};

void decide_disks(
    const struct disk disks[DISKS_COUNT], struct findings *findings);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * disk_usage.h - finds the fullest of the file systems that have a database's
 * data (volumes.h).
 */
#ifndef GAUSS_FILES_DISK_USAGE_H
#define GAUSS_FILES_DISK_USAGE_H

#include <stdint.h>

#include "lib/moment.h"

#define DISK_USAGE_MOUNT_MAX 96

struct instance;

struct disk_usage {
	uint8_t percent; /* as df computes it; 0 if unknown */
	uint32_t free_mb;
	/* Its mount point, or "" if it has the data directory. */
	char mount[DISK_USAGE_MOUNT_MAX];
};

/* For a process of the owner that observes one instance. If a volume's disk
 * does not answer, its usage of the last call counts. */
void disk_usage_observe(const struct instance *instance, struct moment deadline,
    struct disk_usage *ret_usage);

#endif

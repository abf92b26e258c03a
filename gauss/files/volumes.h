/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * volumes.h - the directories with a database's data that may be on other file
 * systems than its data directory: the WAL, tablespaces, and other parts that
 * an administrator has moved.
 *
 * Call these functions with the owner's rights.
 */
#ifndef GAUSS_FILES_VOLUMES_H
#define GAUSS_FILES_VOLUMES_H

#include <limits.h>
#include <stdbool.h>

struct defect;

struct volume {
	char name[NAME_MAX + 16]; /* in the data directory: "pg_tblspc/16384" */
	char path[PATH_MAX];      /* the link's target, if it is a link */
	bool is_link, is_tablespace;
};

/* Calls visit for each volume. Follows no link, so only the disk of the data
 * directory can make it hang. */
void volumes_each(const char *datadir,
    void (*visit)(const struct volume *volume, void *context), void *context);

/*
 * Adds DEFECT_DIRECTORY for a volume that is missing. Adds DEFECT_START for one
 * that exists below a file system of fstab that is not mounted, because its
 * files may be outdated. The server must not be started in either case: it
 * would replay WAL into the wrong place.
 */
void volumes_examine(
    const char *datadir, const char *fstab, struct defect *defect);

/* Returns true if fstab has a file system for path that is not mounted, other
 * than one of the data directory. path may have links, and need not exist. */
bool volumes_find_unmounted(const char *datadir, const char *fstab,
    const char *path, char ret_mount[PATH_MAX]);

#endif

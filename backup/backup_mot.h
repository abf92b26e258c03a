/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_mot.h - finds backups that lack the memory-optimized tables (MOT).
 *
 * Each checkpoint replaces their files: gauss/files/mot_files.h.
 * gs_probackup lists the files once, skips those that vanish, and still reports
 * the backup as valid.
 */
#ifndef BACKUP_MOT_H
#define BACKUP_MOT_H

#include <stdbool.h>

struct why;

/*
 * Returns false and sets *why if the backup in this directory of the catalog
 * lacks a part of MOT's checkpoint. Call it with the owner's rights.
 */
bool backup_mot_is_whole(const char *directory, struct why *why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_mot.h - finds backups that lack the memory-optimized tables (MOT).
 *
 * MOT stores its tables in the directory chkpt_ID, which mot.ctrl names. Each
 * checkpoint writes a new such directory and deletes the former one.
 * gs_probackup lists the files once, skips those that vanish, and still reports
 * the backup as valid.
 */
#ifndef CLI_BACKUP_BACKUP_MOT_H
#define CLI_BACKUP_BACKUP_MOT_H

#include <stdbool.h>

struct why;

/* Returns false and sets *why if this text of mot.conf moves MOT's files to
 * another directory.  Pure. */
bool backup_mot_suits_conf(const char *text, struct why *why);

/*
 * Returns false and sets *why if the backup in this directory of the catalog
 * lacks a part of MOT's checkpoint. Call it with the owner's rights.
 */
bool backup_mot_is_whole(const char *directory, struct why *why);

#endif

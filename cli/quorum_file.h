/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * quorum_file.h - reads corosync.conf and replaces it, keeping a copy of the
 * previous version.
 */
#ifndef CLI_QUORUM_FILE_H
#define CLI_QUORUM_FILE_H

#include <stdbool.h>

#include "cpg/corosync_conf.h"

struct why;

#define QUORUM_FILE        "/etc/corosync/corosync.conf"
#define QUORUM_FILE_BACKUP QUORUM_FILE ".before-gaussha"

/* Locks corosync.conf until the program exits, so that no other gaussha command
 * changes it between reading and replacing.  Returns false and sets *why if
 * another command has the lock. */
bool quorum_file_lock(struct why *why);

bool quorum_file_read(char ret_text[COROSYNC_CONF_MAX], struct why *why);

/*
 * Writes a new file, has corosync test it, and renames it to
 * corosync.conf.  If this fails, or the power does, the old file remains.
 */
bool quorum_file_replace(const char *text, struct why *why);

#endif

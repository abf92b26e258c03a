/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_host.h - how backups and restores reach this host's files, programs
 * and server, always as the database's owner, and how they reach other nodes.
 */
#ifndef BACKUP_HOST_H
#define BACKUP_HOST_H

#include <errno.h>
#include <glib.h>
#include <stdio.h>

#include "backup/wal_archived.h"
#include "cli/remote/remote.h"
#include "cli/terminal/progress.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/sessions/session.h"
#include "lib/file.h"
#include "lib/text.h"
#include "lib/why.h"

#define BACKUP_QUERY_MS 10000
/* The limit for work that the administrator watches, and can interrupt. */
#define BACKUP_LONG_MS (INT64_C(7) * 24 * 3600 * 1000)

/* As progress_begin_logged(), for a wait that lasts to the end of the block. */
#define SCOPED_PROGRESS(...)                                                   \
	const bool is_waiting G_GNUC_UNUSED                                    \
	    __attribute__((cleanup(backup_end_progress))) =                    \
		(progress_begin_logged(__VA_ARGS__), true)

void backup_end_progress(const bool *is_waiting);

/* Returns the sorted names in a directory, or NULL with errno. */
GStrv backup_directory_names(const char *path);

/* These write and delete a file in the data directory. */
bool backup_file_write(const struct instance *directory, const char *name,
    const char *text, struct why *why);
bool backup_file_remove(
    const struct instance *directory, const char *name, struct why *why);

/* Deletes a file or a directory tree, if it exists. */
bool backup_tree_remove(
    const struct instance *owner, const char *path, struct why *why);

/* Opens a regular file for reading, or returns NULL with errno. */
typedef FILE BackupStream;
BackupStream *backup_file_open(const char *directory, const char *name);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(BackupStream, fclose)

typedef struct archived_wal ArchivedWal;
G_DEFINE_AUTO_CLEANUP_CLEAR_FUNC(ArchivedWal, wal_archived_done)

struct backup_disk {
	dev_t device;
	uint64_t total_mb, used_mb, free_mb;
};

/* Measures the disk of a directory, or of its parent if it is missing. */
bool backup_disk_measure(const struct instance *owner, const char *directory,
    struct backup_disk *ret_disk, struct why *why);

/* Runs a program of the system, such as cp. The arguments end with NULL. */
bool backup_system_run(
    const struct instance *owner, const char *const argv[], struct why *why);

/* The same as in the timer's unit. */
#define BACKUP_NICE      10
#define BACKUP_OOM_SCORE 500

/* Lets the node's database come before this process and its children. */
void backup_lower_priority(int nice, int oom_score);

/* Connects to the server, or returns NULL. */
typedef struct session BackupSession;
BackupSession *backup_session_open(
    const struct instance *owner, struct why *why);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(BackupSession, session_close)

/* Connects to whichever server runs in the directory, or returns NULL. */
BackupSession *backup_session_follow(const struct instance *directory);

/* Returns the nodes of corosync.conf. */
struct remote_nodes *backup_nodes(void);

/* Returns the node of this name, or NULL with *why set. */
struct remote_node *backup_nodes_find(const char *name, struct why *why);

/* Runs a command on a node. Returns the reply's data, or NULL with *why set. */
const void *backup_nodes_ask(const char *name,
    const struct envelope_command *command, const void *arguments,
    struct why *why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_host.h - how backups and restores reach this host's files, programs
 * and server: always as the database's owner.
 */
#ifndef BACKUP_HOST_H
#define BACKUP_HOST_H

#include <glib.h>
#include <stdio.h>

#include "backup/wal_archived.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/sessions/session.h"
#include "lib/why.h"

#define BACKUP_QUERY_MS 10000
/* The limit for work that the administrator watches, and can interrupt. */
#define BACKUP_LONG_MS (INT64_C(7) * 24 * 3600 * 1000)

/*
 * Acts as the owner until the result, a g_autoptr(OwnerRights), leaves its
 * scope. Returns NULL and sets errno and *why on failure.
 */
typedef struct owner_euid OwnerRights;
OwnerRights *backup_as_owner(const struct instance *owner, struct why *why);
void backup_as_caller(OwnerRights *rights);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(OwnerRights, backup_as_caller)

/*
 * Returns the sorted names in a directory, without "." and "..", or NULL with
 * errno. If owner is NULL, the present rights apply.
 */
GStrv backup_directory_names(const struct instance *owner, const char *path);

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
BackupStream *backup_file_open(
    const struct instance *owner, const char *directory, const char *name);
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
bool backup_system_run(const struct instance *owner, struct why *why,
    const char *program, ...) G_GNUC_NULL_TERMINATED;

/* Lets the node's database come before this process and its children. */
void backup_lower_priority(int nice, int oom_score);

/* Connects to the server, or returns NULL. */
typedef struct session BackupSession;
BackupSession *backup_session_open(
    const struct instance *owner, struct why *why);
G_DEFINE_AUTOPTR_CLEANUP_FUNC(BackupSession, session_close)

/*
 * Returns the first value of a query's result, "" if it has none, or NULL on
 * failure. A session of NULL fails, and leaves *why as it is.
 */
char *backup_session_value(struct session *session, int64_t timeout_ms,
    const char *sql, struct why *why);

#endif

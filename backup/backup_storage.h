/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_storage.h - prepares, tests and cleans the directory that the nodes
 * share for backups. All of this is done with the rights of the database's
 * owner.
 *
 * An empty file in the WAL archive, the "mark", shows that the archive belongs
 * to this database. Neither backups nor WAL are written without that file, so
 * an empty mount point or another database's storage is left alone.
 */
#ifndef BACKUP_STORAGE_H
#define BACKUP_STORAGE_H

#include <stdbool.h>
#include <stdint.h>

#include "backup/backup_catalog.h"
#include "gauss/instance.h"

struct backup_facts;
struct cib_database;

/* A database on this node, and where its backups are. */
struct backup_storage {
	struct instance owner;
	uint64_t identifier; /* the database's system identifier */
	struct backup_place place;
};

/*
 * Reads the system identifier with pg_controldata. Only storage->owner must be
 * set.
 */
bool backup_storage_identify(struct backup_storage *storage, struct why *why);

#define BACKUP_COMMAND_MAX 512

/* Writes the value of archive_command.  Pure. */
void backup_storage_archive_command(
    const struct backup_storage *storage, char ret_command[BACKUP_COMMAND_MAX]);

/* The settings for WAL archiving in this node's postgresql.conf. */
struct backup_archiving {
	bool is_on;        /* archive_mode */
	bool is_as_set_up; /* see backup_storage_archive_command() */
	/* WAL goes into this storage's archive, by whatever command. */
	bool is_here;
	bool has_dest; /* archive_dest is set, and overrides the command */
	/*
	 * The archive_dest or archive_command in use; "" if archiving is off.
	 */
	char present[BACKUP_COMMAND_MAX];
	char directory[PATH_MAX]; /* that the settings name, or "" */
	/* The system identifier in archive_command; 0 if it has none. */
	uint64_t identifier;
	int64_t timeout_s; /* archive_timeout; 0: no limit */
};

/*
 * Finds the archive in the data directory's settings. If "resource" is not
 * NULL, their stored copy is read, which survives the loss of the data. Does
 * not set is_as_set_up and is_here.
 */
bool backup_archiving_read(const struct instance *owner, const char *resource,
    struct backup_archiving *ret_archiving, struct why *why);

bool backup_storage_read_archiving(const struct backup_storage *storage,
    struct backup_archiving *ret_archiving, struct why *why);

enum backup_mark {
	BACKUP_MARK_NONE, /* the archive is missing or has no WAL */
	BACKUP_MARK_UNKNOWN_WAL,
	BACKUP_MARK_OURS,
	BACKUP_MARK_FOREIGN,
};

bool backup_storage_read_mark(const struct backup_storage *storage,
    enum backup_mark *ret_mark, struct why *why);

/*
 * Creates the storage's directories, the file that marks the archive as this
 * database's, and gs_probackup's catalog, unless they exist.
 */
bool backup_storage_prepare(
    const struct backup_storage *storage, struct why *why);

/* How long a command waits for the storage to respond. */
#define BACKUP_STORAGE_MS 30000

/*
 * Returns true if the file system of the path responds in time; the path may be
 * missing. Call it before other accesses: on a hard NFS mount they would wait
 * until the server is back, and only a fatal signal would end that wait.
 */
bool backup_storage_responds(const struct instance *owner, const char *path,
    int64_t timeout_ms, struct why *why);

/* Longer than the waits of such a function that have their own deadline. */
#define BACKUP_STALL_MS (2 * BACKUP_STORAGE_MS)

/*
 * Calls function(context, ret_result) in a child, for work on a storage that
 * may stop responding at any moment. The work may take long, but the child is
 * killed once it has read and written nothing for stall_ms. Returns false and
 * zeroes the result in that case. The child's output goes to stdout.
 */
typedef void backup_storage_function(void *context, void *ret_result);
bool backup_storage_call(backup_storage_function *function, void *context,
    int64_t stall_ms, void *ret_result, size_t size);

/* Returns true if the storage responds, is this database's, and is writable. */
bool backup_storage_check(
    const struct backup_storage *storage, struct why *why);

/*
 * Returns true and sets *why if an account other than root and the owner could
 * change the archive or the backups beside it, or if one of their entries is a
 * symbolic link. An unreadable path is skipped. This function hangs if the
 * storage hangs.
 */
bool backup_storage_is_exposed(
    const struct instance *owner, const char *archive, struct why *why);

/*
 * Returns false and sets *why if an account other than root and the owner could
 * change the directory "parent", or one above it. The path must have no links.
 */
bool backup_storage_may_unpack_in(
    const struct instance *owner, const char *parent, struct why *why);

/*
 * Returns false and sets *why if a table like FILE_SYSTEM_MOUNTS has this path
 * on NFS with an option that loses writes or hides other nodes' locks or files.
 */
bool backup_storage_suits_mount(
    const char *table, const char *path, struct why *why);

/*
 * The backup_trial_*() functions test that the nodes share a directory. One
 * node creates a hidden subdirectory with this prefix, and each node then
 * creates a file in it, and checks its mount.
 */

#define BACKUP_TRIAL     "/.gaussha-trial-"
#define BACKUP_TRIAL_MAX (BACKUP_PATH_MAX + 64)

/*
 * Creates the hidden test directory in "directory", or in its parent if it does
 * not exist yet.
 */
bool backup_trial_begin(const struct instance *owner, const char *directory,
    char ret_trial[BACKUP_TRIAL_MAX], struct why *why);
bool backup_trial_join(
    const struct instance *owner, const char *trial, struct why *why);
void backup_trial_end(const struct instance *owner, const char *trial);

/*
 * Deletes the backups, and then the WAL, that are no longer needed, and removes
 * those backups from facts->catalog. The caller must hold BACKUP_LOCK_MAKE.
 * Does nothing while a restore reads the storage.
 */
bool backup_storage_prune(const struct backup_storage *storage,
    struct backup_facts *facts, struct why *why);

/*
 * Whether this node, or a server on it, may change an archive and the backups
 * beside it. protocol/storage_claim.h has the rules.
 */

/*
 * Returns true if this node may write and delete files in the storage that has
 * this archive; reading needs no permission. An archive that no cluster has
 * claimed belongs to the nodes that archive into it.
 *
 * instance is the node's own database, not a restored copy.
 */
bool backup_owner_is_here(
    const struct instance *instance, const char *archive, struct why *why);

/*
 * Like backup_owner_is_here(), but accepts every archive that no cluster has
 * claimed.
 */
bool backup_owner_is_not_other(
    const struct instance *instance, const char *archive, struct why *why);

/*
 * On the primary, claims the archive for this cluster without waiting for the
 * keeper to do so. Does nothing on another node.
 */
bool backup_owner_claim(
    const struct instance *instance, const char *archive, struct why *why);

#endif

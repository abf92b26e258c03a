/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_storage.h - prepares, tests and cleans the directory that the nodes
 * share for backups.  All of it is done with the owner's rights.
 *
 * An empty file in the archive marks it as the one of this database.  Neither
 * backups nor WAL are written without it, so an empty mount point or another
 * database's storage is left alone.
 */
#ifndef CLI_BACKUP_BACKUP_STORAGE_H
#define CLI_BACKUP_BACKUP_STORAGE_H

#include <stdbool.h>
#include <stdint.h>

#include "cli/backup/backup_catalog.h"
#include "gauss/instance.h"

struct backup_facts;
struct cib_database;

/* A database on this node, and where its backups are. */
struct backup_storage {
	struct instance owner;
	uint64_t identifier; /* the database's system identifier */
	struct backup_place place;
};

/* Fills in all but the place.  Fails if the node has no data. */
bool backup_storage_open(const struct cib_database *resource,
    struct backup_storage *ret_storage, struct why *why);

/* Reads the identifier with pg_controldata.  Needs only the owner. */
bool backup_storage_identify(struct backup_storage *storage, struct why *why);

#define BACKUP_COMMAND_MAX 512

/* Writes the value of archive_command.  Pure. */
void backup_storage_archive_command(
    const struct backup_storage *storage, char ret_command[BACKUP_COMMAND_MAX]);

/* Where this node's postgresql.conf has the WAL archived. */
struct backup_archiving {
	bool is_as_set_up; /* with the command above */
	bool is_here;      /* into the archive, by any command */
	bool has_dest;     /* archive_dest is set, and overrides the command */
	char present[BACKUP_COMMAND_MAX]; /* either setting; "" if it is off */
	uint64_t identifier; /* in the command; 0 if it names none */
	int64_t timeout_s;   /* archive_timeout; 0: no limit */
};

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

/* Creates what is missing of the directories, the mark and the catalog. */
bool backup_storage_prepare(
    const struct backup_storage *storage, struct why *why);

/* Returns true if the storage responds, is this database's, and is writable. */
bool backup_storage_check(
    const struct backup_storage *storage, struct why *why);

/* Returns true and sets *why if an account other than root and the
 * owner could change the archive or the backups beside it, or if a link leads
 * there. An unreadable path is skipped.  Hangs if the storage does. */
bool backup_storage_is_exposed(
    const struct instance *owner, const char *archive, struct why *why);

/*
 * A trial proves that the nodes share a directory.  One node creates a hidden
 * directory there, and the others create a file in that.
 */

#define BACKUP_TRIAL     "/.gaussha-trial-"
#define BACKUP_TRIAL_MAX (BACKUP_PATH_MAX + 64)

/* Uses the parent of a directory that does not exist yet. */
bool backup_trial_begin(const struct instance *owner, const char *directory,
    char ret_trial[BACKUP_TRIAL_MAX], struct why *why);
bool backup_trial_join(
    const struct instance *owner, const char *trial, struct why *why);
void backup_trial_end(const struct instance *owner, const char *trial);

/* Deletes the backups and then the WAL that are no longer needed, and removes
 * them from facts->catalog.  The caller has BACKUP_LOCK_MAKE.  During a restore
 * it does nothing. */
bool backup_storage_prune(const struct backup_storage *storage,
    struct backup_facts *facts, struct why *why);

#endif

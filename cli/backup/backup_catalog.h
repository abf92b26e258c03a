/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_catalog.h - where a database's backups are, which ones exist, and
 * which times they can restore.
 *
 * The catalog is gs_probackup's.  Its files are read directly, because
 * "gs_probackup show" does not tell an unreadable backup from an empty one.
 */
#ifndef CLI_BACKUP_BACKUP_CATALOG_H
#define CLI_BACKUP_BACKUP_CATALOG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "gauss/lsn.h"
#include "keeper/api/backup_state.h"

struct archived_wal;
struct instance;
struct why;

#define BACKUP_PATH_MAX 256
#define BACKUP_ID_MAX   16

/* Reading the catalog, and its locks, need only catalog and backups. */
struct backup_place {
	char instance[BACKUP_NAME_MAX]; /* gs_probackup's --instance */
	char catalog[BACKUP_PATH_MAX];  /* gs_probackup's -B */
	char backups[BACKUP_PATH_MAX];  /* has a directory for each backup */
	char archive[BACKUP_PATH_MAX];  /* has the WAL files */
};

/* Pure. */
void backup_place_of(const char *directory, const char *instance,
    struct backup_place *ret_place);

/* For a catalog that is set already.  Returns false if a name does not fit.
 * Pure. */
bool backup_place_set_instance(
    struct backup_place *place, const char *instance);

/* The values of enum backup_property; "" if one is not set. */
struct backup_properties {
	char config[BACKUP_TEXT_MAX];
	char result[BACKUP_TEXT_MAX];
	char storage[BACKUP_TEXT_MAX]; /* of one node */
	char options[BACKUP_TEXT_MAX];
};

bool backup_properties_query(const char *database, const char *node,
    struct backup_properties *ret_properties, struct why *why);

/* Returns false unless the configuration is valid.  Includes the options.
 * Pure. */
bool backup_properties_config(const struct backup_properties *properties,
    struct backup_config *ret_config);

/* Reads what gaussha backup setup has stored.  Returns 1, 0 if there is
 * nothing, or -1 on failure.  Sets *why unless it returns 1. */
int backup_config_query(
    const char *database, struct backup_config *ret_config, struct why *why);

enum backup_status {
	BACKUP_UNREADABLE, /* nothing is known but id and start_s */
	BACKUP_GOOD,       /* OK: complete and validated */
	BACKUP_UNFINISHED, /* RUNNING: it runs, or its process was killed */
	BACKUP_FAILED,     /* ERROR, or partly deleted */
	BACKUP_DOUBTFUL,   /* any other status, such as DONE or CORRUPT */
};

/* Times are in seconds since 1970.  What is unknown is 0. */
struct backup {
	char id[BACKUP_ID_MAX];
	char parent[BACKUP_ID_MAX]; /* "" for a full backup */
	enum backup_status status;
	char status_text[16]; /* gs_probackup's word */
	/* Unreadable because its backup.control is empty.  gs_probackup leaves
	 * that on a full disk. */
	bool is_blank;
	int64_t start_s, end_s;
	int64_t recovery_s; /* the earliest time that it can restore */
	int64_t pinned_s;   /* gs_probackup's expire-time */
	struct lsn start_lsn, stop_lsn;
	int64_t bytes;          /* in the catalog */
	int64_t restored_bytes; /* when it is unpacked */
	/* From the note that gaussha backup adds. */
	unsigned release;    /* the number in openGauss's version.cfg */
	bool is_mid_upgrade; /* made while an upgrade was open */
};

#define BACKUP_NOTE_RELEASE "gaussha release "
#define BACKUP_NOTE_UPGRADE "gaussha upgrade"

struct backup_catalog {
	uint64_t system_identifier;
	size_t n;
	struct backup *backups; /* the oldest first */
};

/* Parses the file backup.control of the directory id.  Pure. */
void backup_control_parse(
    const char *id, const char *text, struct backup *ret_backup);

/* Reads the catalog with the owner's rights.  Fails if the instance does not
 * exist, as when the storage is not mounted.  Call backup_catalog_done() in
 * either case. */
bool backup_catalog_read(const struct instance *owner,
    const struct backup_place *place, struct backup_catalog *ret_catalog,
    struct why *why);

void backup_catalog_done(struct backup_catalog *catalog);

/* The locks are on the shared storage, so they hold for all nodes. */
enum backup_lock {
	BACKUP_LOCK_MAKE,   /* one backup is made at a time */
	BACKUP_LOCK_DELETE, /* excludes BACKUP_LOCK_READ */
	BACKUP_LOCK_READ,   /* for a restore: nothing is deleted meanwhile */
};

/* Does not wait.  Returns a descriptor that holds the lock until it is closed,
 * -EAGAIN if another process has the lock, or another -errno. */
int backup_catalog_lock(const struct instance *owner,
    const struct backup_place *place, enum backup_lock lock);

/* The functions below are pure. */

/* Returns false if the backup is known to be of another release of openGauss.
 * release: upgrade_store_number(instance, "."). */
bool backup_suits_release(const struct backup *backup, unsigned release);

enum backup_limit {
	BACKUP_LIMIT_ARCHIVE, /* the archive ends there, so far */
	BACKUP_LIMIT_GAP,     /* a WAL file is missing */
	BACKUP_LIMIT_RESTORE, /* the database was restored then */
};

/* A good backup restores the times from its recovery_s to until_s. */
struct backup_reach {
	int64_t until_s; /* when the last of its WAL files was archived */
	enum backup_limit limit;
};

struct backup_reach backup_reach_of(
    const struct backup *backup, const struct archived_wal *archive);

#endif

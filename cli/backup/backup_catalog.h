/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_catalog.h - where a database's backups are, which ones exist, and
 * which ones are proven.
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

struct instance;
struct why;

#define BACKUP_PATH_MAX   256
#define BACKUP_ID_MAX     16
#define BACKUP_ORIGIN_MAX 40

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
	char proving[BACKUP_TEXT_MAX];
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

/* The result of restoring a backup, from the file gaussha-proof in its
 * directory.  Since 0.8.0. */
struct backup_proof {
	enum { BACKUP_UNPROVEN, BACKUP_PROVEN, BACKUP_DISPROVEN } verdict;
	int64_t time_s;
	char node[BACKUP_NAME_MAX];
	char failure[BACKUP_TEXT_MAX];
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
	char origin[BACKUP_ORIGIN_MAX]; /* see backup_increment_origin() */
	bool lacks_tablespace;
	struct backup_proof proof;
	bool is_discarded; /* by the deletion that is running */
};

#define BACKUP_NOTE_RELEASE "gaussha release "
#define BACKUP_NOTE_UPGRADE "gaussha upgrade"
/* Follows the release; since 0.8.0. */
#define BACKUP_NOTE_ORIGIN " origin "

struct backup_catalog {
	uint64_t system_identifier;
	size_t n;
	struct backup *backups; /* the oldest first */
};

/* Parses the file backup.control of the directory id.  Pure. */
void backup_control_parse(
    const char *id, const char *text, struct backup *ret_backup);

/* Parses the file gaussha-proof of the directory id.  Pure. */
void backup_proof_parse(
    const char *id, const char *text, struct backup_proof *ret_proof);

/* Records a proof, with the owner's rights. */
bool backup_proof_write(const struct instance *owner,
    const struct backup_place *place, const char *id,
    const struct backup_proof *proof, struct why *why);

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
	BACKUP_LOCK_PROVE,  /* one backup is proven at a time */
};

#define BACKUP_LOCK_FILE ".gaussha-lock"

/* Does not wait.  Returns a descriptor that holds the lock until it is closed,
 * -EAGAIN if another process has the lock, or another -errno. */
int backup_catalog_lock(const struct instance *owner,
    const struct backup_place *place, enum backup_lock lock);

/* The functions below are pure. */

/* Returns false if the backup is known to be of another release of openGauss.
 * release: upgrade_store_number(instance, "."). */
bool backup_suits_release(const struct backup *backup, unsigned release);

/* From the least to the worst. */
enum backup_problem {
	BACKUP_PROBLEM_NONE,
	BACKUP_PROBLEM_PROOF,      /* its proof has failed */
	BACKUP_PROBLEM_TABLESPACE, /* it lacks one, as those of 0.7.0 do */
	BACKUP_PROBLEM_PARENT, /* an increment's base is missing or not good */
};

/* Returns the worst problem of a backup of the catalog, and of those on which
 * it is based. */
enum backup_problem backup_problem_of(
    const struct backup_catalog *catalog, const struct backup *backup);

/* Returns true if a restore can begin with this backup of the catalog, at least
 * as the last resort. */
bool backup_is_usable(const struct backup_catalog *catalog,
    const struct backup *backup, unsigned release);

#endif

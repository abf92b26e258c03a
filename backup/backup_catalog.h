/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_catalog.h - where a database's backups are, which ones exist, and
 * which ones are proven, that is, have passed a trial restore.
 *
 * The catalog is gs_probackup's. Its files are read directly, because
 * "gs_probackup show" does not tell an unreadable backup from an empty one.
 */
#ifndef BACKUP_CATALOG_H
#define BACKUP_CATALOG_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "gauss/lsn.h"
#include "lib/file.h"
#include "protocol/backup_state.h"
#include "protocol/files.h"

struct instance;
struct why;

#define BACKUP_PATH_MAX   256
#define BACKUP_ID_MAX     16
#define BACKUP_ORIGIN_MAX 40

/*
 * Where a database's backups and archived WAL are. Reading or locking the
 * catalog needs only the members "catalog" and "backups".
 */
struct backup_place {
	char instance[BACKUP_NAME_MAX]; /* gs_probackup's --instance */
	char catalog[BACKUP_PATH_MAX];  /* gs_probackup's -B */
	/* The directory with a subdirectory for each backup. */
	char backups[BACKUP_PATH_MAX];
	/* The directory with the archived WAL files. */
	char archive[BACKUP_PATH_MAX];
};

/* Derives all paths from the directory of gaussha backup setup. Pure. */
void backup_place_of(const char *directory, const char *instance,
    struct backup_place *ret_place);

/*
 * Sets "instance" and "backups" in a place whose "catalog" is set already.
 * Returns false if a name does not fit. Pure.
 */
bool backup_place_set_instance(
    struct backup_place *place, const char *instance);

/* Returns "02:00 Asia/Shanghai", valid until the end of the enclosing block. */
#define BACKUP_SCHEDULE_TEXT(config)                                           \
	PATH_OF("%02u:%02u%s%s", (config)->minute / 60, (config)->minute % 60, \
	    (config)->options.zone[0] != '\0' ? " " : "",                      \
	    (config)->options.zone)

/* The cluster properties of enum backup_property, as parsed. */
struct backup_properties {
	struct backup_config config;
	struct backup_result result;
	struct backup_proving proving;
	/* Why the queried node cannot use the storage, or "". */
	char storage[BACKUP_TEXT_MAX];
	bool is_invalid; /* there is a configuration, but no valid one */
};

/*
 * Returns 1, 0 if gaussha backup setup has stored no valid configuration, or -1
 * if Pacemaker cannot be queried. Sets *why unless it returns 1.
 */
int backup_properties_query(const char *database, const char *node,
    struct backup_properties *ret_properties, struct why *why);

/* Sets a cluster property; "" deletes it. */
bool backup_property_store(enum backup_property property, const char *database,
    const char *node, const char *value, struct why *why);

enum backup_status {
	BACKUP_UNREADABLE, /* nothing is known but id and start_s */
	BACKUP_GOOD,       /* gs_probackup's "OK": complete and validated */
	/*
	 * gs_probackup's status RUNNING: the backup is still being made, or
	 * gs_probackup was killed.
	 */
	BACKUP_UNFINISHED,
	BACKUP_FAILED,   /* gs_probackup's "ERROR", or partly deleted */
	BACKUP_DOUBTFUL, /* any other status, such as DONE or CORRUPT */
};

/*
 * The result of a backup's trial restore (its "proof"), from the file
 * gaussha-proof in the backup's directory. Since 0.8.0.
 */
struct backup_proof {
	enum { BACKUP_UNPROVEN, BACKUP_PROVEN, BACKUP_DISPROVEN } verdict;
	int64_t time_s;
	char node[BACKUP_NAME_MAX];
	char failure[BACKUP_TEXT_MAX];
};

/*
 * One backup in the catalog. Times are in seconds since 1970, and unknown
 * values are 0.
 */
struct backup {
	char id[BACKUP_ID_MAX];
	char parent[BACKUP_ID_MAX]; /* "" for a full backup */
	enum backup_status status;
	char status_text[16]; /* the status as gs_probackup writes it */
	/*
	 * The backup is unreadable because its backup.control is empty, as
	 * gs_probackup leaves it on a full disk.
	 */
	bool is_blank;
	int64_t start_s, end_s;
	/* The earliest time to which this backup can be restored: 0, or at
	 * least start_s. */
	int64_t recovery_s;
	/*
	 * The backup must be kept until this time, which is gs_probackup's
	 * expire-time.
	 */
	int64_t pinned_s;
	struct lsn start_lsn, stop_lsn;
	int64_t bytes;          /* size in the catalog */
	int64_t restored_bytes; /* size after a restore */
	/*
	 * The next four members are parsed from the text that gaussha backup
	 * attaches to a backup with gs_probackup --note.
	 */
	unsigned release; /* the number in openGauss's version.cfg */
	/* The backup was made during an unfinished upgrade of openGauss. */
	bool is_mid_upgrade;
	/*
	 * Identifies the history of the data that was backed up: the server's
	 * term, which each promotion increases, and the data's incarnation,
	 * which each rebuild changes.
	 */
	char origin[BACKUP_ORIGIN_MAX];
	uint64_t term; /* the server's, when the backup began */
	bool lacks_tablespace;
	struct backup_proof proof;
};

#define BACKUP_NOTE_RELEASE "gaussha release "
#define BACKUP_NOTE_UPGRADE "gaussha upgrade"
/*
 * In the text of gs_probackup --note, this word follows the release number and
 * precedes the backup's origin. Since 0.8.0.
 */
#define BACKUP_NOTE_ORIGIN " origin "
/* This word and the term end the text. Since 0.9.0. */
#define BACKUP_NOTE_TERM " term "

struct backup_catalog {
	uint64_t system_identifier;
	size_t n;
	struct backup *backups; /* the oldest first */
};

#define BACKUP_VALUE_MAX 1024

/*
 * Returns the value of the last line "name = value" in a control file, without
 * quotes, or "". It is valid until the end of the enclosing block. Pure.
 */
#define BACKUP_VALUE(text, name)                                               \
	backup_control_value(text, name, (char[BACKUP_VALUE_MAX]){ "" })

const char *backup_control_value(
    const char *text, const char *name, char ret_value[BACKUP_VALUE_MAX]);

/* Parses the file backup.control of the directory id.  Pure. */
void backup_control_parse(
    const char *id, const char *text, struct backup *ret_backup);

/* Parses the file gaussha-proof of the directory id.  Pure. */
void backup_proof_parse(
    const char *id, const char *text, struct backup_proof *ret_proof);

/*
 * Stores the result of a trial restore in the directory of the backup id, as
 * the database's owner.
 */
bool backup_proof_write(const struct instance *owner,
    const struct backup_place *place, const char *id,
    const struct backup_proof *proof, struct why *why);

/*
 * Reads the catalog as the database's owner. Fails if gs_probackup's instance
 * does not exist, as when the storage is not mounted. Call
 * backup_catalog_done() in either case.
 */
bool backup_catalog_read(const struct instance *owner,
    const struct backup_place *place, struct backup_catalog *ret_catalog,
    struct why *why);

void backup_catalog_done(struct backup_catalog *catalog);

/* The locks are on the shared storage, so they hold for all nodes. */
enum backup_lock {
	BACKUP_LOCK_MAKE, /* one backup is made at a time */
	/* For deleting backups; excludes BACKUP_LOCK_READ. */
	BACKUP_LOCK_DELETE,
	BACKUP_LOCK_READ,  /* for a restore: nothing is deleted meanwhile */
	BACKUP_LOCK_PROVE, /* one trial restore runs at a time */
};

#define BACKUP_LOCK_FILE STORAGE_FILE_LOCK

/*
 * Takes a lock without waiting. Returns a descriptor that holds the lock until
 * it is closed, -EAGAIN if another process has the lock, or another -errno.
 */
int backup_catalog_lock(const struct instance *owner,
    const struct backup_place *place, enum backup_lock lock);

/* The functions below are pure. */

/*
 * Returns false if the backup was made during an upgrade, or is known to be of
 * another openGauss release. The argument "release" is the installed release,
 * from upgrade_store_number(instance, ".").
 */
bool backup_suits_release(const struct backup *backup, unsigned release);

/* What can be wrong with a backup, from the least to the most serious. */
enum backup_problem {
	BACKUP_PROBLEM_NONE,
	BACKUP_PROBLEM_PROOF, /* its trial restore has failed */
	/* The backup lacks a tablespace, as backups by GaussHA 0.7.0 can. */
	BACKUP_PROBLEM_TABLESPACE,
	/*
	 * The backup is incremental, and its base backup is missing or not
	 * good.
	 */
	BACKUP_PROBLEM_PARENT,
};

/*
 * Returns the most serious problem of this backup and of the backups on which
 * it is based. backup must be an element of the catalog.
 */
enum backup_problem backup_problem_of(
    const struct backup_catalog *catalog, const struct backup *backup);

/*
 * Returns true if a restore can use this backup of the catalog, at least as a
 * last resort after its trial restore has failed.
 */
bool backup_is_usable(const struct backup_catalog *catalog,
    const struct backup *backup, unsigned release);

#endif

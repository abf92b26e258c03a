/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * backup_state.h - the state of a database's backups, as stored in Pacemaker's
 * cluster properties. Pure. Since 0.7.0.
 *
 * gaussha backup writes the properties, and the keeper evaluates them. So all
 * nodes know the state without reading the shared storage, which may hang. A
 * value consists of words NAME=VALUE; unknown ones are skipped, because later
 * releases may add some.
 */
#ifndef PROTOCOL_BACKUP_STATE_H
#define PROTOCOL_BACKUP_STATE_H

#include <stdbool.h>
#include <stdint.h>

struct why;

/* The size of a property's name or value. */
#define BACKUP_TEXT_MAX      256
#define BACKUP_DIRECTORY_MAX 128
#define BACKUP_NAME_MAX      64
#define BACKUP_ZONE_MAX      64
#define BACKUP_KEEP_MAX      999
#define BACKUP_FULL_DAYS_MAX 31
/*
 * How many seconds a commit may wait until its WAL is archived: the default,
 * and the highest value that can be set.
 */
#define BACKUP_ARCHIVE_DEFAULT_S 300
#define BACKUP_ARCHIVE_MAX_S     3600

enum backup_property {
	BACKUP_PROPERTY_CONFIG, /* struct backup_config */
	BACKUP_PROPERTY_RESULT, /* struct backup_result */
	/*
	 * Why a node cannot use the backup directory. The property exists only
	 * while that is so.
	 */
	BACKUP_PROPERTY_STORAGE,
	BACKUP_PROPERTY_OPTIONS, /* struct backup_options; since 0.8.0 */
	BACKUP_PROPERTY_PROVING, /* struct backup_proving; since 0.8.0 */
};

/*
 * Writes the name of the cluster property to ret_name, and returns ret_name.
 * `node` is used only for BACKUP_PROPERTY_STORAGE.
 */
const char *backup_property_name(enum backup_property property,
    const char *database, const char *node, char ret_name[BACKUP_TEXT_MAX]);

/*
 * The optional settings of backups, stored as "proofs=/scratch full-every=7
 * archive-within=60 zone=Asia/Shanghai". They have their own property, because
 * one value has no room for two directories. A zeroed struct has the defaults.
 */
struct backup_options {
	bool skips_proofs;
	/* Where a backup is unpacked for its proof, a trial restore; "" for
	 * beside the data directory. */
	char proof_directory[BACKUP_DIRECTORY_MAX];
	/* Days from one full backup to the next; 0 is the same as 1. */
	unsigned full_days;
	/* The limit for the age of unarchived commits; 0 if the user has chosen
	 * none, so that BACKUP_ARCHIVE_DEFAULT_S applies. */
	unsigned archive_s;
	/* The schedule's time zone, as in TZ; "" for each node's own one. Since
	 * 0.9.0. */
	char zone[BACKUP_ZONE_MAX];
};

/* Parses "on", "off" or a directory into skips_proofs and proof_directory.
 * Returns false and changes nothing for any other text. */
bool backup_proofs_parse(const char *text, struct backup_options *options);

/* Returns the text that backup_proofs_parse() accepts. */
const char *backup_proofs_text(const struct backup_options *options);

/*
 * Parses the options' property. An option that is missing or invalid gets its
 * default.
 */
void backup_options_parse(const char *text, struct backup_options *ret_options);
void backup_options_format(
    const struct backup_options *options, char ret_text[BACKUP_TEXT_MAX]);
bool backup_options_equal(
    const struct backup_options *a, const struct backup_options *b);

/*
 * The configuration of backups, stored as "directory=/mnt instance=db keep=7
 * at=02:00 since=1767225600". Without "since" the schedule is off.
 */
struct backup_config {
	/*
	 * Its subdirectory "backup" has gs_probackup's catalog, and "archive"
	 * has the WAL.
	 */
	char directory[BACKUP_DIRECTORY_MAX];
	char instance[BACKUP_NAME_MAX]; /* gs_probackup's --instance */
	unsigned keep; /* number of good full backups to keep */
	/* When the daily backup starts, in minutes after midnight in
	 * options.zone. */
	unsigned minute;
	int64_t since_s;               /* when the schedule was turned on */
	bool is_off;                   /* the schedule is turned off */
	struct backup_options options; /* stored in BACKUP_PROPERTY_OPTIONS */
};

/* The path becomes part of a shell command in postgresql.conf, so it must be
 * absolute and consist of letters, digits and "/_.,+@:-". */
bool backup_directory_is_valid(const char *path, struct why *why);

/* Parses "2:00" or "02:00" into the minute of the day. */
bool backup_minute_parse(const char *text, unsigned *ret_minute);

/* Returns false unless the text is a complete and valid configuration.  The
 * options get their defaults. */
bool backup_config_parse(const char *text, struct backup_config *ret_config);
void backup_config_format(
    const struct backup_config *config, char ret_text[BACKUP_TEXT_MAX]);

/* What has happened to the database since its newest good backup. */
enum backup_event {
	BACKUP_EVENT_NONE,
	BACKUP_EVENT_RESTORE,
	BACKUP_EVENT_UPGRADE,
	BACKUP_EVENT_TABLESPACE, /* a later backup lacks a tablespace */
	BACKUP_EVENT_PROMOTION,  /* one that may have lost commits */
	BACKUP_EVENT_GAP,        /* the archive lacks a WAL file */
};

/*
 * The results of the backups so far. Times are in seconds since 1970, and 0 for
 * never.
 */
struct backup_result {
	int64_t good_s; /* the start of the newest good backup */
	int64_t took_s; /* its duration */
	enum backup_event event;
	/*
	 * When the last attempt to make a backup began and ended; ended_s is 0
	 * while it runs.
	 */
	int64_t begun_s, ended_s;
	char node[BACKUP_NAME_MAX];
	/* Why the last attempt has failed; "" if it has succeeded. */
	char failure[BACKUP_TEXT_MAX];
	/* Only the timers of GaussHA 0.8.0 use this. */
	int64_t failing_s;
};

/* Parses the result's property. Members that the text lacks are zero. */
void backup_result_parse(const char *text, struct backup_result *ret_result);

/* Formats the result's property. result->failure is truncated to fit. */
void backup_result_format(
    const struct backup_result *result, char ret_text[BACKUP_TEXT_MAX]);

/*
 * The state of the "proofs": trial restores that test a backup. It has its own
 * property, because a proof may run beside a backup, under another lock.
 */
struct backup_proving {
	/* The start of the newest backup that has passed a trial restore. */
	int64_t proven_s;
	/*
	 * Since when a backup has been waiting for its trial restore; 0:
	 * none is.
	 */
	int64_t waits_s;
	/* The last trial restore has shown that the backup is bad. */
	bool has_failed;
	/* No node has enough disk space for a trial restore. */
	bool lacks_room;
	/*
	 * The times of trial restores that could not tell whether the backup is
	 * good, as in struct backup_result. failing_s is 0 unless the last one
	 * has ended for another reason than a lack of room.
	 */
	int64_t begun_s, ended_s, failing_s;
	char node[BACKUP_NAME_MAX];
	char cramped[48]; /* only the timers of GaussHA 0.8.0 use this */
	/*
	 * For trial restores that could not tell whether a backup is good: the
	 * start time of that backup, and a hash of the directory in which they
	 * ran.
	 */
	int64_t good_s, place;
	/*
	 * Why the last trial restore has failed, or else why the last attempt
	 * could not tell whether the backup is good.
	 */
	char failure[BACKUP_TEXT_MAX];
};

void backup_proving_parse(const char *text, struct backup_proving *ret_proving);

/*
 * Formats the property of the trial restores. proving->failure is truncated to
 * fit.
 */
void backup_proving_format(
    const struct backup_proving *proving, char ret_text[BACKUP_TEXT_MAX]);

/*
 * Appends a sentence to a property's value, with "?" for each byte that is not
 * printable ASCII.
 */
void backup_text_append(char text[BACKUP_TEXT_MAX], const char *sentence);

#endif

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
#ifndef KEEPER_API_BACKUP_STATE_H
#define KEEPER_API_BACKUP_STATE_H

#include <stdbool.h>
#include <stdint.h>

struct why;

/* The size of a property's name or value. */
#define BACKUP_TEXT_MAX      256
#define BACKUP_DIRECTORY_MAX 128
#define BACKUP_NAME_MAX      64
#define BACKUP_KEEP_MAX      999
#define BACKUP_FULL_DAYS_MAX 31
/* Default and maximum for the age of commits that are not archived yet. */
#define BACKUP_ARCHIVE_DEFAULT_S 300
#define BACKUP_ARCHIVE_MAX_S     3600

enum backup_property {
	BACKUP_PROPERTY_CONFIG, /* struct backup_config */
	BACKUP_PROPERTY_RESULT, /* struct backup_result */
	/* Why a node cannot use the directory; missing while it can. */
	BACKUP_PROPERTY_STORAGE,
	BACKUP_PROPERTY_OPTIONS, /* struct backup_options; since 0.8.0 */
	BACKUP_PROPERTY_PROVING, /* struct backup_proving; since 0.8.0 */
};

/* Returns ret_name.  node is used only for BACKUP_PROPERTY_STORAGE. */
const char *backup_property_name(enum backup_property property,
    const char *database, const char *node, char ret_name[BACKUP_TEXT_MAX]);

/* "proofs=/scratch full-every=7 archive-within=60".  The options have their own
 * property, because release 0.7.0 drops unknown words when it rewrites the
 * configuration.  All zeros are the defaults. */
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
};

/* Parses "on", "off" or a directory into skips_proofs and proof_directory.
 * Returns false and changes nothing for any other text. */
bool backup_proofs_parse(const char *text, struct backup_options *options);

/* Returns the text that backup_proofs_parse() accepts. */
const char *backup_proofs_text(const struct backup_options *options);

/* A missing or invalid word leaves its default. */
void backup_options_parse(const char *text, struct backup_options *ret_options);
void backup_options_format(
    const struct backup_options *options, char ret_text[BACKUP_TEXT_MAX]);
bool backup_options_equal(
    const struct backup_options *a, const struct backup_options *b);

/* "directory=/mnt instance=db keep=7 at=02:00 since=1767225600"; without
 * "since" the schedule is off. */
struct backup_config {
	/* Has gs_probackup's catalog in "backup", and the WAL in "archive". */
	char directory[BACKUP_DIRECTORY_MAX];
	char instance[BACKUP_NAME_MAX]; /* gs_probackup's --instance */
	unsigned keep;   /* number of good full backups to keep */
	unsigned minute; /* start as minute of the day, in local time */
	int64_t since_s; /* when the schedule was turned on */
	bool is_off;     /* the schedule is turned off */
	struct backup_options options; /* from their own property */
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
};

/* Times are in seconds since 1970, and 0 for never. */
struct backup_result {
	int64_t good_s; /* the start of the newest good backup */
	int64_t took_s; /* its duration */
	enum backup_event event;
	/* The last attempt; ended_s is 0 while it runs. */
	int64_t begun_s, ended_s;
	char node[BACKUP_NAME_MAX];
	char failure[BACKUP_TEXT_MAX]; /* "" if it has succeeded */
	/* The time of the first failure since the last success, or since the
	 * primary's last attempt. Since 0.8.0. */
	int64_t failing_s;
};

/* Members that the text lacks are zero. */
void backup_result_parse(const char *text, struct backup_result *ret_result);

/* The failure is shortened to fit. */
void backup_result_format(
    const struct backup_result *result, char ret_text[BACKUP_TEXT_MAX]);

/* The state of the proofs, which restore a backup on trial. It has its own
 * property, because a proof runs in parallel with backups, including those of
 * release 0.7.0. */
struct backup_proving {
	int64_t proven_s; /* the start of the newest proven backup */
	int64_t
	    waits_s; /* since when a backup awaits its proof; 0: none does */
	bool has_failed; /* the last proof showed a bad backup */
	bool lacks_room; /* no node has room for a proof */
	/* The attempts that reached no verdict; times as in struct
	 * backup_result. */
	int64_t begun_s, ended_s, failing_s;
	char node[BACKUP_NAME_MAX];
	char cramped[48]; /* the ids of the nodes without room: "(1)(3)" */
	/* The newest good backup and the hash of the proofs' directory, to
	 * which those attempts refer. */
	int64_t good_s, place;
	/* Why the last proof has failed, or else why the last attempt reached
	 * no verdict. */
	char failure[BACKUP_TEXT_MAX];
};

void backup_proving_parse(const char *text, struct backup_proving *ret_proving);

/* The failure is shortened to fit. */
void backup_proving_format(
    const struct backup_proving *proving, char ret_text[BACKUP_TEXT_MAX]);

/* Copies a sentence for a property's value, with "?" for each byte that is not
 * printable ASCII. */
void backup_text_append(char text[BACKUP_TEXT_MAX], const char *sentence);

#endif

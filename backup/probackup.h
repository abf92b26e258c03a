/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * probackup.h - code shared by the long runs of gs_probackup: the number of
 * threads, and the parsing of progress and error lines.
 */
#ifndef BACKUP_PROBACKUP_H
#define BACKUP_PROBACKUP_H

#include <stdbool.h>
#include <stdint.h>

struct instance;
struct run;
struct why;

#define PROBACKUP_ID_MAX      16
#define PROBACKUP_CONTROL_MAX (256 * 1024UL) /* of backup.control */
#define PROBACKUP_THREADS_MAX 32

/*
 * gs_probackup checks each page as it copies it, so each file's CRC proves the
 * stored pages without decompressing them. A wrong CRC is only a warning, which
 * the catalog's settings must not hide.
 */
#define PROBACKUP_VALIDATION                                                   \
	"--skip-block-validation", "--log-level-console=info"

/* Returns how many threads a backup or a restore may use. Pure. */
unsigned decide_probackup_threads(unsigned nprocessors, double load);
unsigned probackup_threads(void);
/* Returns the option for the fastest good compression that it knows. */
const char *probackup_compression(const struct instance *owner);

/*
 * The progress of gs_probackup. It counts files, and begins with the smallest,
 * so these numbers give no percentage of the work.
 */
struct probackup_position {
	const char *activity; /* such as "copying" */
	unsigned file, nfiles;
};

/*
 * Parses a line of gs_probackup's output. Returns false if it shows no
 * progress. Pure.
 */
bool probackup_position_parse(
    const char *line, struct probackup_position *ret_position);

/* What gs_probackup's output has reported. Initialize it with zeros. */
struct probackup_report {
	char id[PROBACKUP_ID_MAX];     /* id of the backup that is being made */
	char parent[PROBACKUP_ID_MAX]; /* id of an incremental backup's base */
	/* The first error message, because the later ones follow from it. */
	char error[400];
	/* That error says that the backup is damaged, even with exit code 0. */
	bool is_damaged;
	bool is_disk_full;
	/* Set by the caller of a backup on a standby. */
	const char *primary, *database;
};

/* Adds a line to a struct probackup_report, and shows the progress in it. */
void probackup_read_line(void *report, const char *line);

/* Replaces the status OK of the backup in this directory. */
void probackup_set_status(const char *directory, const char *status);

/* Runs gs_probackup as the owner. *ret_tool has the end of its output. */
bool probackup_run(const struct instance *owner, const char *argv[],
    int64_t timeout_ms, struct run *ret_tool, struct probackup_report *report,
    struct why *why);

#endif

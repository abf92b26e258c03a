/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * probackup.h - code shared by the long runs of gs_probackup: the number of
 * threads, and the parsing of progress and error lines.
 */
#ifndef BACKUP_PROBACKUP_H
#define BACKUP_PROBACKUP_H

#include <stdbool.h>

#define PROBACKUP_OPTION_MAX 16
#define PROBACKUP_ID_MAX     16

/* Returns ret_option: "--threads=N" for this host. */
const char *probackup_threads_option(char ret_option[PROBACKUP_OPTION_MAX]);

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

/*
 * The on_line callback for gs_probackup --progress: shows the file count in the
 * progress line. context is not used.
 */
void probackup_show_progress(void *context, const char *line);

/* What gs_probackup's output has reported. Initialize it with zeros. */
struct probackup_report {
	char id[PROBACKUP_ID_MAX];     /* id of the backup that is being made */
	char parent[PROBACKUP_ID_MAX]; /* id of an incremental backup's base */
	/* The first error message, because the later ones follow from it. */
	char error[400];
	bool is_damaged; /* that error says that the backup is damaged */
	bool is_disk_full;
};

/*
 * Like probackup_show_progress(), but also fills in a struct probackup_report.
 */
void probackup_read_line(void *report, const char *line);

#endif

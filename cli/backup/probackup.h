/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * probackup.h - what the long runs of gs_probackup have in common: their
 * threads, and the lines that show their progress and their errors.
 */
#ifndef CLI_BACKUP_PROBACKUP_H
#define CLI_BACKUP_PROBACKUP_H

#include <stdbool.h>

#define PROBACKUP_OPTION_MAX 16
#define PROBACKUP_ID_MAX     16

/* Returns ret_option: "--threads=N" for this host. */
const char *probackup_threads_option(char ret_option[PROBACKUP_OPTION_MAX]);

/* gs_probackup counts files, and begins with the smallest.  So a position is no
 * percentage of the work. */
struct probackup_position {
	const char *activity; /* such as "copying" */
	unsigned file, nfiles;
};

/* Returns false for a line that shows no progress.  Pure. */
bool probackup_position_parse(
    const char *line, struct probackup_position *ret_position);

/* The on_line of a run with --progress: shows the position in the present wait.
 * The context is not used. */
void probackup_show_progress(void *context, const char *line);

/* What the lines of a run have reported.  Starts as all zeros. */
struct probackup_report {
	char id[PROBACKUP_ID_MAX];     /* of the backup that it makes */
	char parent[PROBACKUP_ID_MAX]; /* the base of an increment */
	/* The first error is the cause; the later ones follow from it. */
	char error[400];
	bool is_disk_full;
};

/* As probackup_show_progress(), and also fills in a struct probackup_report. */
void probackup_read_line(void *report, const char *line);

#endif

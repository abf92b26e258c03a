/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * data_files.h - examines the files that a copy of a data directory would read.
 *
 * Call these functions in a child process that has become the owner, because
 * any of the disks may hang.
 */
#ifndef GAUSS_FILES_DATA_FILES_H
#define GAUSS_FILES_DATA_FILES_H

#include <stdbool.h>
#include <stdint.h>

#include "gauss/log/log_excerpt.h"

struct instance;

#define BAD_FILE_NAME_MAX 160

struct bad_file {
	/* Relative to the data directory; "": there is no such file. */
	char name[BAD_FILE_NAME_MAX];
	unsigned error; /* errno */
};

struct data_files {
	uint32_t mb;     /* size without the WAL; 0: not examined */
	uint32_t wal_mb; /* WAL on the data directory's file system */
	bool has_tablespaces;
	/* A file that the owner cannot read, so that builds and backups
	 * fail. */
	struct bad_file unreadable;
	/*
	 * A file of a table or index that the server has failed to open or read
	 * (see lost_files.h).
	 */
	struct bad_file lost;
	/*
	 * The server's catalog confirms that a relation still uses the file
	 * `lost`.
	 */
	bool is_loss_confirmed;
};

/* The result of a keeper's last examination of its node's data files. */
struct examined_files {
	unsigned number; /* changes with each examination */
	struct data_files data;
	/*
	 * The error that the server has logged while it sent a recent base
	 * backup, or "".
	 */
	char copy_error[LOG_EXCERPT_MAX];
};

/*
 * Walks through the data directory, and sets the members mb, wal_mb,
 * has_tablespaces and unreadable of *files. Reads no file's content.
 */
void data_files_walk(const struct instance *instance, struct data_files *files);

struct data_room {
	uint32_t mb, wal_mb; /* as in struct data_files */
	uint32_t free_mb;    /* on the disks of the data and its tablespaces */
	/* Not 0 if there are several of these, and that of the data directory,
	 * or another one, cannot hold its share of the data a second time. */
	uint32_t is_own_disk_short, is_other_disk_short;
};

/* Leaves *room as it is if the data directory is missing. */
void data_files_measure_room(
    const struct instance *instance, struct data_room *room);

/* Returns true if gs_ctl build never copies this file. name is relative to the
 * data directory. Pure. */
bool data_files_is_never_copied(const char *name);

/* Makes a result that comes from an untrusted process safe to use. Pure. */
void data_files_sanitize(struct data_files *files);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * kept_copy.h - makes a renamed data directory harmless, so that a server in it
 * shares nothing with the node's database: it has its own tablespaces and
 * socket, archives nothing, and takes no part in replication.
 *
 * A power cut can come between the rename and these changes, and 0.5.0 made
 * none. So every function can be repeated, and is repeated at each start of the
 * database and before a copy is opened.
 */
#ifndef GAUSS_FILES_KEPT_COPY_H
#define GAUSS_FILES_KEPT_COPY_H

#include <limits.h>
#include <stdbool.h>
#include <stddef.h>

struct instance;
struct why;

/*
 * Data directories are renamed to keep data that is replaced. No server may run
 * in them. kept_copy_isolate() makes the result harmless.
 */

#define KEPT_DIRECTORY_MAX (PATH_MAX + 32)

/* Returns "DIRECTORY.before-20260131-235959", for a restore at this time, in
 * UTC. */
void kept_directory_name(
    const char *directory, unsigned time_s, char ret_path[KEPT_DIRECTORY_MAX]);

/* Returns true for such a name. Pure, as is the next function. */
bool kept_directory_is_copy(const char *path);

/* Returns the length of DIRECTORY in such a name, or of any other path. */
size_t kept_directory_origin_length(const char *path);

/* Returns true if both paths have the same parent directory. Pure. */
bool kept_directory_is_beside(const char *a, const char *b);

/* Returns false and sets *why if kept_directory_move() would not move all of
 * the database: it is a mount point, its WAL is elsewhere, or the files of a
 * tablespace cannot be renamed. Also if the owner may not rename it. */
bool kept_directory_can_move(const struct instance *instance, struct why *why);

/* Returns false and sets *why if it may share its WAL or a tablespace with the
 * node's database. */
bool kept_directory_is_whole(const struct instance *instance, struct why *why);

/* openGauss links a tablespace by an absolute path, even inside the data
 * directory. Corrects these links after the directory was renamed. */
bool kept_directory_relink(const struct instance *instance, struct why *why);

/* Renames the directory within its parent, with the owner's rights.
 * If it becomes a kept copy and has a tablespace elsewhere, its tablespaces get
 * the copy's private node name (tablespaces.h). The change is on disk when this
 * returns true. */
bool kept_directory_move(
    const struct instance *instance, const char *to, struct why *why);

/* The name of the node attribute that has the path of the node's kept data, or
 * that path after KEPT_DIRECTORY_NOT if the data was overwritten. */
#define KEPT_DIRECTORY_ATTRIBUTE "%.200s-kept"
#define KEPT_DIRECTORY_NOT       "not:"

/*
 * The functions below rewrite the postgresql.conf of a kept copy. Pure.
 *
 * Settings that name other servers or the running node's files become comments,
 * and others are appended. Both kinds of line are marked, so that the change
 * can be undone.
 */

/* It only names the unix socket. */
#define KEPT_SETTINGS_PORT 25400
/* The copy's pg_hba.conf, which admits only clients at the socket. */
#define KEPT_SETTINGS_HBA "gaussha-copy.hba"
/* A subscription would consume the changes that the running database needs.
 * openGauss before 3.0 does not know this setting. */
#define KEPT_SETTINGS_WORKERS "max_logical_replication_workers"

struct kept_settings {
	const char *directory;
	bool has_workers;      /* the server knows KEPT_SETTINGS_WORKERS */
	const char *node_name; /* NULL: pgxc_node_name remains */
};

/* The text may be isolated already, also for another directory. The functions
 * return false if the result does not fit. */
bool kept_settings_isolate(const char *text, const struct kept_settings *copy,
    char *ret_text, size_t size);

/* Only turns the harmful settings into comments. */
bool kept_settings_disable(const char *text, char *ret_text, size_t size);

bool kept_settings_undo(const char *text, char *ret_text, size_t size);

/* Fails if a server runs in the copy. */
bool kept_copy_isolate(const struct instance *copy, struct why *why);

/* Isolates all DATADIR.before-TIME. Returns false and sets *why if that fails
 * for any of them. */
bool kept_copy_isolate_all(const struct instance *instance, struct why *why);

/* Notes in a copy that its data is damaged. */
bool kept_copy_mark_damaged(const struct instance *instance, const char *copy);

/* Finds the name of a copy with that note beside the data directory, or sets
 * "". */
void kept_copy_find_damaged(
    const struct instance *instance, char *ret_name, size_t size);

bool kept_copy_is_isolated(const struct instance *instance);

/* For an isolated copy that was moved into the place of the data directory:
 * gives its tablespaces the node's name. The files that had it are kept. */
bool kept_copy_take_tablespaces(
    const struct instance *instance, struct why *why);

/* Undoes the isolation of a copy that becomes a data directory again. No server
 * may run in it. */
bool kept_copy_release(const struct instance *instance, struct why *why);

/* Copies the certificates and keys from the former data directory into the new
 * one, because builds and backups leave them out. Returns false if one is not
 * copied. */
bool kept_copy_return_keys(const struct instance *instance, const char *copy);

/* Returns true if the installation knows KEPT_SETTINGS_WORKERS. */
bool kept_copy_has_workers(const struct instance *instance);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * kept_copy.h - makes a renamed data directory harmless, so that a server in it
 * shares nothing with the node's database: it has its own tablespaces and port,
 * archives nothing, and takes no part in replication.
 *
 * A power cut can come between the rename and these changes, and 0.5.0 made
 * none. So every function can be repeated, and is repeated at each start of the
 * database and before a copy is opened.
 */
#ifndef GAUSS_FILES_KEPT_COPY_H
#define GAUSS_FILES_KEPT_COPY_H

#include <stdbool.h>

struct instance;
struct why;

/* Fails if a server runs in the copy. */
bool kept_copy_isolate(const struct instance *copy, struct why *why);

/* Isolates all DATADIR.before-TIME. Returns false and sets *why if that fails
 * for any of them. */
bool kept_copy_isolate_all(const struct instance *instance, struct why *why);

bool kept_copy_is_isolated(const struct instance *instance);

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

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * new_directory.h - creates a data directory in which gs_ctl can build a
 * standby, after the old one was lost.
 *
 * It looks as if a full build had been interrupted: openGauss does not start in
 * it, and all other code treats it as half built.
 */
#ifndef GAUSS_FILES_NEW_DIRECTORY_H
#define GAUSS_FILES_NEW_DIRECTORY_H

#include <stdbool.h>

struct instance;
struct last_run;
struct why;

/*
 * Call this after no_data_probe() has returned NO_DATA_MAKE. The directory gets
 * the owner and the settings of the last run. If this is interrupted, for
 * example by a power failure, no_data_probe() returns NO_DATA_MAKE again.
 */
bool new_directory_make(
    const char *resource, struct last_run *last, struct why *why);

/*
 * Restores this node's pg_hba.conf after the build and before the first start,
 * because a full build copies the primary's. Does nothing if no directory was
 * created.
 */
bool new_directory_finish(const struct instance *instance, const char *resource,
    const char *datadir, struct why *why);

/* Calls outside_parts_keep() with the owner's rights. */
bool new_directory_keep_parts(const char *resource,
    const struct instance *owner, const struct last_run *last, struct why *why);

/* Returns true if an administrator has put a database into the data directory:
 * as a subdirectory, or among the files of a new directory. */
bool new_directory_has_guest(const struct instance *instance);

#endif

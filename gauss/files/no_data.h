/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * no_data.h - detects that a database has lost its data directory, and checks
 * whether a new one may be created (see decide_no_data.h).
 */
#ifndef GAUSS_FILES_NO_DATA_H
#define GAUSS_FILES_NO_DATA_H

#include <stdbool.h>

#include "gauss/files/decide_no_data.h"
#include "gauss/files/last_run.h"

struct why;

/*
 * Sets *why if the directory is lost and no new one may be created; otherwise
 * leaves it unchanged. *ret_last receives the facts of the last run, if there
 * are any. datadir is the resource's parameter, or NULL for the directory of
 * the last run.
 */
enum no_data no_data_look(const char *resource, const char *datadir,
    struct last_run *ret_last, struct why *why);

/*
 * For a node on which the database has never run: prepares the facts that are
 * needed to create its directory. Returns false and sets *why if the directory
 * may be on a file system that is not mounted, or if the user does not exist.
 */
bool no_data_begin(const char *datadir, const char *owner,
    struct last_run *ret_last, struct why *why);

/* Accepts the present file system for the data, after NO_DATA_NOT_MOUNTED or
 * NO_DATA_OTHER_DISK. */
bool no_data_take_disk(
    const char *resource, struct last_run *last, struct why *why);

/* Returns true if openGauss or GaussHA creates this in a data directory. */
bool no_data_is_own_name(const char *name);

#endif

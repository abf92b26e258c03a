/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * upgrade_store.h - the directory in GAUSSHOME that holds the other release
 * during an upgrade:
 *
 *   version.cfg   that of the new release
 *   upgrade_sql/  its catalog scripts
 *   parts/        an empty file for each of its top entries: bin, lib, ...
 *   new/, old/    those entries of each release that are not in GAUSSHOME
 *   copied*       when and which files of the site were copied between them
 *   new-formats   exists if a server has left the upgrade mode too early
 *
 * GAUSSHOME itself is never renamed, because it may be a link or a mount point,
 * or contain the data. So the owner's rights suffice, and only they are used.
 */
#ifndef GAUSS_FILES_UPGRADE_STORE_H
#define GAUSS_FILES_UPGRADE_STORE_H

#include <limits.h>
#include <stdbool.h>

#include "gauss/upgrade_state.h"
#include "lib/moment.h"

#define UPGRADE_STORE "gaussha-upgrade"

struct instance;
struct why;

/* Returns ret_path, the path of a name below GAUSSHOME; "" if it is too long.
 */
const char *upgrade_store_path(
    const struct instance *instance, const char *name, char ret_path[PATH_MAX]);

/* Returns the number in version.cfg of this directory below GAUSSHOME, such as
 * "." or UPGRADE_STORE; 0 if there is none. */
unsigned upgrade_store_number(
    const struct instance *instance, const char *directory);

/* Moves the programs that the phase needs into GAUSSHOME. Continues or reverses
 * an interrupted call. No server may run. Returns false and sets *why if the
 * server must not start. */
bool upgrade_store_switch(const struct instance *instance,
    struct upgrade_state state, struct why *why);

/* Writes the phase's upgrade_mode into postgresql.conf. A 0 that was set there
 * by hand has let the new programs write their formats, so this is noted first.
 */
bool upgrade_store_set_mode(const struct instance *instance,
    struct upgrade_state state, struct moment deadline, struct why *why);

bool upgrade_store_has_new_formats(const struct instance *instance);

#endif

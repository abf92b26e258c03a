/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * directory_look.h - examines the data directory on every node, before gaussha
 * create plans a database in it.
 */
#ifndef CLI_SETUP_DIRECTORY_LOOK_H
#define CLI_SETUP_DIRECTORY_LOOK_H

#include <stdbool.h>

#include "cli/setup/create_facts.h"

/* Returns true if the directory has a database, and all of its files are in
 * place. */
bool directory_look_has_data(const char *datadir);

/* For a directory without a database.  fstab is the path of that file. */
void directory_look_here(const char *datadir, const char *owner,
    const char *fstab, struct create_directory *ret_directory);

/* Fills in facts->peers and has_record, if pcs is authorised and the plan
 * depends on them. */
void directory_look_there(const char *database, struct create_facts *facts);

#endif

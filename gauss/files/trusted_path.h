/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * trusted_path.h - finds the users that can redirect a path.
 */
#ifndef GAUSS_FILES_TRUSTED_PATH_H
#define GAUSS_FILES_TRUSTED_PATH_H

#include <limits.h>
#include <stdbool.h>
#include <sys/stat.h>
#include <sys/types.h>

/* Finds the file to which the path leads: its path without links, and its
 * owner. Both are of the same file, also if somebody exchanges links meanwhile.
 * Returns false and sets errno on failure. */
bool trusted_path_find(
    const char *path, char ret_path[PATH_MAX], struct stat *ret_st);

/* Returns true if the path leads to this directory, and all links on the way
 * belong to root or to this user. */
bool trusted_path_leads_to(const char *path, const char *directory, uid_t uid);

#endif

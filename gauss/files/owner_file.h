/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * owner_file.h - accesses the files of a data directory with the owner's
 * permissions.
 *
 * All files in a data directory, and other files that the owner configures, are
 * accessed through these functions, or between owner_euid_take() and
 * owner_euid_drop(). Names are relative to the data directory; reading and stat
 * also accept absolute paths. Return values are those of small_file.h.
 */
#ifndef GAUSS_FILES_OWNER_FILE_H
#define GAUSS_FILES_OWNER_FILE_H

#include <stdbool.h>
#include <stddef.h>
#include <sys/types.h>

struct instance;
struct stat;

ssize_t owner_file_read(
    const struct instance *instance, const char *name, char *buf, size_t size);

int owner_file_write(const struct instance *instance, const char *name,
    const void *bytes, size_t size);

/* Returns 0 also if the file does not exist. */
int owner_file_remove(const struct instance *instance, const char *name);

/* Follows links. Returns 0 or -errno. */
int owner_file_stat(
    const struct instance *instance, const char *name, struct stat *ret_stat);

bool owner_file_exists(const struct instance *instance, const char *name);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * own_directory.h - creates GaussHA's own directories. A missing one is created
 * again, with a fixed mode that does not depend on the caller's umask.
 */
#ifndef LIB_OWN_DIRECTORY_H
#define LIB_OWN_DIRECTORY_H

#define OWN_DIRECTORY_RUN   "/run/gaussha" /* emptied by a reboot */
#define OWN_DIRECTORY_STATE "/var/lib/gaussha"

/* Creates the directory if it is missing. Returns 0 or -errno. */
int own_directory_make(const char *path);

/* As own_directory_make(), and opens it. Returns a descriptor or -errno. */
int own_directory_open(const char *path);

#endif

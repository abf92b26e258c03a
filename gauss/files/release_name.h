/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * release_name.h - finds the release of an openGauss installation.
 */
#ifndef GAUSS_FILES_RELEASE_NAME_H
#define GAUSS_FILES_RELEASE_NAME_H

#include <stdbool.h>
#include <sys/types.h>

#define RELEASE_NAME_MAX 48

/*
 * Reads "6.0.2" from GAUSSHOME/version.cfg, with the rights of this user.
 * Returns false if there is none: the file is in the archives of openGauss, but
 * a server built from source may lack it.
 */
bool release_name_read(const char *gausshome, uid_t uid, gid_t gid,
    char ret_name[RELEASE_NAME_MAX]);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * installation.h - checks that openGauss's programs are installed and match an
 * instance's data.
 */
#ifndef GAUSS_PROGRAMS_INSTALLATION_H
#define GAUSS_PROGRAMS_INSTALLATION_H

#include <stdbool.h>
#include <sys/types.h>

#include "ocf/status.h"

struct instance;
struct why;

/*
 * Runs in a child process as the database's owner, because the disk of
 * GAUSSHOME may hang, and takes about a second at most. Every result but
 * OCF_SUCCESS sets *why:
 *
 * OCF_ERR_INSTALLED: gs_ctl is missing, or its major version differs from the
 *     data's.
 * OCF_ERR_PERM: the programs belong to a user other than root and the owner.
 *     That user could replace them, and so control the database.
 * OCF_ERR_GENERIC: the check timed out.
 */
enum ocf_status installation_check(
    const struct instance *instance, struct why *why);

#define RELEASE_NAME_MAX 48

/*
 * Reads the openGauss version, such as "6.0.2", from GAUSSHOME/version.cfg,
 * with the rights of this user. Returns false if there is none: openGauss's
 * binary packages contain the file, but a server built from source may lack it.
 */
bool installation_read_release(const char *gausshome, uid_t uid, gid_t gid,
    char ret_name[RELEASE_NAME_MAX]);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * usual_owner.h - the user to whom databases of this host are expected to
 * belong: the owner of openGauss's programs, or omm.  Where root owns the
 * programs and there is no omm, as after the installation of a distribution's
 * package, it is the owner of USUAL_DIRECTORY.
 */
#ifndef CLI_SETUP_USUAL_OWNER_H
#define CLI_SETUP_USUAL_OWNER_H

#include "lib/account.h"

#define USUAL_OWNER "omm"
/* Contains the data directories. */
#define USUAL_DIRECTORY "/var/lib/opengauss"

void usual_owner(const char *gausshome, char ret_owner[ACCOUNT_NAME_MAX]);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * decide_server.h - which of the databases that serve here is meant if no
 * directory is named?  Pure.
 */
#ifndef CLI_SETUP_DECIDE_SERVER_H
#define CLI_SETUP_DECIDE_SERVER_H

#include "cli/setup/adopt_server.h"

/*
 * Chooses the one that belongs to this owner.  Any local user can run a process
 * that looks like a database, so those of others are not taken.  Returns NULL
 * if the owner has none or several.  *ret_stranger is set if only others have
 * one.
 */
const struct adopt_server *decide_server(const struct adopt_server *servers,
    unsigned n, const char *owner, struct adopt_server *ret_stranger);

#endif

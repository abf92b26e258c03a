/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * port_user.h - tells whose processes listen at the TCP ports of this host.
 */
#ifndef GAUSS_PROGRAMS_PORT_USER_H
#define GAUSS_PROGRAMS_PORT_USER_H

#include <stdbool.h>
#include <sys/types.h>

/* Returns true if another user, root included, listens at one of n ports,
 * beginning with the first. */
bool port_user_is_other(unsigned first, unsigned n, uid_t user);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * newcomers.h - connections to the keeper's socket whose client has sent
 * nothing yet.  Any local user can open them, and each takes a descriptor: when
 * there are too many, the oldest is closed.
 */
#ifndef KEEPER_NEWCOMERS_H
#define KEEPER_NEWCOMERS_H

#define NEWCOMERS_MAX 64

/* Returns the functions by which libqb has the descriptors of its IPC server
 * watched. Only for a single server. */
struct qb_ipcs_poll_handlers;
struct qb_ipcs_poll_handlers *newcomers_handlers(void);

/* Returns the client's socket while libqb's callback that accepts the client is
 * running, otherwise -1. */
int newcomers_socket(void);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * adopt_server.h - finds the openGauss servers that run on this host by their
 * processes, without any configuration.
 */
#ifndef CLI_SETUP_ADOPT_SERVER_H
#define CLI_SETUP_ADOPT_SERVER_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

#include "lib/account.h"

#define ADOPT_SERVERS_MAX 8

struct why;

struct adopt_server {
	pid_t pid;
	char owner[ACCOUNT_NAME_MAX]; /* of datadir; a number if unnamed */
	char datadir[PATH_MAX];
	char gausshome[PATH_MAX]; /* from its environment, or ours, or "" */
};

/* Finds the servers that run in datadir, or all if it is "".  Returns their
 * number, at most ADOPT_SERVERS_MAX. */
unsigned adopt_server_find(
    const char *datadir, struct adopt_server *ret_servers);

/*
 * Chooses the server that runs in datadir, or the only one of the usual owner
 * if datadir is "" (decide_server.h).  Otherwise returns false; *why lists the
 * servers found.
 */
bool adopt_server_choose(
    const char *datadir, struct adopt_server *ret_server, struct why *why);

#endif

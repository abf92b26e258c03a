/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * remote_server.h - serves the commands that cli/remote/remote.h sends. The
 * keeper runs "gaussha envelope" with the request as its standard input. For a
 * request of GaussHA 0.6.0 it runs another hidden subcommand instead.
 */
#ifndef CLI_REMOTE_REMOTE_SERVER_H
#define CLI_REMOTE_REMOTE_SERVER_H

#include <stdbool.h>

bool remote_server_has(const char *subcommand);

/* Serves the request on stdin, and returns the exit status. */
int remote_server_run(const char *subcommand);

#endif

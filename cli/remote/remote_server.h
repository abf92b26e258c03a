/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * remote_server.h - serves the commands that cli/remote/remote.h sends. The
 * keeper runs "gaussha envelope" with the request as its standard input.
 */
#ifndef CLI_REMOTE_REMOTE_SERVER_H
#define CLI_REMOTE_REMOTE_SERVER_H

/* Serves the request on stdin, and returns the exit status. */
int remote_server_run(void);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * health_server.h - answers load balancers on sockets that systemd has opened.
 *
 * Idle connections cannot block others: a request must arrive within a second,
 * and if there are too many connections the oldest is closed.  While the server
 * waits for the keeper's status it does nothing else, because it cannot answer
 * without it.
 */
#ifndef CLI_STATUS_HEALTH_SERVER_H
#define CLI_STATUS_HEALTH_SERVER_H

#define HEALTH_SERVER_REQUEST_MS 1000 /* until a request is complete */

/* Returns the number of listening sockets from systemd, which start at
 * descriptor 3, or 0 if the process was started for a single connection. */
int health_server_sockets(void);

/* Returns only if poll() fails. */
void health_server_run(int nsockets, const char *database);

#endif

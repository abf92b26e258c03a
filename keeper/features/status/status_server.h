/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * status_server.h - sends the status to the members of two Unix groups,
 * gaussha-status and gaussha-balancer, as keeper_socket.h describes.
 *
 * They are not served by server.h, because libqb lets a client replace and
 * shorten files that the keeper opens by path and maps. Here a client sends
 * nothing, and the keeper never waits for a client.
 */
#ifndef KEEPER_FEATURES_STATUS_STATUS_SERVER_H
#define KEEPER_FEATURES_STATUS_STATUS_SERVER_H

struct keeper;

/* Opens the status and history sockets for the Unix group `group`, and the
 * health socket for health_group. Skips a group that does not exist. */
void status_server_start(
    struct keeper *keeper, const char *group, const char *health_group);
void status_server_stop(void);

#endif

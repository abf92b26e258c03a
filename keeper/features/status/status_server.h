/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * status_server.h - sends the status to members of two groups, as
 * keeper_socket.h describes.
 *
 * They are not served by server.h, because libqb lets a client replace and
 * shorten files that the keeper opens by path and maps. Here a client sends
 * nothing, and the keeper never waits for a client.
 */
#ifndef KEEPER_FEATURES_STATUS_STATUS_SERVER_H
#define KEEPER_FEATURES_STATUS_STATUS_SERVER_H

struct keeper;

/* Opens the sockets of each of the groups that exists. */
void status_server_start(
    struct keeper *keeper, const char *group, const char *health_group);
void status_server_stop(void);

#endif

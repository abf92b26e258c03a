/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * echo.h - sends pings over IPv4 and IPv6 and receives the replies. The only
 * file that uses raw sockets.
 */
#ifndef QDEVICE_ECHO_H
#define QDEVICE_ECHO_H

#include <stdbool.h>
#include <stdint.h>

#include "cpg/link/config.h"
#include "cpg/link/packets.h"

struct why;

/* One socket for each address family that the host supports. */
struct echo {
	int fd4, fd6; /* -1: not open */
	uint16_t id;
	uint64_t mark; /* random; a reply without it is for another process */
};

/* interface "": the routing table decides. */
bool echo_open(struct echo *echo, const char *interface, struct why *why);
void echo_close(struct echo *echo);

/* Does not block. A ping that cannot be sent gets no reply. */
void echo_send(struct echo *echo, const struct address *to, uint16_t number);

/* Reads one packet. PACKET_OURS is a reply to a ping of this process. */
enum packet echo_receive(
    struct echo *echo, int fd, struct address *ret_from, uint16_t *ret_number);

#endif

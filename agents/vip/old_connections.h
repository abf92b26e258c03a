/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * old_connections.h - ends the connections that clients had to the address's
 * former holder (protocol/tcp_list.h).
 *
 * A client that waits for a reply sends nothing, so it would never notice that
 * its server is gone. The new holder provokes a packet from it. The reset is
 * left to the kernel, which sends none for a connection that it has accepted.
 *
 * If a client's hardware address is unknown, the kernel's request for it also
 * shows the client where the address is now.
 */
#ifndef AGENTS_VIP_OLD_CONNECTIONS_H
#define AGENTS_VIP_OLD_CONNECTIONS_H

#include <stdbool.h>

struct ip;
struct link;
struct why;

/*
 * Starts a child process that ends the clients' connections to the address's
 * former holder, if they are known. The child repeats its packets until the
 * announcements are over, after announce_ms, because a client's reply reaches
 * this host only after an announcement. The child exits if the address is
 * removed.
 */
bool old_connections_end(const struct link *link, const struct ip *ip,
    unsigned announce_ms, struct why *why);

#endif

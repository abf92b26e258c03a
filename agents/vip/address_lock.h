/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * address_lock.h - a lock for each address, held while it is announced or
 * removed.
 *
 * An announcement first checks that the address is still on this host. If it
 * were removed between the check and the announcement, neighbours would send
 * packets to the wrong host. The lock also covers the start and the end of a
 * client reset (client_reset.h).
 */
#ifndef VIP_ADDRESS_LOCK_H
#define VIP_ADDRESS_LOCK_H

#include "lib/moment.h"

struct ip;

enum address_lock {
	ADDRESS_LOCK_OURS,
	ADDRESS_LOCK_BUSY,       /* another process held it until `until` */
	ADDRESS_LOCK_IMPOSSIBLE, /* no lock file can be created */
};

/* ret_fd is for address_lock_end(). The lock is advisory: a caller that does
 * not get it may continue if a longer wait would be worse. */
enum address_lock address_lock_begin(
    const struct ip *ip, struct moment until, int *ret_fd);
void address_lock_end(int fd);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * nudge.h - makes clients send a packet if their connections still exist after
 * the address was removed.
 *
 * Some kernels cannot reset connections (RHEL 8.0 to 8.7 and 9.0 to 9.2). A
 * client that waits for an answer would then wait until its keepalive. The
 * packet that it sends is answered with a reset, either by this host
 * (client_reset.h) or by the next holder.
 */
#ifndef VIP_NUDGE_H
#define VIP_NUDGE_H

#include "lib/moment.h"

struct ip;

/* Sends one packet to each client. */
void nudge_clients(const struct ip *ip, struct moment deadline);

#endif

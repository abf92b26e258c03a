/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * address_conflict.h - finds a client address on a node that should not have
 * it.
 *
 * If a node is assigned an address but another machine answers for it, the node
 * queries all members. A member that has the address on an interface without an
 * assignment by its own keeper removes it, and replies until that is done. The
 * reply proves which node to fence. If no member replies, the address is on a
 * foreign machine or on a node without a working keeper, and there is no node
 * to fence.
 */
#ifndef KEEPER_LEASE_ADDRESS_CONFLICT_H
#define KEEPER_LEASE_ADDRESS_CONFLICT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/moment.h"

struct answer;
struct request;
struct wire_packet;

void address_conflict_init(bool (*send)(const void *bytes, size_t nbytes));

/* Returns false for other kinds of packets. */
bool address_conflict_on_packet(
    uint32_t sender, const struct wire_packet *packet, struct moment now);

/* Handles REQUEST_ADDRESS_CONFLICT. The agent repeats it until the conflict is
 * solved. */
void address_conflict_ask(
    const struct request *request, struct moment now, struct answer *answer);

#endif

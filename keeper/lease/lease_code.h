/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * lease_code.h - encodes a node's lease request. A node sends one for all its
 * databases.
 */
#ifndef KEEPER_LEASE_LEASE_CODE_H
#define KEEPER_LEASE_LEASE_CODE_H

#include <stdbool.h>
#include <stddef.h>

struct lease_beat;
struct wire_packet;

/* The next packet kind after those of silent_keeper.h. */
#define LEASE_CODE_KIND 34
#define LEASE_CODE_MAX  1024

/* Returns 0 if it does not fit. */
size_t lease_code_put(
    unsigned char *buf, size_t size, const struct lease_beat *beat);

/* Returns false if the packet is of another kind or invalid. */
bool lease_code_get(
    const struct wire_packet *packet, struct lease_beat *ret_beat);

#endif

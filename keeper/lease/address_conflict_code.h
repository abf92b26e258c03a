/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * address_conflict_code.h - encodes the messages about address conflicts.
 */
#ifndef KEEPER_LEASE_ADDRESS_CONFLICT_CODE_H
#define KEEPER_LEASE_ADDRESS_CONFLICT_CODE_H

#include <stdbool.h>
#include <stddef.h>

#include "keeper/lease/addresses.h"

struct wire_packet;

struct address_conflict_message {
	/* true: which node has the address? false: this node has it. */
	bool is_question;
	char address[ADDRESS_MAX];
};

/* The next packet kind after those of fencings.h. */
#define ADDRESS_CONFLICT_CODE_KIND 37

size_t address_conflict_code_put(unsigned char *buf, size_t size,
    const struct address_conflict_message *message);

/* Decodes a keeper's message about an address that two nodes have. Returns
 * false if the packet has another kind of message or is invalid. */
bool address_conflict_code_get(const struct wire_packet *packet,
    struct address_conflict_message *ret_message);

#endif

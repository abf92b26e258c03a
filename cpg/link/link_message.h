/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * link_message.h - the format of the messages that keepers send each other
 * without corosync. Each ends with an HMAC-SHA256; only the cluster's nodes
 * have its key. Pure.
 *
 * A later release may append fields to each status, and to the message.
 */
#ifndef LINK_LINK_MESSAGE_H
#define LINK_LINK_MESSAGE_H

#include <stddef.h>

#include "cpg/link/freshness.h"
#include "cpg/link/hearing.h"
#include "fencing/lease_direct.h"
#include "lib/sha256.h"

#define LINK_MESSAGE_BYTES_MAX 1024

struct link_message {
	uint32_t sender; /* node id */
	/* Seconds for which the sender's list of nodes has had a primary. */
	unsigned served_s;
	bool is_answer; /* a reply to a node that is not in the sender's list */
	/* The sender's list of nodes. Bit i of a set means the same node on
	 * both sides only if their lists are equal. */
	unsigned nnodes;
	uint32_t nodes[CONFIG_NODES_MAX];
	/* The latest status of each node in that list, the sender included, as
	 * the sender knows it. life 0: the sender has none. */
	struct hearing_word words[CONFIG_NODES_MAX];
	struct lease_words lease;
	struct freshness_numbers numbers;
};

/* Derives the key of the messages from the content of corosync's key file, so
 * that the secret itself is never used as a key. */
bool link_message_key(
    const void *secret, size_t nsecret, uint8_t ret_key[SHA256_BYTES]);

/* Returns the number of bytes, or 0 if the message does not fit. */
size_t link_message_put(const struct link_message *message,
    const uint8_t key[SHA256_BYTES], uint8_t ret_bytes[LINK_MESSAGE_BYTES_MAX]);

/* Returns false unless the bytes are a complete message with a valid HMAC. */
bool link_message_get(const void *bytes, size_t nbytes,
    const uint8_t key[SHA256_BYTES], struct link_message *ret_message);

#endif

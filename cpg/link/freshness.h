/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * freshness.h - detects messages that were recorded and sent again later. The
 * HMAC of a message only proves that a node of this cluster once sent it.
 *
 * Each message contains a random number, the question, and the reply to it
 * repeats that number. Every second a node chooses a new question. Pure.
 */
#ifndef LINK_FRESHNESS_H
#define LINK_FRESHNESS_H

#include <stdbool.h>
#include <stdint.h>

#include "lib/moment.h"

#define FRESHNESS_SENDERS_MAX 32

/* The numbers in a message. Both are 0 if the sender has a release before
 * 0.5.0. */
struct freshness_numbers {
	uint64_t question;
	/* The question in the message that this one replies to. */
	uint64_t answer;
};

/* Must be zeroed before the first use. */
struct freshness {
	uint64_t question, former; /* a reply to either is accepted */
	struct moment asked;
	/* Nodes that have sent such numbers, so that their release can reply;
	 * the latest first. */
	uint32_t repliers[FRESHNESS_SENDERS_MAX];
};

bool freshness_is_due(const struct freshness *freshness, struct moment now);

/* random must not be 0. */
void freshness_ask(
    struct freshness *freshness, uint64_t random, struct moment now);

/* Remembers senders whose release can reply to a question. Must be called for
 * every received message. */
void freshness_note(struct freshness *freshness, uint32_t sender,
    const struct freshness_numbers *numbers);

/*
 * Returns true if the message replies to a question of this node. A message
 * without numbers is accepted if its sender has never sent any: its release
 * cannot.
 */
bool freshness_is_proven(const struct freshness *freshness, uint32_t sender,
    const struct freshness_numbers *numbers);

#endif

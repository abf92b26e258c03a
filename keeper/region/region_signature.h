/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_signature.h - proves that a notice comes from a keeper of the other
 * region, and is recent. Pure.
 *
 * The last token of a signed notice is an HMAC-SHA256 of the tokens before it,
 * and of the address and port of the server on which it is posted. So it is
 * valid for no other node, region or database. It is recent if it repeats a
 * random number, the question, that its reader has chosen within the last
 * seconds. No two clocks are compared.
 */
#ifndef KEEPER_REGION_REGION_SIGNATURE_H
#define KEEPER_REGION_REGION_SIGNATURE_H

#include "keeper/region/region_notice.h"
#include "lib/moment.h"
#include "lib/sha256.h"

#define REGION_QUESTIONS 12

enum region_signature {
	REGION_SIGNATURE_NONE,
	REGION_SIGNATURE_WRONG, /* or the reader has no key */
	REGION_SIGNATURE_VALID,
};

/* A reader's latest questions, the newest first. Must be zeroed at first. */
struct region_questions {
	uint64_t numbers[REGION_QUESTIONS];
	struct moment chosen_at[REGION_QUESTIONS];
	struct moment answered; /* when the last answered one was chosen */
};

/* Derives the key from the content of the key file. */
bool region_signature_key(
    const void *secret, size_t nsecret, uint8_t ret_key[SHA256_BYTES]);

/* Appends the signature. Returns false and leaves the text as it is if that
 * does not fit, or if OpenSSL fails. */
bool region_signature_add(char text[WHY_MAX], const uint8_t key[SHA256_BYTES],
    const char *host, unsigned port);

/* key may be NULL. host and port: where the text was read. */
enum region_signature region_signature_check(
    const char *text, const uint8_t *key, const char *host, unsigned port);

bool region_signature_needs_question(
    const struct region_questions *questions, struct moment now);
void region_signature_ask(
    struct region_questions *questions, uint64_t random, struct moment now);

/* Returns true, and sets questions->answered, if a notice with a valid
 * signature answers a recent question that is not older than the last answered
 * one. */
bool region_signature_take_answer(struct region_questions *questions,
    const struct region_notice *notice, struct moment now);

#endif

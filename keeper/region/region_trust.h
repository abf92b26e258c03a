/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_trust.h - signs this keeper's notices and judges those of the other
 * region, and gathers the facts for decide_region_trust.h.
 */
#ifndef KEEPER_REGION_REGION_TRUST_H
#define KEEPER_REGION_REGION_TRUST_H

#include "keeper/region/decide_region_trust.h"
#include "keeper/region/region_key.h"
#include "keeper/region/region_signature.h"

struct database;

enum region_proof {
	REGION_PROOF_UNSIGNED,
	REGION_PROOF_UNCHECKED, /* signed, but this node has no key */
	REGION_PROOF_OTHER_KEY,
	REGION_PROOF_STALE, /* it answers no recent question */
	REGION_PROOF_GOOD,
};

struct region_trust {
	struct region_key key;
	struct region_questions questions;
	struct region_answers answers; /* the other region's questions */
	enum region_proof last;        /* of the last notice that was read */
	bool verifies;                 /* as in struct region_signing_facts */
	bool others_verify;
};

/* Must be called often. Returns false until the key file was read. */
bool region_trust_review(struct database *database, struct moment now);
void region_trust_forget(struct database *database);

bool region_trust_is_required(
    const struct database *database, struct moment now);

/* Returns the number of this region's nodes whose key has proven a notice. */
unsigned region_trust_count_verifying(
    const struct database *database, struct moment now);

/* Completes the notice and writes its text, signed if there is a key. */
void region_trust_put(const struct database *database,
    struct region_notice *notice, struct moment now, char ret_text[WHY_MAX]);

/* Returns the question for the next reading, or 0 if none is needed. */
uint64_t region_trust_question(struct database *database, struct moment now);

/* notice: the parsed text, which was read at host. */
enum region_proof region_trust_judge(struct database *database,
    const char *text, const struct region_notice *notice, const char *host,
    struct moment now);

struct region_filter_facts region_trust_filters(
    const struct database *database);

#endif

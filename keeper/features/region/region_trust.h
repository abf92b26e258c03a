/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_trust.h - loads the regions' key, signs this keeper's notices,
 * verifies those of the other region, and decides whether to trust its
 * addresses.
 */
#ifndef KEEPER_FEATURES_REGION_REGION_TRUST_H
#define KEEPER_FEATURES_REGION_REGION_TRUST_H

#include <stdbool.h>

#include "keeper/features/access/access_proof.h"
#include "keeper/services/group/region_notice.h"
#include "lib/background_task.h"
#include "lib/moment.h"
#include "lib/sha256.h"
#include "lib/why.h"
#include "lib/wire.h"

struct database;

/*
 * Must the other region's notices be signed, and may this node's database trust
 * the other region's addresses?
 */

struct region_signing_facts {
	bool is_marked; /* this node has stored that signatures are required */
	bool peer_is_marked; /* another node of this region has stored that */
	bool verifies;       /* this node has verified a notice with its key */
	bool all_verify;     /* all nodes of this region have verified one */
	/* Likewise in the other region, by its verified notice. */
	bool others_verify;
};

/*
 * Returns true if only notices with a valid and recent signature are accepted.
 */
bool decide_region_trust_requires(const struct region_signing_facts *facts);

/*
 * Returns true if this node must store that signatures are required. That
 * begins only when all nodes have the same key, so that none of them is cut
 * off.
 */
bool decide_region_trust_marks(const struct region_signing_facts *facts);

struct region_filter_facts {
	bool is_wanted; /* local_access=owner */
	enum access_proof own;
	bool has_asked;   /* each node of the other region was tried */
	bool is_reported; /* its last notice has the state of its filter */
	enum access_proof other;
};

/* Returns why no further address of the other region may be trusted, or NULL.
 */
const char *decide_region_trust_admits(const struct region_filter_facts *facts);

/*
 * Both regions sign their notices with one key, and a file marks signatures as
 * required. A child process reads both every few seconds, so that a new key
 * needs no restart.
 */

#define REGION_KEY_FILE "/etc/corosync/gaussha-region.key"
/* The mark is the file DATABASE.signed in the keeper's directory. While it
 * exists, unsigned notices are rejected. */
#define REGION_KEY_MARK "signed"

enum region_key_state {
	REGION_KEY_UNKNOWN, /* not read yet */
	REGION_KEY_MISSING,
	REGION_KEY_UNFIT,
	REGION_KEY_GOOD,
};

struct region_key {
	enum region_key_state state;
	uint8_t bytes[SHA256_BYTES];
	bool is_marked; /* the file DATABASE.signed exists */
	/* Why the key file is unusable, or why DATABASE.signed could not be
	 * written; or "". */
	struct why problem;
	struct moment read_at;
};

struct region_key_loader {
	char database[WIRE_NAME_MAX]; /* whose key is being read */
	struct background_task task;
	struct region_key *result; /* shared with the task */
	struct region_key *target; /* NULL: the result is not wanted */
	bool sets_mark;
};

/*
 * Reads the key and the mark, in the child. directory has the marks. The mark
 * is written only if the key is good, so that deleting both files ends the
 * requirement.
 */
void region_key_load(const char *path, const char *directory,
    const char *database, bool sets_mark, struct region_key *ret_key);

enum region_proof {
	REGION_PROOF_UNSIGNED,
	REGION_PROOF_UNCHECKED, /* signed, but this node has no key */
	REGION_PROOF_OTHER_KEY,
	REGION_PROOF_STALE, /* it repeats no recent nonce */
	REGION_PROOF_GOOD,
};

struct region_trust {
	struct region_key key;
	struct region_questions questions;
	/* The nonces of the other region's readers. */
	struct region_answers answers;
	enum region_proof last; /* of the last notice that was read */
	bool verifies;          /* as in struct region_signing_facts */
	bool others_verify;
};

/* Must be called often. Returns false until the key file was read. */
bool region_trust_tick(struct database *database, struct moment now);
void region_trust_forget(struct database *database);

bool region_trust_is_required(
    const struct database *database, struct moment now);

/* Completes the notice and writes its text for the server at host, signed if
 * there is a key. */
void region_trust_put(const struct database *database,
    struct region_notice *notice, const char *host, struct moment now,
    char ret_text[WHY_MAX]);

/* Returns the nonce for the next read of a notice, or 0 if none is needed. */
uint64_t region_trust_question(struct database *database, struct moment now);

/* notice: the parsed text, which was read at host. */
enum region_proof region_trust_judge(struct database *database,
    const char *text, const struct region_notice *notice, const char *host,
    struct moment now);

struct region_filter_facts region_trust_filters(
    const struct database *database);

#endif

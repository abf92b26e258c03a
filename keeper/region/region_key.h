/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_key.h - the key with which both regions sign their notices, and the
 * file that marks signatures as required. A child process reads both every few
 * seconds, so that a new key needs no restart.
 */
#ifndef KEEPER_REGION_REGION_KEY_H
#define KEEPER_REGION_REGION_KEY_H

#include "lib/moment.h"
#include "lib/sha256.h"
#include "lib/why.h"

#define REGION_KEY_FILE "/etc/corosync/gaussha-region.key"
/* The mark is DATABASE.signed in the keeper's directory. */
#define REGION_KEY_MARK ".signed"

enum region_key_state {
	REGION_KEY_UNKNOWN, /* not read yet */
	REGION_KEY_MISSING,
	REGION_KEY_UNFIT,
	REGION_KEY_GOOD,
};

struct region_key {
	enum region_key_state state;
	uint8_t bytes[SHA256_BYTES];
	bool is_marked;
	/* Why the key is not good, or why the mark is not stored; or "". */
	struct why flaw;
	struct moment read_at;
};

/* Sets the directory of the marks. */
void region_key_start(const char *directory);

/* Must be called often; does not block. Updates *key later, unless
 * region_key_forget() is called before. With sets_mark, stores the mark. */
void region_key_review(struct region_key *key, const char *database,
    bool sets_mark, struct moment now);
void region_key_forget(struct region_key *key);

/* The child's work. The mark is set only beside a good key, so that deleting
 * both files ends the requirement. */
void region_key_load(const char *path, const char *database, bool sets_mark,
    struct region_key *ret_key);

#endif

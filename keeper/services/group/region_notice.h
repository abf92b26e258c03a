/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * region_notice.h - the notice, in which a keeper describes its region to the
 * other one: its fields, its text for gauss/sessions/notice.h, and its
 * signature. Pure.
 *
 * Format 2 is format 1 with further tokens. A signature may follow them.
 */
#ifndef KEEPER_SERVICES_GROUP_REGION_NOTICE_H
#define KEEPER_SERVICES_GROUP_REGION_NOTICE_H

#include "gauss/settings/regions.h"
#include "keeper/core/promotion/candidate.h"
#include "keeper/core/record/region.h"
#include "keeper/features/access/access_proof.h"
#include "keeper/services/group/report.h"
#include "lib/moment.h"
#include "lib/sha256.h"
#include "lib/why.h"

/*
 * The most keepers that can read a region's notice: all hosts but those of the
 * notice's own region, which has at least two.
 */
#define REGION_ANSWERS_MAX (REGIONS_HOSTS_MAX - 2)

/*
 * The random numbers ("questions") of a notice's readers, which the notice
 * repeats to prove that it is recent.
 */
struct region_answers {
	unsigned n;
	uint64_t numbers[REGION_ANSWERS_MAX];
};

struct region_notice {
	char name[REGIONS_NAME_MAX];
	/* The region's state; region.leader is not sent. */
	struct region region;
	bool is_leaving;     /* a planned switch has begun */
	bool is_taking_over; /* a takeover is requested, but not recorded yet */
	/*
	 * The region leads, but waits to learn that the other has not taken
	 * over.
	 */
	bool is_unconfirmed;
	bool is_paused; /* the region's promotions are paused */
	/*
	 * The region is ready for a planned switch: its formerly cascaded
	 * standbys stream directly from the primary.
	 */
	bool is_ready;
	unsigned nnodes, nstreaming;
	/*
	 * The name and address of the region's primary or, if the region
	 * follows, of the node that streams from the other region; "" if that
	 * server does not answer.
	 */
	char head[REPORT_NAME_MAX], head_host[REPORT_NAME_MAX];
	bool head_streams;
	/* The WAL position of the node named in "head". */
	struct position position;
	/* region_notice_hash() of each node's application_name. */
	unsigned nnames;
	uint32_t names[REGIONS_HOSTS_MAX];

	bool has_format_2; /* otherwise the fields below are zero */
	/* The state of the packet filter on all nodes of the region. */
	enum access_proof filter;
	bool all_verify; /* each of its nodes has verified a signed notice */
	struct region_answers answers;
	/*
	 * The smallest space for WAL among the region's streaming standbys; 0:
	 * not known.
	 */
	uint32_t capacity_mb;
	/*
	 * The term of the region's last promotion that may have lost commits
	 * (decide_content_last_loss()).
	 */
	uint64_t loss_term;
	uint32_t loss_id;
};

void region_notice_put(
    const struct region_notice *notice, char ret_text[WHY_MAX]);

/*
 * Parses a notice; returns false if it is invalid. Ignores further tokens at
 * its end, which a later GaussHA version may add.
 */
bool region_notice_get(const char *text, struct region_notice *ret_notice);

/* Reads up to max numbers that are separated by spaces. */
void region_notice_get_answers(
    const char *text, unsigned max, struct region_answers *ret_answers);

/* Returns true if a node of the notice's region has this application_name. */
bool region_notice_names(const struct region_notice *notice, const char *name);

/* Returns the hash of an application_name. Ignores case, as openGauss does. */
uint32_t region_notice_hash(const char *application_name);

/*
 * The signature proves that a notice comes from a keeper of the other region,
 * and is recent.
 *
 * The last token of a signed notice is an HMAC-SHA256 of the tokens before it,
 * and of the address and port of the server on which it is posted. So the
 * signature is valid for no other node, region or database. A notice is recent
 * if it repeats a nonce, called the question, that its reader has chosen within
 * the last seconds. No clocks are compared.
 */

#define REGION_QUESTIONS 12

enum region_signature {
	REGION_SIGNATURE_NONE,
	/* The signature is wrong, or the reader has no key. */
	REGION_SIGNATURE_WRONG,
	REGION_SIGNATURE_VALID,
};

/*
 * The latest nonces ("questions") that a reader of notices has chosen, the
 * newest first. Initialize it with zeros.
 */
struct region_questions {
	uint64_t numbers[REGION_QUESTIONS];
	struct moment chosen_at[REGION_QUESTIONS];
	/* When the newest nonce that a notice has repeated was chosen. */
	struct moment answered;
};

/* Derives the key from the content of the key file. */
bool region_signature_key(
    const void *secret, size_t nsecret, uint8_t ret_key[SHA256_BYTES]);

/*
 * Appends the signature. Returns false and leaves the text as it is if the
 * signature does not fit, or if OpenSSL fails.
 */
bool region_signature_add(char text[WHY_MAX], const uint8_t key[SHA256_BYTES],
    const char *host, unsigned port);

/*
 * Verifies the signature at the end of a notice that was read from the server
 * at the given host and port. If "key" is NULL, every signature is wrong.
 */
enum region_signature region_signature_check(
    const char *text, const uint8_t *key, const char *host, unsigned port);

bool region_signature_needs_question(
    const struct region_questions *questions, struct moment now);
void region_signature_ask(
    struct region_questions *questions, uint64_t random, struct moment now);

/*
 * Returns true, and sets questions->answered, if the notice repeats one of this
 * reader's recent nonces, and that nonce is not older than the last one that
 * was repeated. The caller must have verified the notice's signature.
 */
bool region_signature_accept_answer(struct region_questions *questions,
    const struct region_notice *notice, struct moment now);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/region/region_trust.h"

#include <string.h>
#include <sys/random.h>

#include "keeper/database.h"
#include "keeper/region/region_state.h"

static const uint8_t *
key_of(const struct region_trust *trust)
{
	return trust->key.state == REGION_KEY_GOOD ? trust->key.bytes : NULL;
}

unsigned
region_trust_count_verifying(const struct database *database, struct moment now)
{
	unsigned n = 0;

	PEERS_EACH_HEARD (report, &database->peers, now)
		n += (report->region & REPORT_REGION_VERIFIES) != 0;
	return n;
}

static struct region_signing_facts
signing_facts(const struct database *database, struct moment now)
{
	const struct region_state *state = database->region;
	struct region_signing_facts facts = {
		.is_marked = state->trust.key.is_marked,
		.verifies = state->trust.verifies,
		.all_verify = state->side >= 0 &&
			      region_trust_count_verifying(database, now) >=
				  state->regions.sides[state->side].nhosts,
		.others_verify = state->trust.others_verify,
	};

	PEERS_EACH_HEARD (report, &database->peers, now)
		facts.peer_is_marked |=
		    report->node != database->self &&
		    (report->region & REPORT_REGION_REQUIRES) != 0;
	return facts;
}

bool
region_trust_is_required(const struct database *database, struct moment now)
{
	struct region_signing_facts facts = signing_facts(database, now);

	return decide_region_trust_requires(&facts);
}

bool
region_trust_review(struct database *database, struct moment now)
{
	struct region_trust *trust = &database->region->trust;
	struct region_signing_facts facts;

	trust->verifies &= key_of(trust) != NULL;
	facts = signing_facts(database, now);
	region_key_review(&trust->key, database->name,
	    decide_region_trust_marks(&facts), now);
	return trust->key.state != REGION_KEY_UNKNOWN;
}

void
region_trust_forget(struct database *database)
{
	struct region_trust *trust = &database->region->trust;

	region_key_forget(&trust->key);
	memset(trust, 0, sizeof(*trust));
}

void
region_trust_put(const struct database *database, struct region_notice *notice,
    struct moment now, char ret_text[WHY_MAX])
{
	const struct region_state *state = database->region;
	const uint8_t *key = key_of(&state->trust);

	notice->has_format_2 = true;
	notice->filter = access_proof_of_cluster(database);
	notice->all_verify = signing_facts(database, now).all_verify;
	if (key != NULL)
		notice->answers = state->trust.answers;
	region_notice_put(notice, ret_text);
	if (key != NULL)
		(void)region_signature_add(
		    ret_text, key, state->own_host, state->port);
}

/* A question renames the reader's session, and release 0.5.0 takes such a
 * session for a client's. So only a region that signs is asked. */
uint64_t
region_trust_question(struct database *database, struct moment now)
{
	struct region_trust *trust = &database->region->trust;
	uint64_t random;

	if (key_of(trust) == NULL ||
	    (trust->last == REGION_PROOF_UNSIGNED &&
		!region_trust_is_required(database, now)))
		return 0;
	if (region_signature_needs_question(&trust->questions, now) &&
	    getrandom(&random, sizeof(random), GRND_NONBLOCK) == sizeof(random))
		region_signature_ask(&trust->questions, random, now);
	return trust->questions.numbers[0];
}

static enum region_proof
find_proof(struct region_trust *trust, enum region_signature signature,
    const struct region_notice *notice, struct moment now)
{
	if (signature == REGION_SIGNATURE_NONE)
		return REGION_PROOF_UNSIGNED;
	if (key_of(trust) == NULL)
		return REGION_PROOF_UNCHECKED;
	if (signature == REGION_SIGNATURE_WRONG)
		return REGION_PROOF_OTHER_KEY;
	return region_signature_take_answer(&trust->questions, notice, now)
		   ? REGION_PROOF_GOOD
		   : REGION_PROOF_STALE;
}

enum region_proof
region_trust_judge(struct database *database, const char *text,
    const struct region_notice *notice, const char *host, struct moment now)
{
	struct region_trust *trust = &database->region->trust;
	bool is_required = region_trust_is_required(database, now);

	trust->last = find_proof(trust,
	    region_signature_check(
		text, key_of(trust), host, database->region->port),
	    notice, now);
	if (trust->last == REGION_PROOF_GOOD) {
		trust->verifies = true;
		trust->others_verify = notice->all_verify;
	} else if (trust->last != REGION_PROOF_STALE && !is_required) {
		trust->verifies = trust->others_verify = false;
	}
	return trust->last;
}

struct region_filter_facts
region_trust_filters(const struct database *database)
{
	const struct region_state *state = database->region;
	bool has_notice = state->heard_at.ms != 0;

	return (struct region_filter_facts){
		.is_wanted =
		    database->registration.local_access == LOCAL_ACCESS_OWNER,
		.own = access_proof_of_node(database),
		.has_asked = has_notice || state->has_tried_all,
		.is_reported = has_notice && state->other.has_format_2,
		.other = state->other.filter,
	};
}

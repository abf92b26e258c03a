/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/services/group/region_notice.h"

#include <ctype.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lib/fnv1a.h"
#include "lib/id_list.h"
#include "lib/text.h"

#define FORMAT      1
#define NEXT_FORMAT 2
#define LETTERS     TEXT_ALNUM "_-.:"
#define EMPTY       "."
#define DIGITS_MAX  19

/* Flags that share one number in the notice. A reader ignores unknown ones. */
enum { IS_LEAVING = 1, IS_TAKING_OVER = 2, IS_PAUSED = 4, IS_UNCONFIRMED = 8 };
/* The flags in the tokens that the notice's format 2 has added. */
enum { ALL_VERIFY = 1 };

uint32_t
region_notice_hash(const char *application_name)
{
	uint32_t hash = FNV1A_BEGIN;

	for (; *application_name != '\0'; application_name++) {
		char letter = (char)tolower((unsigned char)*application_name);

		hash = fnv1a_add(hash, &letter, 1);
	}
	return hash;
}

bool
region_notice_names(const struct region_notice *notice, const char *name)
{
	return id_list_has(
	    notice->names, notice->nnames, region_notice_hash(name));
}

static const char *
token_of(const char *text)
{
	if (text[0] == '\0')
		return EMPTY;
	return text[strspn(text, LETTERS)] == '\0' ? text : "unnamed";
}

void
region_notice_put(const struct region_notice *notice, char ret_text[WHY_MAX])
{
	const struct region *region = &notice->region;
	int flags = (notice->is_leaving ? IS_LEAVING : 0) |
		    (notice->is_taking_over ? IS_TAKING_OVER : 0) |
		    (notice->is_paused ? IS_PAUSED : 0) |
		    (notice->is_unconfirmed ? IS_UNCONFIRMED : 0);

	snprintf(ret_text, WHY_MAX,
	    "%d %s %d %" PRIu64 " %" PRIu64 " %" PRIu64
	    " %d %d %u %u %s %s %d %" PRIu64 " %" PRIu64 " %u",
	    FORMAT, token_of(notice->name), region->stance, region->turn,
	    region->offer_term, region->offer_lsn.bytes, flags,
	    notice->is_ready, notice->nnodes, notice->nstreaming,
	    token_of(notice->head), token_of(notice->head_host),
	    notice->head_streams, notice->position.term,
	    notice->position.lsn.bytes, notice->nnames);
	for (unsigned i = 0; i < notice->nnames; i++)
		text_append(ret_text, WHY_MAX, " %" PRIu32, notice->names[i]);
	if (!notice->has_format_2)
		return;
	text_append(ret_text, WHY_MAX, " %d %d %d %u", NEXT_FORMAT,
	    notice->filter, notice->all_verify ? ALL_VERIFY : 0,
	    notice->answers.n);
	for (unsigned i = 0; i < notice->answers.n; i++)
		text_append(
		    ret_text, WHY_MAX, " %" PRIu64, notice->answers.numbers[i]);
	if (notice->capacity_mb != 0 || notice->loss_term != 0)
		text_append(ret_text, WHY_MAX,
		    " %" PRIu32 " %" PRIu64 " %" PRIu32, notice->capacity_mb,
		    notice->loss_term, notice->loss_id);
}

struct notice_reader {
	const char *at;
	bool ok;
};

static void
get_token(struct notice_reader *in, char *ret_token, size_t size)
{
	size_t n = strspn(in->at, LETTERS);

	in->ok &= n > 0 && n < size && (in->at[n] == ' ' || in->at[n] == '\0');
	ret_token[0] = '\0';
	if (!in->ok)
		return;
	snprintf(ret_token, size, "%.*s", (int)n, in->at);
	if (strcmp(ret_token, EMPTY) == 0)
		ret_token[0] = '\0';
	in->at += n + (in->at[n] == ' ');
}

static uint64_t
get_number(struct notice_reader *in, uint64_t max)
{
	char token[DIGITS_MAX + 1];
	uint64_t number;

	get_token(in, token, sizeof(token));
	number = strtoull(token, NULL, 10);
	in->ok &= text_has_only(token, TEXT_DIGITS) && number <= max;
	return in->ok ? number : 0;
}

/*
 * Parses the tokens that format 2 has added. A server with a small
 * track_activity_query_size cuts them off; the notice then counts as one of
 * format 1.
 */
static void
get_format_2(struct notice_reader in, struct region_notice *notice)
{
	bool is_next = get_number(&in, NEXT_FORMAT) == NEXT_FORMAT;
	uint64_t filter = get_number(&in, ACCESS_PROOF_FULL);
	uint64_t flags = get_number(&in, UINT32_MAX);
	struct region_answers answers = { 0 };

	answers.n = (unsigned)get_number(&in, REGION_ANSWERS_MAX);
	for (unsigned i = 0; i < answers.n; i++)
		answers.numbers[i] = get_number(&in, INT64_MAX);
	if (!is_next || !in.ok)
		return;
	notice->has_format_2 = true;
	notice->filter = (enum access_proof)filter;
	notice->all_verify = (flags & ALL_VERIFY) != 0;
	notice->answers = answers;
	/* These tokens may be missing. */
	notice->capacity_mb = (uint32_t)get_number(&in, UINT32_MAX);
	notice->loss_term = get_number(&in, INT32_MAX);
	notice->loss_id = (uint32_t)get_number(&in, UINT32_MAX);
}

void
region_notice_get_answers(
    const char *text, unsigned max, struct region_answers *ret_answers)
{
	struct notice_reader in = { text, true };

	ret_answers->n = 0;
	while (in.ok && ret_answers->n < max &&
	       ret_answers->n < REGION_ANSWERS_MAX) {
		ret_answers->numbers[ret_answers->n] =
		    get_number(&in, INT64_MAX);
		ret_answers->n += in.ok;
	}
}

bool
region_notice_get(const char *text, struct region_notice *ret_notice)
{
	struct region *region = &ret_notice->region;
	struct notice_reader in = { text, true };
	uint64_t flags;

	memset(ret_notice, 0, sizeof(*ret_notice));
	if (get_number(&in, FORMAT) != FORMAT)
		return false;
	get_token(&in, ret_notice->name, sizeof(ret_notice->name));
	region->stance = (enum region_stance)get_number(&in, REGION_RETURNS);
	region->turn = get_number(&in, REGION_TURN_MAX);
	region->offer_term = get_number(&in, INT32_MAX);
	region->offer_lsn.bytes = get_number(&in, INT64_MAX);
	flags = get_number(&in, UINT32_MAX);
	ret_notice->is_leaving = (flags & IS_LEAVING) != 0;
	ret_notice->is_taking_over = (flags & IS_TAKING_OVER) != 0;
	ret_notice->is_paused = (flags & IS_PAUSED) != 0;
	ret_notice->is_unconfirmed = (flags & IS_UNCONFIRMED) != 0;
	ret_notice->is_ready = get_number(&in, 1) != 0;
	ret_notice->nnodes = (unsigned)get_number(&in, PARTITION_NODES_MAX);
	ret_notice->nstreaming = (unsigned)get_number(&in, PARTITION_NODES_MAX);
	get_token(&in, ret_notice->head, sizeof(ret_notice->head));
	get_token(&in, ret_notice->head_host, sizeof(ret_notice->head_host));
	ret_notice->head_streams = get_number(&in, 1) != 0;
	ret_notice->position.term = get_number(&in, INT32_MAX);
	ret_notice->position.lsn.bytes = get_number(&in, INT64_MAX);
	ret_notice->nnames = (unsigned)get_number(&in, REGIONS_HOSTS_MAX);
	for (unsigned i = 0; i < ret_notice->nnames; i++)
		ret_notice->names[i] = (uint32_t)get_number(&in, UINT32_MAX);
	get_format_2(in, ret_notice);
	return in.ok;
}

#define SIGNATURE_LABEL " hmac:"
#define HEX_DIGITS      "0123456789abcdef"
#define SIGNATURE_LENGTH                                                       \
	(sizeof(SIGNATURE_LABEL) - 1 + (size_t)2 * SHA256_BYTES)

#define QUESTION_MS 1000
/*
 * How long after choosing a nonce a keeper accepts the other region's notice
 * that repeats it. A keeper of that region whose own reads time out posts its
 * notice only every 2 s, and needs two posts to repeat a nonce.
 */
#define ANSWER_MS 10000

bool
region_signature_key(
    const void *secret, size_t nsecret, uint8_t ret_key[SHA256_BYTES])
{
	static const char purpose[] = "gaussha region notice";

	return sha256_hmac(secret, nsecret, purpose, sizeof(purpose), ret_key);
}

static bool
compute_hmac(const char *text, size_t length, const uint8_t key[SHA256_BYTES],
    const char *host, unsigned port, uint8_t ret_code[SHA256_BYTES])
{
	char all[WHY_MAX + REGIONS_HOST_MAX + 16];
	int n = TEXT_FORMAT(all, "%s %u %.*s", host, port, (int)length, text);

	return n > 0 && (size_t)n < sizeof(all) &&
	       sha256_hmac(key, SHA256_BYTES, all, (size_t)n, ret_code);
}

bool
region_signature_add(char text[WHY_MAX], const uint8_t key[SHA256_BYTES],
    const char *host, unsigned port)
{
	size_t n = strlen(text);
	uint8_t code[SHA256_BYTES];

	if (n + SIGNATURE_LENGTH >= WHY_MAX ||
	    !compute_hmac(text, n, key, host, port, code))
		return false;
	strcpy(text + n, SIGNATURE_LABEL);
	for (size_t i = 0; i < SHA256_BYTES; i++)
		text_append(text, WHY_MAX, "%02x", code[i]);
	return true;
}

enum region_signature
region_signature_check(
    const char *text, const uint8_t *key, const char *host, unsigned port)
{
	const char *token = strrchr(text, ' '), *digits;
	uint8_t given[SHA256_BYTES], code[SHA256_BYTES];

	if (token == NULL || !text_starts(token, SIGNATURE_LABEL))
		return REGION_SIGNATURE_NONE;
	digits = token + strlen(SIGNATURE_LABEL);
	if (key == NULL || strlen(token) != SIGNATURE_LENGTH ||
	    digits[strspn(digits, HEX_DIGITS)] != '\0' ||
	    !compute_hmac(text, (size_t)(token - text), key, host, port, code))
		return REGION_SIGNATURE_WRONG;
	for (size_t i = 0; i < SHA256_BYTES; i++)
		(void)sscanf(digits + 2 * i, "%2hhx", &given[i]);
	return sha256_equal(given, code) ? REGION_SIGNATURE_VALID
					 : REGION_SIGNATURE_WRONG;
}

bool
region_signature_needs_question(
    const struct region_questions *questions, struct moment now)
{
	return questions->numbers[0] == 0 ||
	       moment_between_ms(questions->chosen_at[0], now) >= QUESTION_MS;
}

void
region_signature_ask(
    struct region_questions *questions, uint64_t random, struct moment now)
{
	for (unsigned i = REGION_QUESTIONS - 1; i > 0; i--) {
		questions->numbers[i] = questions->numbers[i - 1];
		questions->chosen_at[i] = questions->chosen_at[i - 1];
	}
	/*
	 * A number in a notice has at most 63 bits, and 0 means that there is
	 * no nonce.
	 */
	questions->numbers[0] = random >> 1 | 1;
	questions->chosen_at[0] = now;
}

static bool
is_question_open(
    const struct region_questions *questions, unsigned i, struct moment now)
{
	return questions->numbers[i] != 0 &&
	       moment_between_ms(questions->chosen_at[i], now) < ANSWER_MS &&
	       questions->chosen_at[i].ms >= questions->answered.ms;
}

bool
region_signature_accept_answer(struct region_questions *questions,
    const struct region_notice *notice, struct moment now)
{
	for (unsigned i = 0;
	     i < REGION_QUESTIONS && is_question_open(questions, i, now); i++)
		for (unsigned k = 0; k < notice->answers.n; k++)
			if (notice->answers.numbers[k] ==
			    questions->numbers[i]) {
				questions->answered = questions->chosen_at[i];
				return true;
			}
	return false;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/region/region_signature.h"

#include <stdio.h>
#include <string.h>

#define SIGNATURE_LABEL  " hmac:"
#define HEX_DIGITS "0123456789abcdef"
#define SIGNATURE_LENGTH (sizeof(SIGNATURE_LABEL) - 1 + (size_t)2 * SHA256_BYTES)

#define QUESTION_MS 1000
/* A keeper whose own readings time out posts only every 2 s, and needs two
 * posts to answer. */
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
	int n = snprintf(
	    all, sizeof(all), "%s %u %.*s", host, port, (int)length, text);

	return n > 0 && (size_t)n < sizeof(all) &&
	       sha256_hmac(key, SHA256_BYTES, all, (size_t)n, ret_code);
}

bool
region_signature_add(char text[WHY_MAX], const uint8_t key[SHA256_BYTES],
    const char *host, unsigned port)
{
	size_t n = strlen(text);
	uint8_t code[SHA256_BYTES];
	char *at;

	if (n + SIGNATURE_LENGTH >= WHY_MAX || !compute_hmac(text, n, key, host, port, code))
		return false;
	at = stpcpy(text + n, SIGNATURE_LABEL);
	for (size_t i = 0; i < SHA256_BYTES; i++) {
		*at++ = HEX_DIGITS[code[i] >> 4];
		*at++ = HEX_DIGITS[code[i] & 15];
	}
	*at = '\0';
	return true;
}

static unsigned
hex_value(char digit)
{
	return (unsigned)(digit <= '9' ? digit - '0' : digit - 'a' + 10);
}

enum region_signature
region_signature_check(
    const char *text, const uint8_t *key, const char *host, unsigned port)
{
	const char *token = strrchr(text, ' '), *digits;
	uint8_t given[SHA256_BYTES], code[SHA256_BYTES];

	if (token == NULL || strncmp(token, SIGNATURE_LABEL, strlen(SIGNATURE_LABEL)) != 0)
		return REGION_SIGNATURE_NONE;
	digits = token + strlen(SIGNATURE_LABEL);
	if (key == NULL || strlen(token) != SIGNATURE_LENGTH ||
	    digits[strspn(digits, HEX_DIGITS)] != '\0' ||
	    !compute_hmac(text, (size_t)(token - text), key, host, port, code))
		return REGION_SIGNATURE_WRONG;
	for (size_t i = 0; i < SHA256_BYTES; i++)
		given[i] = (uint8_t)(hex_value(digits[2 * i]) << 4 |
				     hex_value(digits[2 * i + 1]));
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
	/* A number in a notice has 63 bits, and 0 is no question. */
	questions->numbers[0] = random >> 1 | 1;
	questions->chosen_at[0] = now;
}

static bool
is_question_open(const struct region_questions *questions, unsigned i, struct moment now)
{
	return questions->numbers[i] != 0 &&
	       moment_between_ms(questions->chosen_at[i], now) < ANSWER_MS &&
	       questions->chosen_at[i].ms >= questions->answered.ms;
}

bool
region_signature_take_answer(struct region_questions *questions,
    const struct region_notice *notice, struct moment now)
{
	for (unsigned i = 0; i < REGION_QUESTIONS && is_question_open(questions, i, now);
	     i++)
		for (unsigned k = 0; k < notice->answers.n; k++)
			if (notice->answers.numbers[k] ==
			    questions->numbers[i]) {
				questions->answered = questions->chosen_at[i];
				return true;
			}
	return false;
}

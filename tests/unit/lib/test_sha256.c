/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/sha256.h"

#include <stdio.h>
#include <string.h>

#include "tests/unit/check.h"

static const char *
hex(const uint8_t digest[SHA256_BYTES])
{
	static char text[2 * SHA256_BYTES + 1];

	for (unsigned i = 0; i < SHA256_BYTES; i++)
		snprintf(text + 2 * i, 3, "%02x", digest[i]);
	return text;
}

static void
the_examples_of_fips_180_hold(void)
{
	static const char *const texts[][2] = {
		{ "abc", "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410"
			 "ff61f20015ad" },
		{ "", "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b"
		      "7852b855" },
		{ "abcdbcdecdefdefgefghfghighijhijkijkljklmklmnlmnomnopnopq",
		    "248d6a61d20638b8e5c026930c3e6039a33ce45964ff2167f6ecedd4"
		    "19db06c1" },
	};
	uint8_t digest[SHA256_BYTES];

	for (unsigned i = 0; i < 3; i++) {
		CHECK(sha256(texts[i][0], strlen(texts[i][0]), digest));
		CHECK_STR(hex(digest), texts[i][1]);
	}
}

static void
a_million_letters_are_hashed(void)
{
	static char letters[1000000];
	uint8_t digest[SHA256_BYTES];

	memset(letters, 'a', sizeof(letters));
	CHECK(sha256(letters, sizeof(letters), digest));
	CHECK_STR(hex(digest), "cdc76e5c9914fb9281a1c7e284d73e67f1809a48a4972"
			       "00e046d39ccc7112cd0");
}

/* RFC 4231, cases 1 and 6: a key shorter and longer than a block. Not case 2,
 * because FIPS mode refuses keys below 112 bits. */
static void
the_examples_of_rfc_4231_hold(void)
{
	uint8_t key[131], code[SHA256_BYTES];

	memset(key, 0x0b, 20);
	CHECK(sha256_hmac(key, 20, "Hi There", 8, code));
	CHECK_STR(hex(code), "b0344c61d8db38535ca8afceaf0bf12b881dc200c9833da7"
			     "26e9376c2e32cff7");
	memset(key, 0xaa, sizeof(key));
	CHECK(sha256_hmac(key, sizeof(key),
	    "Test Using Larger Than Block-Size Key - Hash Key First", 54,
	    code));
	CHECK_STR(hex(code), "60e431591ee0b67f0d8a26aacbf5b77f8e0bc6213728c514"
			     "0546040f0ee37f54");
}

static void
digests_are_equal_or_not(void)
{
	uint8_t a[SHA256_BYTES] = { 1 }, b[SHA256_BYTES] = { 1 };

	CHECK(sha256_equal(a, b));
	b[SHA256_BYTES - 1] = 1;
	CHECK(!sha256_equal(a, b));
}

CHECK_CASES(the_examples_of_fips_180_hold, a_million_letters_are_hashed,
    the_examples_of_rfc_4231_hold, digests_are_equal_or_not)

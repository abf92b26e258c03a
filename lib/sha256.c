/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/sha256.h"

#include <openssl/crypto.h>
#include <openssl/evp.h>
#include <openssl/hmac.h>

bool
sha256(const void *bytes, size_t nbytes, uint8_t ret_digest[SHA256_BYTES])
{
	return EVP_Digest(
		   bytes, nbytes, ret_digest, NULL, EVP_sha256(), NULL) == 1;
}

bool
sha256_hmac(const void *key, size_t nkey, const void *bytes, size_t nbytes,
    uint8_t ret_code[SHA256_BYTES])
{
	return HMAC(EVP_sha256(), key, (int)nkey, bytes, nbytes, ret_code,
		   NULL) != NULL;
}

bool
sha256_equal(const uint8_t a[SHA256_BYTES], const uint8_t b[SHA256_BYTES])
{
	return CRYPTO_memcmp(a, b, SHA256_BYTES) == 0;
}

bool
sha256_is_signed(
    const uint8_t *bytes, size_t nbytes, const uint8_t key[SHA256_BYTES])
{
	uint8_t code[SHA256_BYTES];

	return nbytes >= SHA256_BYTES &&
	       sha256_hmac(
		   key, SHA256_BYTES, bytes, nbytes - SHA256_BYTES, code) &&
	       sha256_equal(code, bytes + nbytes - SHA256_BYTES);
}

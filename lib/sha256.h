/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * sha256.h - SHA-256 and HMAC-SHA256 with the system's OpenSSL, which uses its
 * validated module on a host in FIPS mode. Each function returns false if
 * OpenSSL reports an error.
 */
#ifndef LIB_SHA256_H
#define LIB_SHA256_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define SHA256_BYTES 32

bool sha256(const void *bytes, size_t nbytes, uint8_t ret_digest[SHA256_BYTES]);

bool sha256_hmac(const void *key, size_t nkey, const void *bytes, size_t nbytes,
    uint8_t ret_code[SHA256_BYTES]);

/* Returns true if the message ends with the HMAC of all bytes before it. */
bool sha256_is_signed(
    const uint8_t *bytes, size_t nbytes, const uint8_t key[SHA256_BYTES]);

/* Compares in constant time, so that the time does not reveal the first
 * difference. */
bool sha256_equal(const uint8_t a[SHA256_BYTES], const uint8_t b[SHA256_BYTES]);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * secret.h - reads corosync's key file. The nodes of a cluster authenticate the
 * messages that they exchange without corosync with keys derived from it.
 */
#ifndef LINKS_SECRET_H
#define LINKS_SECRET_H

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "lib/sha256.h"

#define SECRET_FILE "/etc/corosync/authkey"

struct why;

/* Returns the key that derive() makes from the file's content. Returns false if
 * derive() fails, or if the file is too short or readable by all users, because
 * it is no secret then. */
bool secret_make_key(const char *path,
    bool (*derive)(
	const void *secret, size_t nsecret, uint8_t ret_key[SHA256_BYTES]),
    uint8_t ret_key[SHA256_BYTES], struct why *why);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "links/secret.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "lib/why.h"
#include "tests/unit/check.h"

static size_t derived_from;

static bool
derive(const void *secret, size_t nsecret, uint8_t ret_key[SHA256_BYTES])
{
	(void)secret;
	derived_from = nsecret;
	memset(ret_key, 1, SHA256_BYTES);
	return true;
}

static bool
make_key(size_t nsecret, mode_t mode, struct why *why)
{
	static const char letters[4096] = { 1 };
	char path[] = "/tmp/gaussha-secret-XXXXXX";
	int fd = mkstemp(path);
	uint8_t key[SHA256_BYTES];
	bool is_made;

	derived_from = 0;
	CHECK_EQ(write(fd, letters, nsecret), (ssize_t)nsecret);
	CHECK_EQ(fchmod(fd, mode), 0);
	close(fd);
	is_made = secret_make_key(path, derive, key, why);
	unlink(path);
	return is_made;
}

static void
a_key_is_made_of_the_whole_secret(void)
{
	struct why why;

	CHECK(make_key(256, 0400, &why) && IS_EQ(derived_from, 256));
}

static void
what_is_no_secret_gives_no_key(void)
{
	struct why why;

	CHECK(!make_key(15, 0400, &why) && IS_EQ(derived_from, 0));
	CHECK_HAS(why.text, "too short");
	CHECK(!make_key(256, 0444, &why) && IS_EQ(derived_from, 0));
}

CHECK_CASES(a_key_is_made_of_the_whole_secret, what_is_no_secret_gives_no_key)

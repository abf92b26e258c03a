/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/fingerprint.h"

#include <stdio.h>
#include <string.h>

#include "keeper/features/handover/decide_forecast.h"
#include "lib/why.h"
#include "tests/unit/check.h"

static const struct peer_address peers[] = {
	{ .host = "10.99.0.12", .local_host = "10.99.0.11" },
	{ .host = "10.99.0.13", .local_host = "10.99.0.11" },
};

static uint32_t
mark(const char *rules)
{
	char text[512];

	snprintf(text, sizeof(text), "%s", rules);
	return fingerprint_hash_hba(text, peers, 2);
}

static void
rules_are_equal_however_they_are_written(void)
{
	uint32_t one =
	    mark("local all all trust\nhost all app 10.1.0.0/16 md5\n");

	CHECK_NE(one, 0);
	CHECK_EQ(mark("# ours\r\n\nlocal  all\tall trust\r\n"
		      "host all app 10.1.0.0/16 md5 # them"),
	    one);
	CHECK_NE(
	    mark("host all app 10.1.0.0/16 md5\nlocal all all trust\n"), one);
	CHECK_NE(
	    mark("local all all trust\nhost all app 10.1.0.0/16 trust\n"), one);
}

/* Each node names the others. */
static void
the_nodes_own_rules_do_not_count(void)
{
	CHECK_EQ(
	    mark("host all omm 10.99.0.12/32 trust\nlocal all all trust\n"),
	    mark("local all all trust\nhost all omm 10.99.0.11/32 trust\n"));
	CHECK_NE(mark("host all omm 10.99.0.120/32 trust\n"), mark(""));
}

static bool
says(const struct fingerprint *next, const struct fingerprint *primary,
    const char *sentence)
{
	struct why why;
	bool ok =
	    decide_fingerprint(next, primary, &why) == (sentence[0] == '\0') &&
	    strcmp(why.text, sentence) == 0;

	if (!ok)
		printf("it says: %s\n", why.text);
	return ok;
}

static void
what_clients_would_miss_is_told(void)
{
	struct fingerprint primary = { .hba = 1,
		.settings = { 5, 6 },
		.nofile = 65536,
		.memory_mb = 64000,
		.free_mb = 1000 };
	struct fingerprint next = primary;

	CHECK(says(&next, &primary, ""));
	next.memory_mb = 63000;
	next.free_mb = 600;
	next.nofile = 100000;
	CHECK(says(&next, &primary, ""));
	next = primary;
	next.hba = 2;
	next.settings[0] = 7;
	CHECK(says(&next, &primary,
	    "other rules in pg_hba.conf; another max_connections"));
	next = primary;
	next.nofile = 1024;
	next.memory_mb = 8000;
	next.free_mb = 100;
	CHECK(says(&next, &primary,
	    "fewer open files: 1024, not 65536; less memory, in MB: 8000, not "
	    "64000; less free disk, in MB: 100, not 1000"));
	primary.nofile = UINT32_MAX;
	next = primary;
	next.nofile = 1024;
	CHECK(says(&next, &primary, "fewer open files: 1024, not unlimited"));
}

static void
what_is_not_known_is_no_difference(void)
{
	struct fingerprint primary = {
		.hba = 1, .settings = { 5 }, .nofile = 9
	};
	struct fingerprint next = { 0 };

	CHECK(says(&next, &primary, ""));
	CHECK(says(&primary, &next, ""));
}

CHECK_CASES(rules_are_equal_however_they_are_written,
    the_nodes_own_rules_do_not_count, what_clients_would_miss_is_told,
    what_is_not_known_is_no_difference)

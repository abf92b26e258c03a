/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/firewall/access_persistence.h"

#include <sched.h>
#include <string.h>
#include <unistd.h>

#include "keeper/firewall/access_facts.h"
#include "keeper/record/store.h"
#include "lib/run.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct why why;

static bool
has_table(void)
{
	static const char *const argv[] = { "nft", "list", "table", "inet",
		"gaussha_access", NULL };
	static struct run nft;

	nft = (struct run){ .argv = argv,
		.deadline = moment_after(moment_now(), 5000) };
	return run(&nft, &why) && HAS_STR(nft.output, "15400");
}

static void
the_stored_rules_are_set(void)
{
	static unsigned char bytes[STORE_BYTES_MAX];
	static struct access_facts facts = { .n = 1,
		.databases = { { .name = "db",
		    .access = LOCAL_ACCESS_OWNER,
		    .owner = 1900,
		    .port = 15400,
		    .claim = ACCESS_CLAIM_OWN } } };
	struct scratch scratch;

	if (geteuid() != 0 || unshare(CLONE_NEWNET) != 0)
		check_skip("needs a network namespace");
	scratch = scratch_make();
	CHECK(access_boot_set(scratch.root, &why) && !has_table());
	CHECK(store_write(scratch.root, ACCESS_FACTS_FILE, bytes,
	    access_facts_put(bytes, sizeof(bytes), &facts), &why));
	CHECK(access_boot_set(scratch.root, &why) && has_table());
	scratch_drop(&scratch);
}

CHECK_CASES(the_stored_rules_are_set)

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "protocol/registry.h"

#include <fcntl.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "protocol/request.h"
#include "tests/unit/check.h"

static char directory[] = "/tmp/gaussha-registry-XXXXXX";
static struct request_registration in, out;

static void
begin(void)
{
	CHECK(mkdtemp(directory) != NULL);
	registry_init(directory);
	memset(&in, 0, sizeof(in));
	snprintf(in.node, sizeof(in.node), "n1");
	snprintf(in.datadir, sizeof(in.datadir), "/data");
	in.port = 15400;
}

static void
a_successor_finds_what_was_registered(void)
{
	registry_save("db", &in);
	CHECK(registry_load("db", &out));
	CHECK(IS_EQ(out.port, 15400) && IS_STR(out.datadir, "/data"));
	CHECK(!registry_load("other", &out));
	registry_forget("db");
	CHECK(!registry_load("db", &out));
}

static void
a_revoked_entry_is_not_loaded(void)
{
	registry_revoke("db");
	CHECK(!registry_is_revoked("db"));
	registry_save("db", &in);
	CHECK(!registry_is_revoked("db"));
	registry_revoke("db");
	CHECK(!registry_load("db", &out));
	CHECK(registry_is_revoked("db"));
	registry_forget("db");
	CHECK(!registry_is_revoked("db"));
}

static void
a_later_registration_outdates_a_revocation(void)
{
	registry_save("db", &in);
	registry_revoke("db");
	registry_save("db", &in);
	CHECK(!registry_is_revoked("db"));
	CHECK(registry_load("db", &out));
	registry_forget("db");
}

static void
a_damaged_entry_is_none(void)
{
	char path[128];
	int fd;

	registry_save("db", &in);
	snprintf(path, sizeof(path), "%s/db.registered", directory);
	fd = open(path, O_WRONLY);
	CHECK(IS_GE(fd, 0) && IS_EQ(pwrite(fd, "9.9", 3, 0), 3));
	close(fd);
	CHECK(!registry_load("db", &out));
	registry_save("db", &in);
	CHECK_EQ(truncate(path, 100), 0);
	CHECK(!registry_load("db", &out));
	registry_forget("db");
}

static void
without_a_directory_nothing_is_stored(void)
{
	registry_save("db", &in);
	registry_forget("db");
	registry_init(NULL);
	registry_save("db", &in);
	CHECK(!registry_load("db", &out));
}

static void
remove_directory(void)
{
	char spare[128];

	/* The room for the next one stays. */
	snprintf(spare, sizeof(spare), "%s/db.registered.new", directory);
	CHECK_EQ(unlink(spare), 0);
	CHECK_EQ(rmdir(directory), 0);
}

CHECK_CASES_WITH(begin, remove_directory, a_successor_finds_what_was_registered,
    a_revoked_entry_is_not_loaded, a_later_registration_outdates_a_revocation,
    a_damaged_entry_is_none, without_a_directory_nothing_is_stored)

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/account.h"

#include <grp.h>
#include <pwd.h>
#include <string.h>
#include <unistd.h>

#include "tests/unit/check.h"

static void
a_user_is_as_the_c_library_has_it(void)
{
	const struct passwd *entry = getpwnam("nobody");
	struct account by_name, by_uid;

	CHECK(entry != NULL && account_find_named("nobody", &by_name) &&
	      account_find(by_name.uid, &by_uid));
	if (entry == NULL)
		return;
	CHECK(IS_EQ(by_name.uid, entry->pw_uid) &&
	      IS_EQ(by_name.gid, entry->pw_gid));
	CHECK_STR(by_name.home, entry->pw_dir);
	CHECK_STR(by_uid.name, "nobody");
}

static void
nobody_is_found_who_does_not_exist(void)
{
	struct account account;
	gid_t gid;

	CHECK(!account_find_named("no-such-user", &account));
	CHECK(!account_find_group("no-such-group", &gid));
	CHECK(!account_find_group("a/b", &gid));
}

static void
the_groups_are_those_of_a_login(void)
{
	static struct account_groups groups;
	gid_t gids[64], gid = 0;
	int ngids = 64;

	CHECK(account_find_group("daemon", &gid));
	account_find_groups("daemon", gid, &groups);
	CHECK_GT(getgrouplist("daemon", gid, gids, &ngids), 0);
	CHECK(
	    IS_EQ(groups.count, (unsigned)ngids) && IS_EQ(groups.gids[0], gid));
	CHECK_STR(groups.names[0], "daemon");
}

CHECK_CASES(a_user_is_as_the_c_library_has_it,
    nobody_is_found_who_does_not_exist, the_groups_are_those_of_a_login)

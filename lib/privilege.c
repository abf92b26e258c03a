/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/privilege.h"

#include <errno.h>
#include <grp.h>
#include <linux/capability.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>

#include "lib/account.h"
#include "lib/log.h"
#include "lib/why.h"

void
privilege_find_user(struct privilege_user *ret_user)
{
	struct account account;

	*ret_user = (struct privilege_user){ .uid = 0 };
	if (account_find_named(PRIVILEGE_USER, &account) && account.uid != 0) {
		ret_user->uid = account.uid;
		ret_user->gid = account.gid;
		return;
	}
	log_warning("the user " PRIVILEGE_USER " does not exist, so packets "
		    "are read as root: create it with systemd-sysusers, and "
		    "restart this service");
}

/* Removes all capabilities but these from the bounding set, which limits the
 * rights of every program that this process executes as root. */
static bool
drop_bounding(uint32_t capabilities)
{
	for (unsigned long cap = 0; cap <= CAP_LAST_CAP; cap++) {
		if (cap < 32 && (capabilities >> cap & 1) != 0)
			continue;
		if (prctl(PR_CAPBSET_READ, cap) == 1 &&
		    prctl(PR_CAPBSET_DROP, cap) != 0)
			return false;
	}
	return true;
}

static bool
become_user(const struct privilege_user *user)
{
	if (user == NULL || user->uid == 0)
		return true;
	return prctl(PR_SET_KEEPCAPS, 1) == 0 && setgroups(0, NULL) == 0 &&
	       setresgid(user->gid, user->gid, user->gid) == 0 &&
	       setresuid(user->uid, user->uid, user->uid) == 0;
}

bool
privilege_drop(
    const struct privilege_user *user, uint32_t capabilities, struct why *why)
{
	struct __user_cap_header_struct header = {
		.version = _LINUX_CAPABILITY_VERSION_3,
	};
	struct __user_cap_data_struct data[2] = {
		{ .effective = capabilities, .permitted = capabilities },
	};

	if (drop_bounding(capabilities) && become_user(user) &&
	    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 &&
	    syscall(SYS_capset, &header, data) == 0 &&
	    prctl(PR_SET_DUMPABLE, 0) == 0)
		return true;
	return why_fail(
	    why, "root's rights cannot be given up: %s", strerror(errno));
}

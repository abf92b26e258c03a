/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/owner_euid.h"

#include <errno.h>
#include <grp.h>
#include <stdlib.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "gauss/owner_groups.h"
#include "lib/account.h"

/* Root's supplementary groups, saved while the owner's are in effect. */
static struct {
	int count;
	gid_t gids[ACCOUNT_GROUPS_MAX];
} roots;

void
owner_euid_drop(const struct owner_euid *guise)
{
	if (geteuid() == guise->former_uid && getegid() == guise->former_gid)
		return;
	if (seteuid(guise->former_uid) != 0 ||
	    setegid(guise->former_gid) != 0 ||
	    setgroups((size_t)roots.count, roots.gids) != 0)
		abort();
}

bool
owner_euid_take(const struct instance *instance, struct owner_euid *ret_guise)
{
	const struct account_groups *groups;
	int error;

	ret_guise->former_uid = geteuid();
	ret_guise->former_gid = getegid();
	if (ret_guise->former_uid != 0)
		return true;
	if (instance->uid == 0) {
		errno = EPERM;
		return false;
	}
	groups = owner_groups(instance);
	roots.count = getgroups(ACCOUNT_GROUPS_MAX, roots.gids);
	if (roots.count < 0)
		return false;
	/* Change the user last, because only root may change the groups. */
	if (setgroups(groups->count, groups->gids) == 0 &&
	    setegid(instance->gid) == 0 && seteuid(instance->uid) == 0)
		return true;
	error = errno;
	if (setegid(ret_guise->former_gid) != 0 ||
	    setgroups((size_t)roots.count, roots.gids) != 0)
		abort();
	errno = error;
	return false;
}

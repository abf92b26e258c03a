/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/owner_groups.h"

#include "gauss/instance.h"
#include "lib/account.h"

const struct account_groups *
owner_groups(const struct instance *instance)
{
	static struct account_groups groups;
	static uid_t uid;

	if (groups.count == 0 || uid != instance->uid ||
	    groups.gids[0] != instance->gid) {
		account_find_local_groups(
		    instance->uid, instance->gid, &groups);
		uid = instance->uid;
	}
	return &groups;
}

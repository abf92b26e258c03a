/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * preference.h - an administrator's settings for the database on one node.
 */
#ifndef KEEPER_API_PREFERENCE_H
#define KEEPER_API_PREFERENCE_H

enum preference {
	PREFERENCE_NEVER_SYNC = 1 << 0,
	PREFERENCE_NEVER_PROMOTED = 1 << 1,
	/* Promote this database only if no other node can be promoted. */
	PREFERENCE_PROMOTED_LAST = 1 << 2,
};

/* Which users of a cluster node can connect to the database from there. */
enum local_access {
	LOCAL_ACCESS_ALL,
	/* Users other than root and the owner must use the virtual address. */
	LOCAL_ACCESS_VIP,
	/* They cannot use the virtual address either. */
	LOCAL_ACCESS_OWNER,
};

#endif

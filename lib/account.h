/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * account.h - finds users and groups without blocking while a directory service
 * (LDAP, SSSD) is down.
 *
 * Code that runs during a failover must not call getpwuid(), initgroups() and
 * the like: even for a local user's groups they query the directory service.
 */
#ifndef LIB_ACCOUNT_H
#define LIB_ACCOUNT_H

#include <limits.h>
#include <stdbool.h>
#include <sys/types.h>

#define ACCOUNT_NAME_MAX   64
#define ACCOUNT_GROUPS_MAX 1024

/* Its members may read the keeper's status and history. */
#define ACCOUNT_STATUS_GROUP "gaussha-status"

struct account {
	char name[ACCOUNT_NAME_MAX];
	char home[PATH_MAX];
	uid_t uid;
	gid_t gid;
};

struct account_groups {
	unsigned count;
	gid_t gids[ACCOUNT_GROUPS_MAX];
	char names[ACCOUNT_GROUPS_MAX][ACCOUNT_NAME_MAX]; /* "" if unknown */
};

/* Returns false if there is no such user, or if its entry is too long. */
bool account_find(uid_t uid, struct account *ret_account);
bool account_find_named(const char *name, struct account *ret_account);
bool account_find_group(const char *name, gid_t *ret_gid);

/* Returns true if the group lists the user.  Not for daemons and agents: it
 * waits for the name service without a limit. */
bool account_is_member(const char *user, const char *group);

/* Finds all groups of the user; gid is the first. */
void account_find_groups(
    const char *user, gid_t gid, struct account_groups *ret_groups);

/* As account_find_groups(), but reads only /etc/passwd and /etc/group, which
 * takes microseconds. */
void account_find_local_groups(
    uid_t uid, gid_t gid, struct account_groups *ret_groups);

/* Sets this process's group to gid and its supplementary groups to the user's.
 * Returns false and sets errno on failure. */
bool account_take_groups(const char *user, gid_t gid);

#endif

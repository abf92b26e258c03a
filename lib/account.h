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
#include <stddef.h>
#include <sys/types.h>

/*
 * account_query() queries the name services (nsswitch.conf) without blocking
 * the caller.
 *
 * The C library's functions return only when the last service has replied or
 * timed out. Therefore a child process calls them. It caches the result in
 * /run/gaussha for later queries, which may run while the service is down.
 */

struct account_query {
	const char *key; /* name of the cache file */
	/* Runs in the child. Returns the length of the result without the NUL,
	 * or 0 if there is none. */
	size_t (*ask)(const void *context, char *ret_text, size_t size);
	const void *context;
	int first_ms; /* how long to wait if there is no cached result */
};

/*
 * Returns the length of the result, or 0 if there is none in time. A cached
 * result is returned immediately if it is less than a minute old; an older one
 * is returned if no new result arrives within 0.2 s.
 */
size_t account_query(
    const struct account_query *query, char *ret_text, size_t size);

#define ACCOUNT_NAME_MAX   64
#define ACCOUNT_GROUPS_MAX 1024

/* Members of this group may read the keeper's status and history. */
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

/* Returns true if ACCOUNT_STATUS_GROUP exists, and does not list the user.  It
 * waits as account_is_member() does. */
bool account_lacks_status_group(const char *user);

/* Finds all groups of the user; gid is the first in the result. */
void account_find_groups(
    const char *user, gid_t gid, struct account_groups *ret_groups);

/* As account_find_groups(), but reads only /etc/passwd and /etc/group, which
 * takes microseconds. */
void account_find_local_groups(
    uid_t uid, gid_t gid, struct account_groups *ret_groups);

/* Sets this process's group to gid and its supplementary groups to the user's.
 * Returns false and sets errno on failure. */
bool account_set_groups(const char *user, gid_t gid);

#endif

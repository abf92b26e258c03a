/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * login_limits.h - reads a user's resource limits from limits.conf(5).
 *
 * PAM applies these limits to a login shell, but not to a cluster's resources.
 */
#ifndef GAUSS_PROGRAMS_LOGIN_LIMITS_H
#define GAUSS_PROGRAMS_LOGIN_LIMITS_H

#include <stdint.h>
#include <sys/types.h>

#include "lib/account.h"

#define LOGIN_GROUPS_MAX 32
#define LOGIN_UNLIMITED  UINT64_MAX

enum login_limit {
	LOGIN_NOFILE,
	LOGIN_NPROC,
	LOGIN_MEMLOCK, /* in bytes, as are the next two */
	LOGIN_STACK,
	LOGIN_CORE,
	LOGIN_NLIMITS,
};

struct login_user {
	const char *name;
	uid_t uid;
	unsigned ngroups;
	struct {
		char name[ACCOUNT_NAME_MAX];
		gid_t gid;
	} groups[LOGIN_GROUPS_MAX];
};

/* A limit. A later entry replaces it unless that is less specific to the
 * user. */
struct login_value {
	uint64_t number;
	int rank; /* how specific the entry is; 0 if there is none */
};

struct login_limits {
	struct login_value soft[LOGIN_NLIMITS], hard[LOGIN_NLIMITS];
};

/* Adds the entries of one file to those of the files before it. */
void login_limits_parse(const char *text, const struct login_user *user,
    struct login_limits *limits);

/* Reads /etc/security/limits.conf, then the files of limits.d in alphabetical
 * order. */
void login_limits_read(
    const struct login_user *user, struct login_limits *ret_limits);

#endif

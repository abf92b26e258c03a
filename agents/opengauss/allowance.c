/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/allowance.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/programs/login_limits.h"
#include "lib/account.h"
#include "lib/log.h"

#define FILES_WANTED 1000000

static void
describe(const struct instance *instance, struct login_user *ret_user)
{
	static struct account_groups groups;

	memset(ret_user, 0, sizeof(*ret_user));
	ret_user->name = instance->owner;
	ret_user->uid = instance->uid;
	account_find_groups(instance->owner, instance->gid, &groups);
	/* If there are too many groups, the first ones are used. */
	for (unsigned i = 0;
	     i < groups.count && ret_user->ngroups < LOGIN_GROUPS_MAX; i++) {
		unsigned n = ret_user->ngroups;

		if (groups.names[i][0] == '\0')
			continue;
		strcpy(ret_user->groups[n].name, groups.names[i]);
		ret_user->groups[n].gid = groups.gids[i];
		ret_user->ngroups++;
	}
}

/* If root may not raise the hard limit, for example in a container, uses the
 * present one. */
static void
set(int resource, rlim_t soft, rlim_t hard)
{
	struct rlimit now, wanted = { soft < hard ? soft : hard, hard };

	if (getrlimit(resource, &now) != 0 ||
	    (now.rlim_cur == wanted.rlim_cur && now.rlim_max == hard) ||
	    setrlimit(resource, &wanted) == 0)
		return;
	wanted.rlim_max = now.rlim_max;
	if (wanted.rlim_cur > now.rlim_max)
		wanted.rlim_cur = now.rlim_max;
	if (setrlimit(resource, &wanted) != 0)
		log_warning("A limit of the database stays as it was: %s",
		    strerror(errno));
}

static rlim_t
larger(rlim_t a, rlim_t b)
{
	return a > b ? a : b;
}

static void
raise_to(
    int resource, const struct login_limits *limits, enum login_limit which)
{
	struct rlimit now;

	if (getrlimit(resource, &now) == 0)
		set(resource, larger(now.rlim_cur, limits->soft[which].number),
		    larger(now.rlim_max, limits->hard[which].number));
}

static void
adopt(int resource, const struct login_limits *limits, enum login_limit which)
{
	const struct login_value *soft = &limits->soft[which],
				 *hard = &limits->hard[which];
	struct rlimit now;

	if (getrlimit(resource, &now) == 0)
		set(resource, soft->rank > 0 ? soft->number : now.rlim_cur,
		    hard->rank > 0 ? hard->number : now.rlim_max);
}

/* Sets the soft limit to the hard limit, because the server does not raise it
 * itself. */
static void
raise_files(const struct login_limits *limits)
{
	rlim_t wanted = larger(FILES_WANTED, limits->hard[LOGIN_NOFILE].number);
	struct rlimit now;
	char text[32];

	if (getrlimit(RLIMIT_NOFILE, &now) != 0)
		return;
	if (small_file_read("/proc/sys/fs", "nr_open", text, sizeof(text)) >
		0 &&
	    strtoull(text, NULL, 10) < wanted)
		wanted = strtoull(text, NULL, 10);
	wanted = larger(wanted, now.rlim_max);
	set(RLIMIT_NOFILE, wanted, wanted);
}

static void
give_up_protection(void)
{
	char text[16];
	int fd;

	if (small_file_read(
		"/proc/self", "oom_score_adj", text, sizeof(text)) <= 0 ||
	    text[0] != '-')
		return;
	fd = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);
	if (fd < 0 || write(fd, "0", 1) != 1)
		log_warning("The database is spared when memory runs out, and "
			    "others are killed for it: %s",
		    strerror(errno));
	if (fd >= 0)
		close(fd);
}

void
allowance_take(const struct instance *instance)
{
	struct login_limits limits;
	struct login_user user;

	describe(instance, &user);
	login_limits_read(&user, &limits);
	raise_files(&limits);
	raise_to(RLIMIT_NPROC, &limits, LOGIN_NPROC);
	raise_to(RLIMIT_MEMLOCK, &limits, LOGIN_MEMLOCK);
	adopt(RLIMIT_STACK, &limits, LOGIN_STACK);
	adopt(RLIMIT_CORE, &limits, LOGIN_CORE);
	give_up_protection();
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/environment.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

#include "agents/opengauss/observe.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/programs/server_environment.h"
#include "lib/account.h"
#include "lib/log.h"
#include "lib/tree.h"
#include "protocol/files.h"
#include "protocol/params.h"

/* Where the server's environment is stored. The directory survives a reboot. */
#define DIRECTORY "/var/lib/gaussha"

static bool
name_file(const char *resource, char *ret_name, size_t size)
{
	return strchr(resource, '/') == NULL &&
	       snprintf(ret_name, size, "%s." STATE_SUFFIX_ENVIRONMENT,
		   resource) < (int)size;
}

/*
 * Reads a file with environment variables. It is read as the database's owner,
 * because it may be a symbolic link or include other files.
 */
static bool
read_file(const struct instance *instance, const char *path,
    struct server_environment *ret_environment, char ret_gausshome[PATH_MAX])
{
	struct owner_euid credentials;
	bool is_read;

	if (!owner_euid_switch(instance, &credentials))
		return false;
	is_read = server_environment_read(
	    path, instance->home, ret_environment, ret_gausshome, PATH_MAX);
	owner_euid_restore(&credentials);
	return is_read;
}

/* Uses ~/.bashrc only if it is for this installation, because the owner may
 * have several. */
static bool
read_owners(
    const struct instance *instance, struct server_environment *ret_environment)
{
	char path[PATH_MAX + 16], gausshome[PATH_MAX];

	snprintf(path, sizeof(path), "%s/.bashrc", instance->home);
	return read_file(instance, path, ret_environment, gausshome) &&
	       gausshome[0] != '\0' &&
	       tree_is_same(gausshome, instance->gausshome);
}

static bool
read_remembered(
    const char *resource, struct server_environment *ret_environment)
{
	char name[NAME_MAX];

	return name_file(resource, name, sizeof(name)) &&
	       small_file_read(DIRECTORY, name, ret_environment->text,
		   sizeof(ret_environment->text)) >= 0;
}

void
environment_find(struct agent_observer *observer)
{
	struct instance *instance = &observer->instance;
	struct server_environment *environment = &instance->environment;
	const char *envfile = observer->params->envfile;
	char gausshome[PATH_MAX];

	if (envfile[0] != '\0') {
		if (read_file(instance, envfile, environment, gausshome))
			return;
		log_warning(
		    "envfile=%s cannot be read: the database is started "
		    "with the environment that it had before",
		    envfile);
	} else if (read_owners(instance, environment)) {
		return;
	}
	if (!read_remembered(observer->resource, environment))
		environment->text[0] = '\0';
}

void
environment_remember(const struct agent_observer *observer, pid_t server)
{
	struct server_environment now, before;
	char name[NAME_MAX];

	if (!server_environment_of(server, &now) ||
	    !name_file(observer->resource, name, sizeof(name)))
		return;
	if (!read_remembered(observer->resource, &before))
		before.text[0] = '\0';
	if (strcmp(now.text, before.text) != 0 &&
	    small_file_write(DIRECTORY, name, now.text, strlen(now.text)) != 0)
		log_debug("The server's environment is not remembered");
}

#define FILES_WANTED 1000000

static void
describe_owner(const struct instance *instance, struct login_user *ret_user)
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

/*
 * Sets a resource limit. If root may not raise the hard limit, for example in a
 * container, the present hard limit is kept.
 */
static void
set_limit(int resource, rlim_t soft, rlim_t hard)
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
raise_limit(
    int resource, const struct login_limits *limits, enum login_limit which)
{
	struct rlimit now;

	if (getrlimit(resource, &now) == 0)
		set_limit(resource,
		    larger(now.rlim_cur, limits->soft[which].number),
		    larger(now.rlim_max, limits->hard[which].number));
}

static void
adopt_limit(
    int resource, const struct login_limits *limits, enum login_limit which)
{
	const struct login_value *soft = &limits->soft[which],
				 *hard = &limits->hard[which];
	struct rlimit now;

	if (getrlimit(resource, &now) == 0)
		set_limit(resource,
		    soft->rank > 0 ? soft->number : now.rlim_cur,
		    hard->rank > 0 ? hard->number : now.rlim_max);
}

/*
 * Raises the limit of open files. The soft limit is set to the hard limit,
 * because the server does not raise it itself.
 */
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
	set_limit(RLIMIT_NOFILE, wanted, wanted);
}

static void
drop_oom_protection(void)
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
environment_set_limits(const struct instance *instance)
{
	struct login_limits limits;
	struct login_user user;

	describe_owner(instance, &user);
	server_limits_read(&user, &limits);
	raise_files(&limits);
	raise_limit(RLIMIT_NPROC, &limits, LOGIN_NPROC);
	raise_limit(RLIMIT_MEMLOCK, &limits, LOGIN_MEMLOCK);
	adopt_limit(RLIMIT_STACK, &limits, LOGIN_STACK);
	adopt_limit(RLIMIT_CORE, &limits, LOGIN_CORE);
	drop_oom_protection();
}

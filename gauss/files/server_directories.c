/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/server_directories.h"

#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/conf_file.h"
#include "gauss/files/granted_directory.h"
#include "gauss/instance.h"
#include "gauss/owner_euid.h"
#include "lib/why.h"

/* Adds a configured directory to the list. A relative path is relative to the
 * data directory. */
static void
add(const struct instance *instance, const char *setting, const char *value,
    struct server_directory *named, unsigned *nnamed)
{
	struct server_directory *directory = &named[*nnamed];
	int n;

	if (value[0] == '\0')
		return;
	directory->setting = setting;
	if (value[0] == '/')
		n = snprintf(directory->path, PATH_MAX, "%s", value);
	else
		n = snprintf(directory->path, PATH_MAX, "%s/%s",
		    instance->datadir, value);
	*nnamed += n < PATH_MAX;
}

static unsigned
find_named(const struct instance *instance,
    struct server_directory ret_named[SERVER_DIRECTORIES_MAX])
{
	struct conf_setting settings[] = {
		{ .name = "unix_socket_directory" },
		{ .name = "log_directory" },
		{ .name = "audit_directory" },
		{ .name = "stats_temp_directory" },
	};
	char host[PATH_MAX];
	unsigned n = 0;

	if (!conf_file_read(instance, "postgresql.conf", settings,
		sizeof(settings) / sizeof(settings[0]), NULL))
		return 0;
	for (size_t i = 0; i < sizeof(settings) / sizeof(settings[0]); i++)
		add(instance, settings[i].name, settings[i].value, ret_named,
		    &n);
	/* gs_ctl refuses to start a server if PGHOST is not a directory. */
	if (server_environment_value(
		&instance->environment, "PGHOST", host, sizeof(host)) &&
	    host[0] == '/')
		add(instance, "PGHOST", host, ret_named, &n);
	return n;
}

unsigned
server_directories_missing(const struct instance *instance,
    struct server_directory ret_missing[SERVER_DIRECTORIES_MAX])
{
	unsigned nnamed = find_named(instance, ret_missing), n = 0;
	struct owner_euid guise;
	struct stat st;

	if (!owner_euid_take(instance, &guise))
		return 0;
	for (unsigned i = 0; i < nnamed; i++)
		if (stat(ret_missing[i].path, &st) != 0 && errno == ENOENT)
			ret_missing[n++] = ret_missing[i];
	owner_euid_drop(&guise);
	return n;
}

/* Returns 0 if the directory can be written or created, otherwise an errno.
 * Only root can read which directories it would create again. */
static int
try_access(const char *path)
{
	char head[PATH_MAX];

	strcpy(head, path);
	while (access(head, W_OK | X_OK) != 0) {
		char *slash = strrchr(head, '/');

		if (errno != ENOENT || slash == NULL)
			return errno;
		if (granted_directory_is_possible(head))
			break;
		*slash = '\0';
	}
	return 0;
}

bool
server_directories_are_usable(const struct instance *instance, struct why *why)
{
	static struct server_directory named[SERVER_DIRECTORIES_MAX];
	unsigned n = find_named(instance, named);

	for (unsigned i = 0; i < n; i++) {
		int error = try_access(named[i].path);

		if (error == 0)
			continue;
		why_set(why, "%s, which %s names, cannot be written: %s",
		    named[i].path, named[i].setting, strerror(error));
		return false;
	}
	return true;
}

void
server_directories_learn(const struct instance *instance, const char *resource)
{
	static struct server_directory named[SERVER_DIRECTORIES_MAX];
	unsigned n = find_named(instance, named);

	for (unsigned i = 0; i < n; i++)
		granted_directory_learn(instance, resource, named[i].path);
}

/*
 * Creates the missing components of the path as the owner, so that a link in it
 * cannot lead to where the owner has no access. Returns 0 or -errno; *ret_end
 * is the length of the path up to the component that failed.
 */
static int
make_as_owner(const struct instance *instance, char *path, size_t *ret_end)
{
	struct owner_euid guise;
	int error = 0;
	size_t n = 0;

	if (!owner_euid_take(instance, &guise))
		return -errno;
	do {
		char end;

		n += 1 + strcspn(path + n + 1, "/");
		end = path[n];
		path[n] = '\0';
		if (mkdir(path, S_IRWXU) != 0 && errno != EEXIST)
			error = -errno;
		path[n] = end;
	} while (error == 0 && path[n] != '\0');
	owner_euid_drop(&guise);
	*ret_end = n;
	return error;
}

/* Restores the first component for which the owner has no permission, if it is
 * on the list of granted_directory.h; make_as_owner() then creates the rest. */
static int
make_as_root(const struct instance *instance, const char *resource,
    const char *path, size_t end)
{
	char part[PATH_MAX];

	snprintf(part, sizeof(part), "%.*s", (int)end, path);
	return granted_directory_restore(instance, resource, part);
}

static int
make(const struct instance *instance, const char *resource, char *path)
{
	size_t end = 0; /* stays 0 if switching to the owner failed */
	int error = make_as_owner(instance, path, &end);

	if (error != -EACCES || end == 0 || geteuid() != 0)
		return error;
	error = make_as_root(instance, resource, path, end);
	return error == 0 ? make_as_owner(instance, path, &end) : error;
}

bool
server_directories_make(const struct instance *instance, const char *resource,
    struct server_directory *directory, struct why *why)
{
	int error = make(instance, resource, directory->path);

	if (error != 0)
		why_set(why,
		    "%.250s, which %s names, does not exist and cannot be "
		    "created: %s; if no other program uses it, create it for %s with mode 0700, and if a "
		    "boot removes it, add it to a file in /etc/tmpfiles.d",
		    directory->path, directory->setting, strerror(-error),
		    instance->owner);
	return error == 0;
}

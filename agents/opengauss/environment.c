/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "agents/opengauss/environment.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "agents/opengauss/observe.h"
#include "agents/opengauss/params.h"
#include "gauss/files/small_file.h"
#include "gauss/owner_euid.h"
#include "gauss/programs/server_environment.h"
#include "lib/log.h"

/* Where the server's environment is stored. The directory survives a reboot. */
#define DIRECTORY "/var/lib/gaussha"

static bool
name_file(const char *resource, char *ret_name, size_t size)
{
	return strchr(resource, '/') == NULL &&
	       snprintf(ret_name, size, "%s.environment", resource) < (int)size;
}

/* Reads the file as the owner, because it may be a link or source other
 * files. */
static bool
read_file(const struct instance *instance, const char *path,
    struct server_environment *ret_environment, char ret_gausshome[PATH_MAX])
{
	struct owner_euid guise;
	bool is_read;

	if (!owner_euid_take(instance, &guise))
		return false;
	is_read = server_environment_read(
	    path, instance->home, ret_environment, ret_gausshome, PATH_MAX);
	owner_euid_drop(&guise);
	return is_read;
}

static bool
is_same_directory(const char *a, const char *b)
{
	char real_a[PATH_MAX], real_b[PATH_MAX];

	return strcmp(a, b) == 0 ||
	       (realpath(a, real_a) != NULL && realpath(b, real_b) != NULL &&
		   strcmp(real_a, real_b) == 0);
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
	       is_same_directory(gausshome, instance->gausshome);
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
environment_find(struct observer *observer)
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
environment_remember(const struct observer *observer, pid_t server)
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

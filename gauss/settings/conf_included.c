/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/conf_included.h"

#include <errno.h>
#include <string.h>
#include <strings.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_change.h"
#include "gauss/settings/conf_file.h"
#include "lib/file.h"
#include "lib/tree.h"
#include "lib/why.h"

#define CONF   "postgresql.conf"
#define PARKED "pg_log/gaussha-included"

static char text[CONF_FILE_MAX], other[CONF_FILE_MAX];

const char *
conf_included_name(const struct instance *instance, const char *path)
{
	const size_t n = strlen(instance->datadir);

	return strncmp(path, instance->datadir, n) == 0 && path[n] == '/' &&
		       strstr(path + n, "/../") == NULL
		   ? path + n + 1
		   : NULL;
}

int
conf_included_write(
    const struct instance *instance, const char *name, const char *content)
{
	const char *directory = PATH_OF("%s/%.*s", instance->datadir,
	    (int)(file_basename(name) - name), name);
	char failed[PATH_MAX + 1];

	(void)owner_directories_make(instance, directory, failed);
	AS_OWNER_OR(instance, return -errno);
	return small_file_write(
	    directory, file_basename(name), content, strlen(content));
}

struct copying {
	const struct instance *instance;
	/* Directories, as for owner_file_read(). */
	const char *from, *to;
	/* Replace a file that exists in `to`. */
	bool replaces;
	bool ok;
	struct why *why;
};

/* An equal file is not written, because it may be a link. */
static int
copy_file(const struct copying *copying, const char *name)
{
	const char *to = PATH_OF("%s/%s", copying->to, name);
	ssize_t n = owner_file_read(copying->instance,
	    PATH_OF("%s/%s", copying->from, name), text, sizeof(text));

	if (n < 0)
		return n == -ENOENT ? 0 : (int)n;
	if (owner_file_read(copying->instance, to, other, sizeof(other)) >= 0 &&
	    (!copying->replaces || strcmp(text, other) == 0))
		return 0;
	return conf_included_write(copying->instance, to, text);
}

/* conf_walk() visits a line before it reads the file that the line includes. */
static void
copy_included(const struct conf_entry *entry, void *context)
{
	struct copying *copying = context;
	char path[PATH_MAX];
	const char *name = conf_entry_includes(entry, path)
			       ? conf_included_name(copying->instance, path)
			       : NULL;
	const int error = name == NULL ? 0 : copy_file(copying, name);

	if (error != 0)
		copying->ok = why_fail(copying->why,
		    "the included file %.300s cannot be copied: %s", name,
		    strerror(-error));
}

bool
conf_included_fetch(
    const struct instance *instance, const char *directory, struct why *why)
{
	struct copying copying = { instance, directory, ".", true, true, why };

	conf_walk(instance, CONF, copy_included, &copying);
	return copying.ok;
}

static void
respell_includes(char *line)
{
	static const char *const words[] = { "include ", "include_if_exists " };

	for (; *line != '\0'; line = strchrnul(line, '\n')) {
		line += strspn(line, " \t\r\n");
		for (size_t i = 0; i < sizeof(words) / sizeof(words[0]); i++)
			if (strncasecmp(line, words[i], strlen(words[i])) == 0)
				line[strlen(words[i]) - 1] = '\t';
	}
}

/* A parked file is not replaced: after a failed build, the data directory may
 * have the source's. */
bool
conf_included_park(
    const struct instance *instance, struct moment deadline, struct why *why)
{
	struct copying copying = { instance, ".", PARKED, false, true, why };
	int error = 0;

	conf_walk(instance, CONF, copy_included, &copying);
	if (!copying.ok ||
	    owner_file_read(instance, CONF, text, sizeof(text)) < 0)
		return copying.ok;
	strcpy(other, text);
	respell_includes(other);
	if (strcmp(other, text) != 0)
		error = conf_change_file(instance, CONF, text, other, deadline);
	return error == 0 ||
	       why_fail(why, CONF " cannot be changed: %s", strerror(-error));
}

bool
conf_included_return(const struct instance *instance, struct why *why)
{
	int error;

	if (!owner_file_exists(instance, PARKED))
		return true;
	if (!conf_included_fetch(instance, PARKED, why))
		return false;
	AS_OWNER_OR(instance, return owner_fail(why));
	error = tree_remove(OWNER_PATH(instance, PARKED));
	return error == 0 ||
	       why_fail(why, PARKED " cannot be deleted: %s", strerror(-error));
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/volumes.h"

#include <dirent.h>
#include <errno.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "gauss/decide_defect.h"
#include "gauss/files/unmounted.h"
#include "lib/why.h"

/* Links with other names are the administrator's, as to backups. */
static const char *const parts[] = { "pg_xlog", "base", "global", "pg_clog",
	"pg_csnlog", "pg_multixact", "pg_twophase", "pg_replslot", "pg_llog",
	"pg_location", "undo" };

/* parent is "" or ends with a slash. Returns false if there is no such
 * entry. */
static bool
describe(const char *datadir, const char *parent, const char *name,
    struct volume *ret_volume)
{
	char target[PATH_MAX];
	ssize_t n;

	snprintf(
	    ret_volume->name, sizeof(ret_volume->name), "%s%s", parent, name);
	if (snprintf(ret_volume->path, PATH_MAX, "%s/%s%s", datadir, parent,
		name) >= PATH_MAX)
		return false;
	n = readlink(ret_volume->path, target, sizeof(target) - 1);
	ret_volume->is_link = n > 0;
	ret_volume->is_tablespace = strcmp(parent, "pg_tblspc/") == 0;
	if (n <= 0)
		return errno == EINVAL;
	target[n] = '\0';
	if (target[0] != '/')
		return snprintf(ret_volume->path, PATH_MAX, "%s/%s%s", datadir,
			   parent, target) < PATH_MAX;
	strcpy(ret_volume->path, target);
	return true;
}

/* The server uses only entries that are named by an OID, and pgsql_tmp. */
static bool
is_used(const char *name)
{
	return name[strspn(name, "0123456789")] == '\0' ||
	       strcmp(name, "pgsql_tmp") == 0;
}

static void
each_link(const char *datadir, const char *parent,
    void (*visit)(const struct volume *volume, void *context), void *context)
{
	const struct dirent *entry;
	struct volume volume;
	char path[PATH_MAX + 16];
	DIR *directory;

	snprintf(path, sizeof(path), "%s/%s", datadir, parent);
	directory = opendir(path);
	if (directory == NULL)
		return;
	while ((entry = readdir(directory)) != NULL)
		if (entry->d_type != DT_DIR && is_used(entry->d_name) &&
		    describe(datadir, parent, entry->d_name, &volume) &&
		    volume.is_link)
			visit(&volume, context);
	closedir(directory);
}

void
volumes_each(const char *datadir,
    void (*visit)(const struct volume *volume, void *context), void *context)
{
	struct volume volume;

	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++)
		if (describe(datadir, "", parts[i], &volume))
			visit(&volume, context);
	if (describe(datadir, "", "base", &volume) && !volume.is_link)
		each_link(datadir, "base/", visit, context);
	each_link(datadir, "pg_tblspc/", visit, context);
}

bool
volumes_find_unmounted(const char *datadir, const char *fstab, const char *path,
    char ret_mount[PATH_MAX])
{
	char real[2 * PATH_MAX], own[PATH_MAX];

	unmounted_resolve(path, real, sizeof(real));
	return unmounted_find(fstab, real, ret_mount) &&
	       !(unmounted_find(fstab, datadir, own) &&
		   strcmp(own, ret_mount) == 0);
}

/* Returns what is wrong with the directory, or NULL. A tablespace has the
 * server's subdirectory from its creation on. */
static const char *
find_absence(const struct volume *volume)
{
	DIR *directory = opendir(volume->path);
	bool has_data = !volume->is_tablespace;
	const struct dirent *entry;

	if (directory == NULL && errno == EACCES)
		return "is closed to the database's user";
	if (directory == NULL)
		return errno == ENOENT || errno == ENOTDIR ? "is missing"
							   : NULL;
	while (!has_data && (entry = readdir(directory)) != NULL)
		has_data = fnmatch("PG_*", entry->d_name, 0) == 0 &&
			   strstr(entry->d_name, ".before-") == NULL;
	closedir(directory);
	return has_data ? NULL : "has no data";
}

struct search {
	const char *datadir, *fstab;
	struct defect *defect;
};

static void
examine(const struct volume *volume, void *context)
{
	const struct search *search = context;
	const char *absence = find_absence(volume);
	char mount[PATH_MAX];
	bool is_unmounted = volumes_find_unmounted(
	    search->datadir, search->fstab, volume->path, mount);
	struct why why;

	if (absence == NULL && !is_unmounted)
		return;
	why_set(&why, "the %s %s (%s) %s",
	    volume->is_tablespace ? "tablespace" : "directory", volume->path,
	    volume->name, absence != NULL ? absence : "is on the wrong disk");
	if (is_unmounted)
		why_set(&why, "%s: %s is in %s, but is not mounted", why.text,
		    mount, search->fstab);
	decide_defect_add(search->defect,
	    absence != NULL ? DEFECT_DIRECTORY : DEFECT_START, why.text);
}

void
volumes_examine(const char *datadir, const char *fstab, struct defect *defect)
{
	struct search search = { datadir, fstab, defect };

	volumes_each(datadir, examine, &search);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/tablespaces.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "gauss/files/kept_copy.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_file.h"
#include "lib/file.h"
#include "lib/tree.h"
#include "lib/why.h"

static bool
describe(
    const char *datadir, const char *oid, struct tablespace *ret_tablespace)
{
	struct tablespace *tablespace = ret_tablespace;
	const size_t own = strlen(datadir);
	char *location = tablespace->location;

	if (snprintf(tablespace->link, PATH_MAX, "%s/pg_tblspc/%s", datadir,
		oid) >= PATH_MAX)
		return false;
	if (!file_read_link(tablespace->link, location) || location[0] != '/')
		strcpy(location, tablespace->link);
	tablespace->is_outer =
	    strncmp(location, datadir, own) != 0 || location[own] != '/';
	return true;
}

bool
tablespaces_each(const struct instance *instance,
    bool (*visit)(
	const struct tablespace *tablespace, void *context, struct why *why),
    void *context, struct why *why)
{
	const char *path = OWNER_PATH(instance, "pg_tblspc");
	struct tablespace tablespace;

	AS_OWNER_OR(instance, return owner_fail(why));
	SCOPED_LISTING link = file_list(path);

	while (file_list_next(&link))
		if (isdigit((unsigned char)link.name[0]) &&
		    describe(instance->datadir, link.name, &tablespace) &&
		    !visit(&tablespace, context, why))
			return false;
	return link.error == 0 || link.error == ENOENT ||
	       why_fail(why, "%.300s cannot be read: %s", path,
		   strerror(link.error));
}

/* Returns NAME of PG_9.2_DATE_NAME, "" if the entry ends after the date, or
 * NULL.
 */
static const char *
name_in(const char *entry)
{
	int n = 0;

	if (sscanf(entry, "PG_%*[0-9.]_%*[0-9]%n", &n) != 0 || n == 0)
		return NULL;
	if (entry[n] == '\0')
		return "";
	return entry[n] == '_' ? entry + n + 1 : NULL;
}

/*
 * Counts the directories PG_9.2_DATE_NAME in location whose NAME is node_name,
 * or is not empty if node_name is NULL. Sets ret_path to the last one found.
 */
static unsigned
count_files(
    const char *location, const char *node_name, char ret_path[PATH_MAX])
{
	unsigned n = 0;

	DIRECTORY_EACH (entry, location) {
		const char *name = name_in(entry.name);

		n += name != NULL &&
		     (node_name == NULL ? name[0] != '\0'
					: strcmp(name, node_name) == 0) &&
		     snprintf(ret_path, PATH_MAX, "%s/%s", location,
			 entry.name) < PATH_MAX;
	}
	return n;
}

bool
tablespace_find_files(const struct tablespace *tablespace,
    const char *node_name, char ret_path[PATH_MAX])
{
	return node_name[0] != '\0' &&
	       count_files(tablespace->location, node_name, ret_path) > 0;
}

bool
tablespace_find_used_files(const struct tablespace *tablespace,
    const char *node_name, char ret_path[PATH_MAX])
{
	return tablespace_find_files(tablespace, node_name, ret_path) ||
	       count_files(tablespace->location, "", ret_path) > 0;
}

bool
tablespace_find_any_files(const struct tablespace *tablespace,
    const char *preferred, char ret_path[PATH_MAX])
{
	return tablespace_find_files(tablespace, preferred, ret_path) ||
	       count_files(tablespace->location, NULL, ret_path) == 1;
}

bool
tablespaces_node_name(const struct instance *instance,
    char ret_name[TABLESPACE_NAME_MAX], struct why *why)
{
	struct conf_setting name = { .name = TABLESPACE_NAME_SETTING };

	if (!conf_file_read(instance, "postgresql.conf", &name, 1, why))
		return false;
	snprintf(ret_name, TABLESPACE_NAME_MAX, "%.63s", name.value);
	return true;
}

/*
 * If the directory's name is too long, its beginning is cut off, because the
 * names of kept copies differ only at the end.
 */
const char *
tablespaces_private_name(
    const char *directory, char ret_name[TABLESPACE_NAME_MAX])
{
	const size_t most = TABLESPACE_NAME_MAX - sizeof(TABLESPACE_PRIVATE);
	const char *last = file_basename(directory);

	if (strlen(last) > most)
		last += strlen(last) - most;
	snprintf(ret_name, TABLESPACE_NAME_MAX, TABLESPACE_PRIVATE "%.*s",
	    (int)most, last);
	for (char *at = ret_name; *at != '\0'; at++)
		if (!isalnum((unsigned char)*at) && *at != '.' && *at != '-')
			*at = '_';
	return ret_name;
}

static bool
rename_durably(const char *from, const char *to, struct why *why)
{
	return file_rename_durably(from, to) ||
	       why_fail(why, "%.200s cannot be renamed to %.200s: %s", from, to,
		   strerror(errno));
}

bool
tablespace_move_files(
    const char *path, const char *location, const char *name, struct why *why)
{
	const char *entry = file_basename(path);

	return rename_durably(path,
	    PATH_OF("%s/%.*s%s", location, (int)(name_in(entry) - entry), entry,
		name),
	    why);
}

bool
tablespace_set_aside(const char *path, struct why *why)
{
	char kept[KEPT_DIRECTORY_MAX];

	kept_directory_name(path, (unsigned)time(NULL), kept);
	return rename_durably(path, kept, why);
}

struct tablespace_names {
	const char *from, *to;
};

bool
tablespaces_have_name(const struct instance *instance, const char *name)
{
	char path[PATH_MAX];

	AS_OWNER_OR(instance, return false);
	DIRECTORY_EACH (link, OWNER_PATH(instance, "pg_tblspc"))
		if (isdigit((unsigned char)link.name[0]) && name[0] != '\0' &&
		    count_files(PATH_OF("%s/pg_tblspc/%s", instance->datadir,
				    link.name),
			name, path) > 0)
			return true;
	return false;
}

static bool
rename_one(const struct tablespace *tablespace, void *context, struct why *why)
{
	const struct tablespace_names *names = context;
	char path[PATH_MAX];

	return tablespace_find_files(tablespace, names->to, path) ||
	       !tablespace_find_files(tablespace, names->from, path) ||
	       tablespace_move_files(
		   path, tablespace->location, names->to, why);
}

bool
tablespaces_rename(const struct instance *instance, const char *from,
    const char *to, struct why *why)
{
	struct tablespace_names names = { .from = from, .to = to };

	return tablespaces_each(instance, rename_one, &names, why);
}

static bool
adopt_one(const struct tablespace *tablespace, void *context, struct why *why)
{
	const struct tablespace_names *names = context;
	char path[PATH_MAX];

	return tablespace->is_outer ||
	       tablespace_find_files(tablespace, names->to, path) ||
	       !tablespace_find_any_files(tablespace, names->from, path) ||
	       tablespace_move_files(
		   path, tablespace->location, names->to, why);
}

bool
tablespaces_adopt_inner(
    const struct instance *instance, const char *name, struct why *why)
{
	char own[TABLESPACE_NAME_MAX] = "";
	struct tablespace_names names = { .from = own, .to = name };

	(void)tablespaces_node_name(instance, own, NULL);
	return tablespaces_each(instance, adopt_one, &names, why);
}

static bool
make_way(const struct tablespace *tablespace, void *context, struct why *why)
{
	const struct tablespace_names *names = context;
	char path[PATH_MAX];

	return !tablespace_find_files(tablespace, names->from, path) ||
	       !tablespace_find_files(tablespace, names->to, path) ||
	       tablespace_set_aside(path, why);
}

bool
tablespaces_make_way(const struct instance *instance, const char *private_name,
    const char *name, struct why *why)
{
	struct tablespace_names names = { .from = private_name, .to = name };

	return tablespaces_each(instance, make_way, &names, why);
}

/*
 * Deletes one tablespace's files that are stored under the pgxc_node_name
 * `name`. While a backup is unpacked, the link in pg_tblspc leads to
 * LOCATION/NAME, which is then deleted as a whole.
 */
static bool
remove_one(const struct tablespace *tablespace, void *name, struct why *why)
{
	char path[PATH_MAX];
	int error;

	if (strcmp(strrchr(tablespace->location, '/') + 1, name) == 0)
		strcpy(path, tablespace->location);
	else if (!tablespace_find_files(tablespace, name, path))
		return true;
	error = tree_remove(path);
	return error == 0 || why_fail(why, "%.300s cannot be deleted: %s", path,
				 strerror(-error));
}

bool
tablespaces_remove_private(const struct instance *instance, struct why *why)
{
	char name[TABLESPACE_NAME_MAX];

	(void)tablespaces_private_name(instance->datadir, name);
	return tablespaces_each(instance, remove_one, name, why);
}

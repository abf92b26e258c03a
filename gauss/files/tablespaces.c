/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/tablespaces.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "gauss/files/conf_file.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/text.h"
#include "lib/why.h"

static bool
describe(
    const char *datadir, const char *oid, struct tablespace *ret_tablespace)
{
	struct tablespace *tablespace = ret_tablespace;
	const size_t own = strlen(datadir);
	char *location = tablespace->location;
	ssize_t n;

	if (snprintf(tablespace->link, PATH_MAX, "%s/pg_tblspc/%s", datadir,
		oid) >= PATH_MAX)
		return false;
	n = readlink(tablespace->link, location, PATH_MAX - 1);
	location[n > 0 ? n : 0] = '\0';
	if (location[0] != '/')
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
	struct tablespace tablespace;
	const struct dirent *entry;
	char path[PATH_MAX + 16];
	struct owner_euid saved;
	DIR *links;
	bool ok;

	if (!owner_euid_switch(instance, &saved))
		return why_fail(why, "cannot act as the database's owner: %s",
		    strerror(errno));
	snprintf(path, sizeof(path), "%s/pg_tblspc", instance->datadir);
	links = opendir(path);
	ok = links != NULL || errno == ENOENT ||
	     why_fail(why, "%.300s cannot be read: %s", path, strerror(errno));
	while (ok && links != NULL && (entry = readdir(links)) != NULL)
		if (isdigit((unsigned char)entry->d_name[0]) &&
		    describe(instance->datadir, entry->d_name, &tablespace))
			ok = visit(&tablespace, context, why);
	if (links != NULL)
		closedir(links);
	owner_euid_restore(&saved);
	return ok;
}

/* The entry is PG_9.2_DATE_NAME.  Without a name it is that of any node. */
static bool
is_of_node(const char *entry, const char *node_name)
{
	int n = 0;

	if (sscanf(entry, "PG_%*[0-9.]_%*[0-9]%n", &n) != 0 || n == 0)
		return false;
	return entry[n] == '\0' ||
	       (entry[n] == '_' && strcmp(entry + n + 1, node_name) == 0);
}

bool
tablespace_find_files(const struct tablespace *tablespace,
    const char *node_name, char ret_path[PATH_MAX])
{
	DIR *location = opendir(tablespace->location);
	const struct dirent *entry;
	bool is_found = false;

	if (location == NULL)
		return false;
	while (!is_found && (entry = readdir(location)) != NULL)
		is_found = is_of_node(entry->d_name, node_name) &&
			   snprintf(ret_path, PATH_MAX, "%s/%s",
			       tablespace->location, entry->d_name) < PATH_MAX;
	closedir(location);
	return is_found;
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

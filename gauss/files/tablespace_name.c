/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/tablespace_name.h"

#include <ctype.h>
#include <dirent.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

bool
tablespace_name_is_valid(const char *text)
{
	size_t n = 0;

	while (
	    isgraph((unsigned char)text[n]) && strchr("/'\\", text[n]) == NULL)
		n++;
	return n > 0 && n < TABLESPACE_NAME_MAX && text[n] == '\0';
}

static DIR *
open_below(DIR *parent, const char *name)
{
	int fd =
	    openat(dirfd(parent), name, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	DIR *directory = fd < 0 ? NULL : fdopendir(fd);

	if (fd >= 0 && directory == NULL)
		close(fd);
	return directory;
}

/* Each database has a directory that is named by its OID. */
static bool
has_database(DIR *tablespace, const char *name)
{
	DIR *directory = open_below(tablespace, name);
	const struct dirent *entry;
	bool is_found = false;

	if (directory == NULL)
		return false;
	while (!is_found && (entry = readdir(directory)) != NULL)
		is_found = isdigit((unsigned char)entry->d_name[0]);
	closedir(directory);
	return is_found;
}

/* Returns NAME of PG_9.2_DATE_NAME, or NULL. */
static const char *
name_in(const char *entry)
{
	int n = 0;

	return sscanf(entry, "PG_%*[0-9.]_%*[0-9]_%n", &n) == 0 && n > 0 &&
		       tablespace_name_is_valid(entry + n)
		   ? entry + n
		   : NULL;
}

/* Leaves ret_other as it is if the tablespace is in order. */
static void
inspect_tablespace(
    DIR *tablespace, const char *name, char ret_other[TABLESPACE_NAME_MAX])
{
	char other[TABLESPACE_NAME_MAX] = "";
	const struct dirent *entry;

	while ((entry = readdir(tablespace)) != NULL) {
		const char *found = name_in(entry->d_name);

		if (found == NULL || !has_database(tablespace, entry->d_name))
			continue;
		if (strcmp(found, name) == 0)
			return;
		snprintf(other, sizeof(other), "%s", found);
	}
	if (other[0] != '\0')
		memcpy(ret_other, other, sizeof(other));
}

struct tablespace_name
tablespace_name_find(const char *datadir, const char *name)
{
	struct tablespace_name found = { 0 };
	const struct dirent *entry;
	char path[PATH_MAX + 16];
	DIR *links;

	snprintf(path, sizeof(path), "%s/pg_tblspc", datadir);
	links = opendir(path);
	if (links == NULL)
		return found;
	while ((entry = readdir(links)) != NULL) {
		DIR *tablespace;

		if (!isdigit((unsigned char)entry->d_name[0]))
			continue;
		found.has_tablespaces = true;
		tablespace = open_below(links, entry->d_name);
		if (tablespace == NULL)
			continue;
		inspect_tablespace(tablespace, name, found.other);
		closedir(tablespace);
	}
	closedir(links);
	return found;
}

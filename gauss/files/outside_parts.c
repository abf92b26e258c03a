/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/outside_parts.h"

#include <ctype.h>
#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/decide_overwrite.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/no_data.h"
#include "gauss/instance.h"
#include "gauss/markers/last_run.h"
#include "gauss/owner.h"
#include "lib/log.h"
#include "lib/moment.h"
#include "lib/text.h"
#include "lib/why.h"

#define SEPARATOR '\t'

/*
 * Reads a link's target if it is an absolute path, otherwise sets "". Relative
 * links are ignored, because gs_ctl build itself recreates links within the
 * data directory.
 */
static void
read_outward_link(const char *path, char ret_target[PATH_MAX])
{
	ssize_t n = readlink(path, ret_target, PATH_MAX - 1);

	ret_target[n > 0 && ret_target[0] == '/' ? n : 0] = '\0';
}

/* Lists the matches of a pattern below a directory; the caller frees them.
 * Returns false if the directory exists, but cannot be read. */
static bool
list_below(const char *directory, const char *pattern, glob_t *ret_found)
{
	char quoted[2 * PATH_MAX + NAME_MAX];
	size_t n = 0;

	*ret_found = (glob_t){ 0 };
	for (const char *p = directory; *p != '\0' && n < 2 * PATH_MAX; p++) {
		if (strchr("*?[\\", *p) != NULL)
			quoted[n++] = '\\';
		quoted[n++] = *p;
	}
	snprintf(quoted + n, sizeof(quoted) - n, "/%s", pattern);
	(void)glob(quoted, 0, NULL, ret_found);
	return faccessat(AT_FDCWD, directory, R_OK | X_OK, AT_EACCESS) == 0 ||
	       errno == ENOENT;
}

void
outside_parts_add_tablespace(struct last_run *last, const char *location)
{
	size_t n = strlen(last->tablespaces), own = strlen(last->directory);

	if (location[0] != '/' || strpbrk(location, "\t\n") != NULL ||
	    (strncmp(location, last->directory, own) == 0 &&
		location[own] == '/') ||
	    n + strlen(location) + 1 >= sizeof(last->tablespaces))
		return;
	if (n > 0)
		last->tablespaces[n++] = SEPARATOR;
	strcpy(last->tablespaces + n, location);
}

void
outside_parts_learn(struct last_run *last)
{
	char path[PATH_MAX + 16];
	glob_t links;

	snprintf(path, sizeof(path), "%s/pg_xlog", last->directory);
	read_outward_link(path, last->wal);
	last->tablespaces[0] = '\0';
	(void)list_below(last->directory, "pg_tblspc/[0-9]*", &links);
	for (size_t i = 0; i < links.gl_pathc; i++) {
		read_outward_link(links.gl_pathv[i], path);
		outside_parts_add_tablespace(last, path);
	}
	globfree(&links);
}

static bool
has_changed_since(const char *path, const struct timespec *since)
{
	struct stat st;

	return stat(path, &st) == 0 &&
	       !moment_time_is_later(*since, st.st_mtim);
}

bool
outside_parts_have_changed(const char *directory, const struct timespec *since)
{
	static const char *const patterns[] = { "pg_xlog/", "pg_tblspc/",
		"pg_tblspc/*/", "pg_tblspc/*/PG_*/", "pg_tblspc/*/PG_*/*/" };
	bool has_changed = false;

	for (size_t i = 0; i < sizeof(patterns) / sizeof(patterns[0]); i++) {
		glob_t found;

		(void)list_below(directory, patterns[i], &found);
		for (size_t j = 0; j < found.gl_pathc; j++)
			has_changed |=
			    has_changed_since(found.gl_pathv[j], since);
		globfree(&found);
	}
	return has_changed;
}

/*
 * Checks whether a WAL or tablespace directory has data. The names of WAL files
 * and of the directories of databases begin with a digit.
 */
static enum content
content_of(const char *part)
{
	glob_t found;
	bool is_empty =
	    list_below(part, "[0-9]*", &found) && found.gl_pathc == 0;

	globfree(&found);
	return is_empty ? CONTENT_NONE : CONTENT_UNPROVEN;
}

static bool
keep_part(const char *part, unsigned time_s, struct why *why)
{
	const struct overwrite_facts facts = { .content = content_of(part),
		.can_keep = true };
	char real[PATH_MAX], kept[KEPT_DIRECTORY_MAX];

	if (decide_overwrite(&facts) == OVERWRITE_ALLOWED)
		return true;
	if (realpath(part, real) != NULL) {
		kept_directory_name(real, time_s, kept);
		if (rename(real, kept) == 0) {
			log_warning(
			    "A part of the former data is kept in %s", kept);
			/*
			 * Recreate the directory, because the path `part` may
			 * be a link to it.
			 */
			(void)mkdir(real, 0700);
			return true;
		}
	}
	return why_fail(why,
	    "%.300s has files of the former data: move them away, then the database is built anew. It cannot be renamed: %s",
	    part, strerror(errno));
}

/*
 * Sets aside only the tablespace's files under node_name, because other servers
 * on this host may use the same location under their own names.
 */
static bool
keep_tablespace(const char *location, const char *node_name, unsigned time_s,
    struct why *why)
{
	char pattern[NAME_MAX];
	bool is_kept = true;
	glob_t found;

	snprintf(pattern, sizeof(pattern), "PG_*_?????????_%s", node_name);
	(void)list_below(location, pattern, &found);
	for (size_t i = 0; is_kept && i < found.gl_pathc; i++)
		is_kept = keep_part(found.gl_pathv[i], time_s, why);
	globfree(&found);
	return is_kept;
}

bool
outside_parts_keep(const struct last_run *last, const char *node_name,
    unsigned time_s, struct why *why)
{
	char location[PATH_MAX];
	size_t n;

	for (const char *p = last->tablespaces; *p != '\0';
	     p += n + (p[n] != '\0')) {
		n = (size_t)(strchrnul(p, SEPARATOR) - p);
		snprintf(location, sizeof(location), "%.*s", (int)n, p);
		if (!keep_tablespace(location, node_name, time_s, why))
			return false;
	}
	return last->wal[0] == '\0' || keep_part(last->wal, time_s, why);
}

#define LOGS   "pg_log"
#define PARKED LOGS "/gaussha-links"

/*
 * Moves a link by creating a new one and removing the old one. rename() would
 * fail if pg_log is on another file system. Returns 0 or -errno.
 */
static int
move_link(int data_fd, const char *from, const char *to)
{
	char target[PATH_MAX];
	ssize_t n = readlinkat(data_fd, from, target, sizeof(target) - 1);

	if (n < 0)
		return -errno;
	target[n] = '\0';
	return symlinkat(target, data_fd, to) == 0 &&
		       unlinkat(data_fd, from, 0) == 0
		   ? 0
		   : -errno;
}

static int
park_link(int data_fd, const char *name, const char *parked)
{
	struct stat st;

	if (no_data_is_own_name(name) ||
	    fstatat(data_fd, name, &st, AT_SYMLINK_NOFOLLOW) != 0 ||
	    !S_ISLNK(st.st_mode) || fstatat(data_fd, name, &st, 0) != 0 ||
	    !S_ISDIR(st.st_mode))
		return 0;
	(void)mkdirat(data_fd, LOGS, 0700);
	(void)mkdirat(data_fd, PARKED, 0700);
	(void)unlinkat(data_fd, parked, 0);
	return move_link(data_fd, name, parked);
}

static int
restore_link(int data_fd, const char *name, const char *parked)
{
	return strcmp(name, ".") == 0 || strcmp(name, "..") == 0
		   ? 0
		   : move_link(data_fd, parked, name);
}

/* Calls move for each entry of a subdirectory, also after a failure. */
static bool
move_links(const struct instance *instance, const char *subdirectory,
    int (*move)(int data_fd, const char *name, const char *parked),
    struct why *why)
{
	char path[PATH_MAX + sizeof(PARKED)];
	const struct dirent *entry;
	struct owner_euid saved_ids;
	bool is_done = true;
	DIR *entries;
	int data_fd;

	if (!owner_euid_switch(instance, &saved_ids))
		return why_fail(why,
		    "%.300s cannot be read with its owner's rights",
		    instance->datadir);
	snprintf(path, sizeof(path), "%s/%s", instance->datadir, subdirectory);
	data_fd = open(instance->datadir, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	entries = opendir(path);
	while (entries != NULL && (entry = readdir(entries)) != NULL) {
		int error;

		snprintf(path, sizeof(path), PARKED "/%s", entry->d_name);
		error = move(data_fd, entry->d_name, path);
		if (error == 0)
			continue;
		why_set(why,
		    "the link %.100s cannot be moved between %.200s and its " PARKED
		    ": %s",
		    entry->d_name, instance->datadir, strerror(-error));
		is_done = false;
	}
	if (entries != NULL)
		closedir(entries);
	if (data_fd >= 0)
		close(data_fd);
	owner_euid_restore(&saved_ids);
	return is_done;
}

bool
outside_links_park(const struct instance *instance, struct why *why)
{
	return move_links(instance, ".", park_link, why);
}

bool
outside_links_return(const struct instance *instance, struct why *why)
{
	return move_links(instance, PARKED, restore_link, why);
}

bool
outside_parts_is_node_name(const char *text)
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

/*
 * Returns true if the subdirectory `name` of a tablespace has a database's
 * files, which are in a directory named by the database's OID.
 */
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
		       outside_parts_is_node_name(entry + n)
		   ? entry + n
		   : NULL;
}

/* Sets ret_other if the tablespace has files only under another node name. */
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
		if (strncmp(found, TABLESPACE_PRIVATE,
			strlen(TABLESPACE_PRIVATE)) != 0)
			TEXT_COPY(other, found);
	}
	if (other[0] != '\0')
		memcpy(ret_other, other, sizeof(other));
}

struct tablespace_name
outside_parts_find_node_name(const char *datadir, const char *name)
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

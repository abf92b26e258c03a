/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/wal_archive.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "ocf/why.h"

#define FILE_BYTES  (UINT64_C(16) * 1024 * 1024)
#define NAME_DIGITS 24
#define READY       ".ready"
#define DONE        ".done"

/* Parses the name of a status file: 8 digits for the timeline, and 8 each for
 * the upper and lower part of the position, the latter in units of files. */
static bool
parse_name(const char *name, const char *suffix, struct lsn *ret_begin)
{
	uint32_t timeline, upper, lower;

	if (strspn(name, "0123456789ABCDEF") != NAME_DIGITS ||
	    strcmp(name + NAME_DIGITS, suffix) != 0 ||
	    sscanf(name, "%8" SCNx32 "%8" SCNx32 "%8" SCNx32, &timeline, &upper,
		&lower) != 3)
		return false;
	ret_begin->bytes = ((uint64_t)upper << 32) + lower * FILE_BYTES;
	return true;
}

static DIR *
open_status(const struct instance *instance)
{
	char path[PATH_MAX + 32];

	snprintf(
	    path, sizeof(path), "%s/pg_xlog/archive_status", instance->datadir);
	return opendir(path);
}

static uint32_t
age_s(int directory_fd, const char *name)
{
	struct stat st;
	time_t now = time(NULL);

	if (fstatat(directory_fd, name, &st, AT_SYMLINK_NOFOLLOW) != 0 ||
	    st.st_mtime >= now)
		return 0;
	return (uint32_t)(now - st.st_mtime);
}

bool
wal_archive_observe(const struct instance *instance, struct lsn end,
    struct wal_archive *ret_archive)
{
	DIR *directory = open_status(instance);
	const struct dirent *entry;
	struct lsn begin;

	if (directory == NULL)
		return false;
	*ret_archive = (struct wal_archive){
		.from = { end.bytes - end.bytes % FILE_BYTES },
	};
	while ((entry = readdir(directory)) != NULL) {
		if (!parse_name(entry->d_name, READY, &begin))
			continue;
		ret_archive->nwaiting++;
		if (lsn_cmp(begin, ret_archive->from) >= 0)
			continue;
		ret_archive->from = begin;
		ret_archive->late_s = age_s(dirfd(directory), entry->d_name);
	}
	closedir(directory);
	return true;
}

/* Renames the mark, and sets its time to now: the file's wait begins here. */
static bool
mark(int directory_fd, const char *name, const char *suffix)
{
	char to[NAME_MAX + 1];

	snprintf(to, sizeof(to), "%.*s%s", NAME_DIGITS, name, suffix);
	return renameat(directory_fd, name, directory_fd, to) == 0 &&
	       utimensat(directory_fd, to, NULL, 0) == 0;
}

/* Changes the mark of one file if it is wrong. Returns false on an error. */
static bool
correct(int directory_fd, const char *name, struct lsn from, struct lsn end)
{
	struct lsn begin;

	if (parse_name(name, DONE, &begin))
		return lsn_cmp(begin, from) < 0 ||
		       begin.bytes + FILE_BYTES > end.bytes ||
		       mark(directory_fd, name, READY);
	if (parse_name(name, READY, &begin))
		return lsn_cmp(begin, from) >= 0 ||
		       mark(directory_fd, name, DONE);
	return true;
}

bool
wal_archive_resume(const struct instance *instance, struct lsn from,
    struct lsn end, struct why *why)
{
	DIR *directory = open_status(instance);
	const struct dirent *entry;
	bool ok = directory != NULL;

	/* The server itself removes marks meanwhile. */
	while (ok && (entry = readdir(directory)) != NULL)
		ok = correct(dirfd(directory), entry->d_name, from, end) ||
		     errno == ENOENT;
	if (!ok)
		why_set(why,
		    "the WAL files to archive cannot be marked in pg_xlog/archive_status: %s",
		    strerror(errno));
	if (directory != NULL)
		closedir(directory);
	return ok;
}

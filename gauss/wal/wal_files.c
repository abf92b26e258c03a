/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/wal/wal_files.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "lib/why.h"

#define NAME_DIGITS 24
#define STATUS      "pg_xlog/archive_status"
#define READY       ".ready"
#define DONE        ".done"

/*
 * The offset at which the header of a WAL page stores the page's WAL position.
 */
#define PAGE_ADDRESS_AT 8

struct lsn
wal_archive_file_begin(struct lsn position)
{
	return (struct lsn){ position.bytes -
			     position.bytes % WAL_ARCHIVE_FILE_BYTES };
}

/* A name has 8 digits for the timeline, and 8 each for the upper and lower part
 * of the position, the latter in units of files. */
bool
wal_archive_parse_name(
    const char *name, const char *suffix, struct lsn *ret_begin)
{
	uint32_t timeline, upper, lower;

	if (strspn(name, "0123456789ABCDEF") != NAME_DIGITS ||
	    strcmp(name + NAME_DIGITS, suffix) != 0 ||
	    sscanf(name, "%8" SCNx32 "%8" SCNx32 "%8" SCNx32, &timeline, &upper,
		&lower) != 3)
		return false;
	ret_begin->bytes =
	    ((uint64_t)upper << 32) + lower * WAL_ARCHIVE_FILE_BYTES;
	return true;
}

const char *
wal_archive_name(struct lsn position, char ret_name[WAL_ARCHIVE_NAME_MAX])
{
	snprintf(ret_name, WAL_ARCHIVE_NAME_MAX,
	    "00000001%08" PRIX32 "%08" PRIX32, (uint32_t)(position.bytes >> 32),
	    (uint32_t)((uint32_t)position.bytes / WAL_ARCHIVE_FILE_BYTES));
	return ret_name;
}

static DIR *
open_directory(const struct instance *instance, const char *name)
{
	char path[PATH_MAX + 32];

	snprintf(path, sizeof(path), "%s/%s", instance->datadir, name);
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
	DIR *directory = open_directory(instance, STATUS);
	const struct dirent *entry;
	struct lsn begin;

	if (directory == NULL)
		return false;
	*ret_archive = (struct wal_archive){
		.from = wal_archive_file_begin(end),
	};
	while ((entry = readdir(directory)) != NULL) {
		if (!wal_archive_parse_name(entry->d_name, READY, &begin))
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

/*
 * Returns true if the file contains the WAL from `begin` on. Checks the
 * position in its first page, because a recycled file has a new name but still
 * its old WAL.
 */
static bool
has_own_wal(int directory_fd, const char *name, struct lsn begin)
{
	int fd = openat(directory_fd, name, O_RDONLY | O_NONBLOCK | O_CLOEXEC);
	uint64_t address = 0;
	ssize_t n;

	if (fd < 0)
		return false;
	n = pread(fd, &address, sizeof(address), PAGE_ADDRESS_AT);
	close(fd);
	return n == (ssize_t)sizeof(address) && address == begin.bytes;
}

bool
wal_archive_has_file(const struct instance *instance, struct lsn begin)
{
	char name[WAL_ARCHIVE_NAME_MAX], path[PATH_MAX + 64];
	struct owner_euid saved_ids;
	bool has_it;

	snprintf(path, sizeof(path), "%s/pg_xlog/%s", instance->datadir,
	    wal_archive_name(begin, name));
	if (!owner_euid_switch(instance, &saved_ids))
		return false;
	has_it = has_own_wal(AT_FDCWD, path, begin);
	owner_euid_restore(&saved_ids);
	return has_it;
}

struct lsn
wal_archive_oldest(const struct instance *instance, struct lsn end)
{
	DIR *files = open_directory(instance, "pg_xlog");
	struct lsn oldest = wal_archive_file_begin(end);
	char name[WAL_ARCHIVE_NAME_MAX];

	if (files == NULL)
		return oldest;
	while (oldest.bytes > WAL_ARCHIVE_FILE_BYTES) {
		struct lsn before = { oldest.bytes - WAL_ARCHIVE_FILE_BYTES };

		if (!has_own_wal(
			dirfd(files), wal_archive_name(before, name), before))
			break;
		oldest = before;
	}
	closedir(files);
	return oldest;
}

/* Renames a file's status from .ready to .done or back, if it has one. */
static bool
mark_file(int status_fd, const char *name, const char *old, const char *new)
{
	char from[NAME_DIGITS + 8], to[NAME_DIGITS + 8];

	snprintf(from, sizeof(from), "%.*s%s", NAME_DIGITS, name, old);
	snprintf(to, sizeof(to), "%.*s%s", NAME_DIGITS, name, new);
	return renameat(status_fd, from, status_fd, to) == 0 || errno == ENOENT;
}

/*
 * Makes the server archive a WAL file, by renaming its status file to
 * NAME.ready or creating that. A standby has no status file for a WAL file
 * whose end it did not stream, as after a restart or a rebuild. The status
 * file's time shows since when the WAL file has been waiting.
 */
static bool
mark_ready(int status_fd, const char *name)
{
	char ready[NAME_DIGITS + 8];
	int fd;

	snprintf(ready, sizeof(ready), "%.*s" READY, NAME_DIGITS, name);
	if (!mark_file(status_fd, name, DONE, READY))
		return false;
	fd = openat(status_fd, ready,
	    O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC,
	    S_IRUSR | S_IWUSR);
	return fd >= 0 && close(fd) == 0;
}

/*
 * Marks one file of pg_xlog as archived if it begins before `from`, and
 * otherwise as waiting to be archived if it is complete at `end`. Returns false
 * on an error.
 */
static bool
correct_status(int status_fd, const char *name, struct lsn from, struct lsn end)
{
	struct lsn begin;

	if (!wal_archive_parse_name(name, "", &begin))
		return true;
	if (lsn_cmp(begin, from) < 0)
		return mark_file(status_fd, name, READY, DONE);
	return begin.bytes + WAL_ARCHIVE_FILE_BYTES > end.bytes ||
	       mark_ready(status_fd, name);
}

bool
wal_archive_resume(const struct instance *instance, struct lsn from,
    struct lsn end, struct why *why)
{
	DIR *status = open_directory(instance, STATUS);
	DIR *files =
	    status == NULL ? NULL : open_directory(instance, "pg_xlog");
	const struct dirent *entry;
	bool ok = files != NULL;

	while (ok && (entry = readdir(files)) != NULL)
		ok = correct_status(dirfd(status), entry->d_name, from, end);
	if (!ok)
		why_set(why,
		    "the WAL files to archive cannot be marked in " STATUS
		    ": %s",
		    strerror(errno));
	if (files != NULL)
		closedir(files);
	if (status != NULL)
		closedir(status);
	return ok;
}

bool
wal_archived_directory(const char *command, char ret_directory[PATH_MAX])
{
	const char *end = strstr(command, "/%f"), *begin = end;

	if (end == NULL)
		return false;
	while (begin > command && strchr(" \t\"'<>=", begin[-1]) == NULL)
		begin--;
	if (begin == end || begin[0] != '/' || end - begin >= PATH_MAX)
		return false;
	snprintf(ret_directory, PATH_MAX, "%.*s", (int)(end - begin), begin);
	return true;
}

int
wal_archived_note_promotion(
    const char *directory, time_t time, uint64_t term, struct lsn fork)
{
	char name[96], text[2];

	snprintf(name, sizeof(name),
	    STORAGE_PREFIX_PROMOTED "%lld-term-%" PRIu64 "-at-%016" PRIX64,
	    (long long)time, term, fork.bytes);
	return small_file_read_head(directory, name, text, sizeof(text)) >= 0
		   ? 0
		   : small_file_write(directory, name, "", 0);
}

#define FILE_MB 16
#define MB      (1024 * 1024)

void
wal_usage_observe(const struct instance *instance, struct wal_usage *ret_kept)
{
	char path[PATH_MAX + 16];
	const struct dirent *entry;
	struct statvfs st;
	DIR *directory;

	snprintf(path, sizeof(path), "%s/pg_xlog", instance->datadir);
	if (statvfs(path, &st) != 0)
		return;
	ret_kept->free_mb =
	    (uint32_t)((uint64_t)st.f_bavail * st.f_frsize / MB);
	directory = opendir(path);
	if (directory == NULL)
		return;
	while ((entry = readdir(directory)) != NULL)
		if (strspn(entry->d_name, "0123456789ABCDEF") == NAME_DIGITS &&
		    entry->d_name[NAME_DIGITS] == '\0')
			ret_kept->mb += FILE_MB;
	closedir(directory);
}

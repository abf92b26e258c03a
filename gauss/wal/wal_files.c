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

#define NOTE          ".gaussha-restored-"
#define NOTE_TARGET   "-to-"
#define FILES_AT_ONCE 4096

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

bool
wal_archived_destination(
    const char *dest, const char *command, char ret_directory[PATH_MAX])
{
	if (dest[0] == '\0')
		return wal_archived_directory(command, ret_directory);
	return dest[0] == '/' &&
	       snprintf(ret_directory, PATH_MAX, "%s", dest) < PATH_MAX;
}

/*
 * Parses the name of an archived WAL file. It may have the suffix of a
 * compressor, because an archive_command may compress the files.
 */
static bool
parse_archived_name(const char *name, struct lsn *ret_begin)
{
	static const char *const suffixes[] = { "", ".gz", ".bz2", ".xz",
		".zst", ".lz4" };

	for (size_t i = 0; i < sizeof(suffixes) / sizeof(suffixes[0]); i++)
		if (wal_archive_parse_name(name, suffixes[i], ret_begin))
			return ret_begin->bytes != 0;
	return false;
}

/*
 * Fills in *ret_file for an entry of the archive. Returns false unless it is a
 * WAL file or the empty file that records a restore.
 */
static bool
describe_archived(
    int directory_fd, const char *name, struct archived_file *ret_file)
{
	struct stat st;

	*ret_file = (struct archived_file){ 0 };
	if (strncmp(name, NOTE, strlen(NOTE)) == 0) {
		char *rest;

		ret_file->time =
		    (time_t)strtoll(name + strlen(NOTE), &rest, 10);
		if (strncmp(rest, NOTE_TARGET, strlen(NOTE_TARGET)) == 0)
			ret_file->target = (time_t)strtoll(
			    rest + strlen(NOTE_TARGET), NULL, 10);
		return true;
	}
	if (!parse_archived_name(name, &ret_file->begin))
		return false;
	if (fstatat(directory_fd, name, &st, 0) == 0)
		ret_file->time = st.st_mtime;
	return true;
}

static bool
add_archived(struct archived_wal *archive, const struct archived_file *file)
{
	if (archive->n % FILES_AT_ONCE == 0) {
		struct archived_file *files = reallocarray(
		    archive->files, archive->n + FILES_AT_ONCE, sizeof(*file));

		if (files == NULL)
			return false;
		archive->files = files;
	}
	archive->files[archive->n++] = *file;
	return true;
}

static int
compare_archived(const void *a, const void *b)
{
	const struct archived_file *one = a, *other = b;

	return lsn_cmp(one->begin, other->begin);
}

/*
 * Sets the member `displaced` in the entries that record restores, which come
 * first in the sorted list.
 */
static void
note_displaced(DIR *directory, struct archived_wal *archive)
{
	const struct dirent *entry;
	struct stat st;

	if (archive->files[0].begin.bytes != 0)
		return;
	rewinddir(directory);
	while ((entry = readdir(directory)) != NULL) {
		if (strspn(entry->d_name, "0123456789ABCDEF") != NAME_DIGITS ||
		    entry->d_name[NAME_DIGITS] != '.' ||
		    fstatat(dirfd(directory), entry->d_name, &st, 0) != 0)
			continue;
		for (struct archived_file *note = archive->files;
		     note < archive->files + archive->n &&
		     note->begin.bytes == 0;
		     note++)
			if (st.st_mtime <= note->time &&
			    st.st_mtime > note->displaced)
				note->displaced = st.st_mtime;
	}
}

static bool
list_archive(const char *path, struct archived_wal *archive)
{
	DIR *directory = opendir(path);
	bool ok = directory != NULL;
	struct archived_file file;

	while (ok) {
		const struct dirent *entry;

		errno = 0;
		entry = readdir(directory);
		if (entry == NULL) {
			ok = errno == 0;
			break;
		}
		if (describe_archived(dirfd(directory), entry->d_name, &file))
			ok = add_archived(archive, &file);
	}
	if (ok && archive->n > 0) {
		qsort(
		    archive->files, archive->n, sizeof(file), compare_archived);
		note_displaced(directory, archive);
	}
	if (directory != NULL)
		closedir(directory);
	return ok;
}

bool
wal_archived_read(const struct instance *instance, const char *directory,
    struct archived_wal *ret_archive)
{
	struct owner_euid saved_ids;
	bool ok;

	*ret_archive = (struct archived_wal){ 0 };
	if (!owner_euid_switch(instance, &saved_ids))
		return false;
	ok = list_archive(directory, ret_archive);
	owner_euid_restore(&saved_ids);
	if (!ok)
		wal_archived_done(ret_archive);
	return ok;
}

void
wal_archived_done(struct archived_wal *archive)
{
	free(archive->files);
	*archive = (struct archived_wal){ 0 };
}

int
wal_archived_note_target(const struct instance *instance, const char *directory,
    time_t restore_s, time_t target_s)
{
	struct owner_euid saved_ids;
	char name[80];
	int error;

	snprintf(name, sizeof(name), NOTE "%lld" NOTE_TARGET "%lld",
	    (long long)restore_s, (long long)target_s);
	if (!owner_euid_switch(instance, &saved_ids))
		return -errno;
	error = small_file_write(directory, name, "", 0);
	owner_euid_restore(&saved_ids);
	return error;
}

bool
wal_archived_is_empty(const struct archived_wal *archive)
{
	return archive->n == 0 ||
	       archive->files[archive->n - 1].begin.bytes == 0;
}

void
wal_archived_find_gap(
    const struct archived_wal *archive, struct archived_gap *ret_gap)
{
	*ret_gap = (struct archived_gap){ 0 };
	for (size_t i = 1; i < archive->n; i++) {
		struct lsn before = archive->files[i - 1].begin;
		struct lsn wanted = { before.bytes + WAL_ARCHIVE_FILE_BYTES };
		struct lsn found = archive->files[i].begin;

		if (before.bytes == 0 || lsn_cmp(found, wanted) <= 0)
			continue;
		ret_gap->nmissing =
		    (found.bytes - wanted.bytes) / WAL_ARCHIVE_FILE_BYTES;
		(void)wal_archive_name(wanted, ret_gap->first);
		(void)wal_archive_name(found, ret_gap->next);
	}
}

time_t
wal_archived_restore_after(const struct archived_wal *archive, time_t time)
{
	time_t first = 0;

	for (size_t i = 0; i < archive->n; i++) {
		const struct archived_file *file = &archive->files[i];

		if (file->begin.bytes == 0 && file->time > time &&
		    (first == 0 || file->time < first))
			first = file->time;
	}
	return first;
}

size_t
wal_archived_count_beyond(
    const struct archived_wal *archive, struct lsn end, time_t until)
{
	const struct lsn last = wal_archive_file_begin(end);
	time_t since = 0;
	size_t n = 0;

	for (size_t i = 0; i < archive->n; i++) {
		const struct archived_file *file = &archive->files[i];

		if (file->begin.bytes == 0)
			continue;
		if (lsn_cmp(file->begin, last) < 0)
			since = file->time;
		else if (lsn_cmp(file->begin, last) > 0)
			n += file->time >= since && file->time < until;
	}
	return n;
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

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/archived_wal.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/owner_euid.h"

#define NOTE          ".gaussha-restored-"
#define FILES_AT_ONCE 4096

bool
archived_wal_directory(const char *command, char ret_directory[PATH_MAX])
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

/* A site may compress the files in its archive. */
static bool
parse_name(const char *name, struct lsn *ret_begin)
{
	static const char *const suffixes[] = { "", ".gz", ".bz2", ".xz",
		".zst", ".lz4" };

	for (size_t i = 0; i < sizeof(suffixes) / sizeof(suffixes[0]); i++)
		if (wal_archive_parse_name(name, suffixes[i], ret_begin))
			return ret_begin->bytes != 0;
	return false;
}

/* Returns false for all other files of the directory. */
static bool
describe(int directory_fd, const char *name, struct archived_file *ret_file)
{
	struct stat st;

	*ret_file = (struct archived_file){ 0 };
	if (strncmp(name, NOTE, strlen(NOTE)) == 0) {
		ret_file->time = (time_t)strtoll(name + strlen(NOTE), NULL, 10);
		return true;
	}
	if (!parse_name(name, &ret_file->begin))
		return false;
	if (fstatat(directory_fd, name, &st, 0) == 0)
		ret_file->time = st.st_mtime;
	return true;
}

static bool
add(struct archived_wal *archive, const struct archived_file *file)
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

static bool
list(const char *path, struct archived_wal *archive)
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
		if (describe(dirfd(directory), entry->d_name, &file))
			ok = add(archive, &file);
	}
	if (directory != NULL)
		closedir(directory);
	return ok;
}

static int
compare(const void *a, const void *b)
{
	const struct archived_file *one = a, *other = b;

	return lsn_cmp(one->begin, other->begin);
}

bool
archived_wal_read(const struct instance *instance, const char *directory,
    struct archived_wal *ret_archive)
{
	struct owner_euid guise;
	bool ok;

	*ret_archive = (struct archived_wal){ 0 };
	if (!owner_euid_take(instance, &guise))
		return false;
	ok = list(directory, ret_archive);
	owner_euid_drop(&guise);
	if (!ok)
		archived_wal_done(ret_archive);
	else if (ret_archive->n > 0)
		qsort(ret_archive->files, ret_archive->n,
		    sizeof(ret_archive->files[0]), compare);
	return ok;
}

void
archived_wal_done(struct archived_wal *archive)
{
	free(archive->files);
	*archive = (struct archived_wal){ 0 };
}

bool
archived_wal_is_empty(const struct archived_wal *archive)
{
	return archive->n == 0 ||
	       archive->files[archive->n - 1].begin.bytes == 0;
}

void
archived_wal_find_gap(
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
archived_wal_restore_after(const struct archived_wal *archive, time_t time)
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
archived_wal_count_beyond(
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

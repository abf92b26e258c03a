/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_gap.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/terminal/output.h"
#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/wal/wal_verify.h"

/*
 * A file's header, and that of its first record, which has a checksum and the
 * position of the preceding record.
 */
#define HEAD_BYTES 72
#define PATH_SIZE  (PATH_MAX + 64)

struct gap_source {
	const struct instance *owner;
	const char *archive;
	char own[PATH_MAX + 16]; /* pg_xlog */
};

/* Returns the position of the first file in pg_xlog, or 0. */
static struct lsn
find_own_first(const struct gap_source *source)
{
	struct lsn first = { 0 }, begin;
	const struct dirent *entry;
	DIR *files = opendir(source->own);

	if (files == NULL)
		return first;
	while ((entry = readdir(files)) != NULL)
		if (wal_archive_parse_name(entry->d_name, "", &begin) &&
		    (first.bytes == 0 || lsn_cmp(begin, first) < 0))
			first = begin;
	closedir(files);
	return first;
}

/*
 * The node's WAL must lead up to the archive's file after the gap. Otherwise it
 * may belong to another history.
 */
static bool
leads_to(const struct gap_source *source, const struct archived_file *next)
{
	char own[HEAD_BYTES + 1], archived[HEAD_BYTES + 1];

	return small_file_read_head(
		   source->own, next->name, own, sizeof(own)) == HEAD_BYTES &&
	       small_file_read_head(source->archive, next->name, archived,
		   sizeof(archived)) == HEAD_BYTES &&
	       memcmp(own, archived, HEAD_BYTES) == 0;
}

/*
 * Writes the file with the given time, by which it belongs to a history. The
 * server may recycle its file meanwhile, but renames it first.
 */
static bool
write_copy(
    const struct gap_source *source, const char *name, int to, time_t time)
{
	const struct timespec times[2] = { { time, 0 }, { time, 0 } };
	const int from = small_file_open_regular(source->own, name);
	off_t size = 0;
	char byte[2];

	if (from < 0)
		return false;
	errno = ENODATA;
	while (sendfile(to, from, &size, WAL_ARCHIVE_FILE_BYTES) > 0)
		continue;
	close(from);
	if ((uint64_t)size != WAL_ARCHIVE_FILE_BYTES || fsync(to) != 0)
		return false;
	(void)futimens(to, times);
	return small_file_read_head(source->own, name, byte, sizeof(byte)) > 0;
}

static bool
copy_file(const struct gap_source *source, struct lsn begin, time_t time)
{
	char name[WAL_ARCHIVE_NAME_MAX];
	char path[PATH_SIZE], copy[PATH_SIZE];
	bool ok;
	int fd;

	(void)wal_archive_name(begin, name);
	snprintf(path, sizeof(path), "%s/%s", source->archive, name);
	snprintf(copy, sizeof(copy), "%s/.%s.XXXXXX", source->archive, name);
	fd = mkostemp(copy, O_CLOEXEC);
	ok = fd >= 0 && write_copy(source, name, fd, time) &&
	     rename(copy, path) == 0;
	if (ok)
		output_line_format(stdout,
		    "The WAL file %s was missing or damaged in the archive, and is copied from this node.",
		    name);
	else
		output_line_format(stderr,
		    "The WAL file %s cannot be copied into the archive: %s",
		    name, strerror(errno));
	if (fd >= 0 && !ok)
		(void)unlink(copy);
	if (fd >= 0)
		close(fd);
	return ok;
}

/* Fills the gap from `wanted` to the file `next`, as far as the node can. */
static bool
fill_before(const struct gap_source *source, struct lsn wanted,
    const struct archived_file *next)
{
	const struct lsn oldest =
	    wal_archive_oldest(source->owner, next->begin);
	struct lsn begin = lsn_cmp(oldest, wanted) > 0 ? oldest : wanted;
	bool has_copied = false;

	if (!leads_to(source, next))
		return false;
	for (; lsn_cmp(begin, next->begin) < 0 &&
	       copy_file(source, begin, next->time);
	     begin.bytes += WAL_ARCHIVE_FILE_BYTES)
		has_copied = true;
	return has_copied;
}

static bool
fill_all(const struct gap_source *source, const struct archived_wal *archive)
{
	struct lsn wanted = { 0 };
	bool has_copied = false;

	for (size_t i = 0; i < archive->n; i++) {
		const struct archived_file *file = &archive->files[i];

		if (wanted.bytes == 0)
			wanted = file->begin;
		if (file->begin.bytes == 0 || file->is_damaged)
			continue;
		if (lsn_cmp(wanted, file->begin) < 0)
			has_copied |= fill_before(source, wanted, file);
		wanted.bytes = file->begin.bytes + WAL_ARCHIVE_FILE_BYTES;
	}
	return has_copied;
}

bool
backup_gap_fill(
    const struct instance *owner, const char *archive, unsigned verify_mb)
{
	struct gap_source source = { owner, archive, "" };
	struct archived_wal files = { 0 };
	bool has_copied = false;
	struct owner_euid saved;
	struct lsn first;

	snprintf(source.own, sizeof(source.own), "%s/pg_xlog", owner->datadir);
	if (!owner_euid_switch(owner, &saved))
		return false;
	first = find_own_first(&source);
	owner_euid_restore(&saved);
	if (first.bytes == 0 ||
	    !wal_archived_read_from(owner, archive, first, &files))
		return false;
	wal_verify_archive(owner, archive, verify_mb, &files);
	if (owner_euid_switch(owner, &saved)) {
		has_copied = fill_all(&source, &files);
		owner_euid_restore(&saved);
	}
	wal_archived_done(&files);
	return has_copied;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_gap.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/backup_host.h"
#include "cli/terminal/output.h"
#include "gauss/wal/wal_records.h"
#include "lib/array.h"

/*
 * A file's header, and that of its first record, which has a checksum and the
 * position of the preceding record.
 */
#define HEAD_BYTES 72

struct gap_source {
	const struct instance *owner;
	const char *archive;
	const char *own; /* pg_xlog */
};

static bool
is_intact(const struct wal_record *record, void *context)
{
	(void)context;
	return record->is_intact;
}

static int
compare_newest_first(const void *a, const void *b)
{
	const time_t one = (*(struct archived_file *const *)a)->time;
	const time_t other = (*(struct archived_file *const *)b)->time;

	return (one < other) - (one > other);
}

/* The listing gives no time to a file that the caller does not need. */
void
backup_gap_verify(const struct instance *owner, const char *directory,
    unsigned limit_mb, struct archived_wal *archive)
{
	AS_OWNER_OR(owner, return );
	g_autoptr(GPtrArray) files = g_ptr_array_new();
	int64_t left = ((int64_t)limit_mb << 20) / WAL_PAGE_BYTES;

	EACH_OF (file, archive->files, archive->n)
		if (file->time != 0 && !file->is_damaged &&
		    strlen(file->name) == WAL_ARCHIVE_NAME_MAX - 1)
			g_ptr_array_add(files, file);
	g_ptr_array_sort(files, compare_newest_first);
	for (unsigned i = 0; i < files->len && left > 0; i++) {
		struct archived_file *file = files->pdata[i];
		SCOPED_FD fd = small_file_open_regular(directory, file->name);
		struct wal_reader reader = { .checks_all = true };

		file->is_damaged = fd >= 0 && !wal_records_add_file(&reader, fd,
						  file->begin, is_intact, NULL);
		left -= reader.npages;
	}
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
	SCOPED_FD from = small_file_open_regular(source->own, name);
	off_t size = 0;
	char byte[2];

	if (from < 0)
		return false;
	errno = ENODATA;
	while (sendfile(to, from, &size, WAL_ARCHIVE_FILE_BYTES) > 0)
		continue;
	if ((uint64_t)size != WAL_ARCHIVE_FILE_BYTES || fsync(to) != 0)
		return false;
	(void)futimens(to, times);
	return small_file_read_head(source->own, name, byte, sizeof(byte)) > 0;
}

static bool
copy_file(const struct gap_source *source, struct lsn begin, time_t time)
{
	char name[WAL_ARCHIVE_NAME_MAX];
	const char *path =
	    PATH_OF("%s/%s", source->archive, wal_archive_name(begin, name));
	char *copy = PATH_OF("%s/.%s.XXXXXX", source->archive, name);
	SCOPED_FD fd = mkostemp(copy, O_CLOEXEC);
	const bool ok = fd >= 0 && write_copy(source, name, fd, time) &&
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

bool
backup_gap_fill(
    const struct instance *owner, const char *archive, unsigned verify_mb)
{
	AS_OWNER_OR(owner, return false);
	const struct gap_source source = { owner, archive,
		OWNER_PATH(owner, "pg_xlog") };
	g_auto(ArchivedWal) listed = { 0 };
	struct lsn first = { UINT64_MAX }, begin, wanted = { 0 };
	bool has_copied = false;

	DIRECTORY_EACH (entry, source.own)
		if (wal_archive_parse_name(entry.name, "", &begin) &&
		    begin.bytes != 0)
			first.bytes = MIN(first.bytes, begin.bytes);
	if (first.bytes == UINT64_MAX ||
	    !wal_archived_read_from(owner, archive, first, &listed))
		return false;
	backup_gap_verify(owner, archive, verify_mb, &listed);
	EACH_OF (file, listed.files, listed.n) {
		if (wanted.bytes == 0)
			wanted = file->begin;
		if (file->begin.bytes == 0 || file->is_damaged)
			continue;
		if (lsn_cmp(wanted, file->begin) < 0)
			has_copied |= fill_before(&source, wanted, file);
		wanted.bytes = file->begin.bytes + WAL_ARCHIVE_FILE_BYTES;
	}
	return has_copied;
}

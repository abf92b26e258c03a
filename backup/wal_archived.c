/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/wal_archived.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/backup_host.h"
#include "gauss/wal/wal_records.h"
#include "lib/fnv1a.h"

/* Allows for a difference between the clocks of the archive's storage and of
 * the node that ran the restore. */
#define SKEW_S 60

#define TERM_MASK 0x7FFFFFFF

#define NAME_DIGITS (WAL_ARCHIVE_NAME_MAX - 1)
/* A newest file that is short may be written for this long. */
#define COPY_S 60

static bool
is_displaced(const char *name)
{
	return fnmatch(".????????T??????", name + NAME_DIGITS, 0) == 0;
}

/* An archive_command of the administrator may compress the files. */
static bool
is_compressed(const char *name)
{
	return name[NAME_DIGITS] == '.' &&
	       text_has_word(".gz .bz2 .xz .zst .lz4", name + NAME_DIGITS);
}

static bool
parse_archived_name(const char *name, struct archived_file *ret_file)
{
	if (wal_history_parse_note(name, ret_file))
		return true;
	*ret_file = (struct archived_file){ 0 };
	if (strlen(name) < NAME_DIGITS ||
	    (name[NAME_DIGITS] != '\0' && !is_displaced(name) &&
		!is_compressed(name)))
		return false;
	snprintf(ret_file->name, sizeof(ret_file->name), "%.40s", name);
	return wal_archive_parse_name(
		   name, name + NAME_DIGITS, &ret_file->begin) &&
	       ret_file->begin.bytes != 0;
}

static int
compare_archived(const void *a, const void *b)
{
	const struct archived_file *one = a, *other = b;

	if (one->begin.bytes != other->begin.bytes)
		return lsn_cmp(one->begin, other->begin);
	if (one->time != other->time)
		return one->time < other->time ? -1 : 1;
	return strcmp(one->name, other->name);
}

static void
sort_archived(struct archived_file *files, size_t n)
{
	if (n > 0)
		qsort(files, n, sizeof(*files), compare_archived);
}

struct listing {
	const char *path;
	struct lsn from;
	struct archived_wal *archive;
	uint64_t identifier; /* from the archive's mark; 0: unknown */
};

static bool
list_names(struct listing *listing)
{
	g_auto(GStrv) names = backup_directory_names(listing->path);
	struct archived_wal *archive = listing->archive;
	struct archived_file file;

	if (names == NULL)
		return false;
	archive->files = g_new(struct archived_file, g_strv_length(names));
	archive->displaced = g_new(struct archived_file, g_strv_length(names));
	for (char **name = names; *name != NULL; name++) {
		(void)sscanf(*name, WAL_ARCHIVED_MARK "%20" SCNu64,
		    &listing->identifier);
		if (!parse_archived_name(*name, &file))
			continue;
		if (file.begin.bytes != 0 && is_displaced(file.name))
			archive->displaced[archive->ndisplaced++] = file;
		else
			archive->files[archive->n++] = file;
	}
	sort_archived(archive->files, archive->n);
	return true;
}

/* The notes come first among the files. */
static size_t
count_notes(const struct archived_wal *archive)
{
	return wal_archived_find(archive->files, archive->n, (struct lsn){ 1 });
}

/* The notes are ordered by time. */
static size_t
count_notes_until(const struct archived_wal *archive, time_t time_s)
{
	size_t low = 0, high = count_notes(archive);

	while (low < high) {
		const size_t middle = low + (high - low) / 2;

		if (archive->files[middle].time <= time_s)
			low = middle + 1;
		else
			high = middle;
	}
	return low;
}

static bool
has_fork(const struct archived_wal *archive, struct lsn begin)
{
	for (size_t i = count_notes(archive); i-- > 0;)
		if (wal_archive_file_begin(archive->files[i].fork).bytes ==
		    begin.bytes)
			return true;
	return false;
}

static bool
is_first_page(
    const struct listing *listing, const unsigned char *page, struct lsn begin)
{
	struct wal_page_header header;
	uint64_t identifier;

	memcpy(&header, page, sizeof(header));
	memcpy(&identifier, page + sizeof(header), sizeof(identifier));
	return header.address == begin.bytes &&
	       (listing->identifier == 0 || identifier == listing->identifier);
}

/*
 * Reads the file's first page. A file in which a promotion has begun a history
 * is read to its end, because only its later records can have the new term.
 */
static bool
read_content(const struct listing *listing, int fd, struct archived_file *file)
{
	const bool is_read_whole = has_fork(listing->archive, file->begin);
	unsigned char page[WAL_PAGE_BYTES];
	struct wal_version version = { 0 };

	if (read(fd, page, sizeof(page)) != sizeof(page) ||
	    !is_first_page(listing, page, file->begin))
		return false;
	while (wal_version_add_page(&version, page) && is_read_whole &&
	       read(fd, page, sizeof(page)) == sizeof(page))
		continue;
	file->term = version.term;
	return true;
}

/* Returns the file's size. */
static off_t
examine(const struct listing *listing, struct archived_file *file)
{
	struct stat st = { 0 };
	SCOPED_FD fd = -1;

	if (file->begin.bytes == 0 || lsn_cmp(file->begin, listing->from) < 0)
		return 0;
	fd = small_file_open_regular(listing->path, file->name);
	if (fd == -ENOENT) /* deleted with the old WAL, or displaced */
		return 0;
	file->is_damaged =
	    fd < 0 || fstat(fd, &st) != 0 || st.st_size == 0 ||
	    (!is_compressed(file->name) &&
		((uint64_t)st.st_size != WAL_ARCHIVE_FILE_BYTES ||
		    !read_content(listing, fd, file)));
	file->time = fd < 0 ? time(NULL) : st.st_mtime;
	return st.st_size;
}

/* archive_dest and cp write a file under its final name. */
static bool
is_being_written(const struct archived_file *file, off_t size)
{
	return file->is_damaged && size > 0 &&
	       (uint64_t)size < WAL_ARCHIVE_FILE_BYTES &&
	       llabs((long long)(time(NULL) - file->time)) < COPY_S;
}

/* Sets the member `displaced` of the notes. */
static void
note_displaced(struct archived_wal *archive)
{
	for (size_t i = count_notes(archive); i-- > 0;) {
		struct archived_file *note = &archive->files[i];

		for (size_t j = 0; j < archive->ndisplaced; j++)
			if (archive->displaced[j].time <= note->time)
				note->displaced = MAX(note->displaced,
				    archive->displaced[j].time);
	}
}

static bool
is_beyond_fork(const struct archived_file *note, struct lsn begin)
{
	return note->term != 0 &&
	       lsn_cmp(begin, wal_archive_file_begin(note->fork)) >= 0;
}

/*
 * The clocks of two primaries may differ, so a WAL file's time can lie on the
 * wrong side of a promotion. Corrects the time by the file's term. Only the two
 * adjacent notes are compared, because terms can begin anew with a restore.
 */
static void
correct_time(const struct archived_wal *archive, struct archived_file *file)
{
	const struct archived_file start =
	    wal_history_start(archive, file->time);
	const struct archived_file end = wal_history_start(
	    archive, wal_archived_next_history(archive, 0, file->time - 1));

	if (file->begin.bytes == 0 || file->term == 0)
		return;
	if (is_beyond_fork(&start, file->begin) && file->term < start.term)
		file->time = start.time - 1;
	else if (is_beyond_fork(&end, file->begin) && file->term >= end.term)
		file->time = end.time + 1;
}

bool
wal_archived_read_from(const struct instance *instance, const char *directory,
    struct lsn from, struct archived_wal *ret_archive)
{
	struct archived_wal *archive = ret_archive;
	struct listing listing = { directory, wal_archive_file_begin(from),
		archive, 0 };
	off_t size = 0;

	*archive = (struct archived_wal){ 0 };
	AS_OWNER_OR(instance, return false);
	if (!list_names(&listing))
		return false;
	for (size_t i = 0; i < archive->n; i++) {
		size = examine(&listing, &archive->files[i]);
		if (i + 1 == archive->n &&
		    is_being_written(&archive->files[i], size))
			archive->n--;
		correct_time(archive, &archive->files[i]);
	}
	for (size_t i = 0; i < archive->ndisplaced; i++) {
		(void)examine(&listing, &archive->displaced[i]);
		correct_time(archive, &archive->displaced[i]);
	}
	sort_archived(archive->displaced, archive->ndisplaced);
	note_displaced(archive);
	return true;
}

bool
wal_archived_read(const struct instance *instance, const char *directory,
    struct archived_wal *ret_archive)
{
	return wal_archived_read_from(
	    instance, directory, (struct lsn){ 0 }, ret_archive);
}

void
wal_archived_done(struct archived_wal *archive)
{
	g_free(archive->files);
	g_free(archive->displaced);
	*archive = (struct archived_wal){ 0 };
}

bool
wal_archived_is_empty(const struct archived_wal *archive)
{
	return count_notes(archive) == archive->n;
}

struct archived_gap
wal_archived_gap_before(const struct archived_file *file, struct lsn wanted)
{
	const struct lsn next = { file->begin.bytes +
				  (file->is_damaged ? WAL_ARCHIVE_FILE_BYTES
						    : 0) };
	struct archived_gap gap = { .time = file->time };

	if (lsn_cmp(next, wanted) <= 0)
		return (struct archived_gap){ 0 };
	gap.nmissing = (next.bytes - wanted.bytes) / WAL_ARCHIVE_FILE_BYTES;
	(void)wal_archive_name(wanted, gap.first);
	(void)wal_archive_name(next, gap.next);
	return gap;
}

void
wal_archived_find_gap(
    const struct archived_wal *archive, struct archived_gap *ret_gap)
{
	struct lsn wanted = { 0 };
	time_t former_s = 0;

	*ret_gap = (struct archived_gap){ 0 };
	for (size_t i = count_notes(archive); i < archive->n; i++) {
		const struct archived_file *file = &archive->files[i];
		struct archived_gap gap;

		if (wanted.bytes == 0)
			wanted = file->begin;
		gap = wal_archived_gap_before(file, wanted);
		gap.narrowed_s = former_s > file->time ? former_s : 0;
		if (gap.nmissing != 0)
			*ret_gap = gap;
		if (file->is_damaged)
			continue;
		wanted.bytes = file->begin.bytes + WAL_ARCHIVE_FILE_BYTES;
		former_s = file->time;
	}
}

time_t
wal_archived_next_history(
    const struct archived_wal *archive, time_t last_restore_s, time_t time)
{
	const size_t i = count_notes_until(archive, time);
	const time_t noted_s =
	    i < count_notes(archive) ? archive->files[i].time : 0;

	return last_restore_s > time &&
		       (noted_s == 0 || last_restore_s < noted_s)
		   ? last_restore_s
		   : noted_s;
}

size_t
wal_archived_count_beyond(
    const struct archived_wal *archive, struct lsn end, time_t until)
{
	const struct lsn last = wal_archive_file_begin(end);
	time_t since = 0;
	size_t n = 0;

	for (size_t i = count_notes(archive); i < archive->n; i++) {
		const struct archived_file *file = &archive->files[i];

		if (lsn_cmp(file->begin, last) < 0)
			since = file->time;
		else if (lsn_cmp(file->begin, last) > 0)
			n += file->time >= since && file->time < until;
	}
	return n;
}

#define RESTORED STORAGE_PREFIX_RESTORED

int
wal_archived_note_target(const struct instance *instance, const char *directory,
    time_t restore_s, time_t target_s)
{
	AS_OWNER_OR(instance, return -errno);
	return small_file_write(directory,
	    PATH_OF(RESTORED "%lld-to-%lld", (long long)restore_s,
		(long long)target_s),
	    "", 0);
}

bool
wal_history_parse_note(const char *name, struct archived_file *ret_note)
{
	uint64_t time_s = 0, target_s = 0;

	*ret_note = (struct archived_file){ 0 };
	if (sscanf(name, RESTORED "%12" SCNu64 "-to-%12" SCNu64, &time_s,
		&target_s) < 1 &&
	    (sscanf(name,
		 STORAGE_PREFIX_PROMOTED "%12" SCNu64 "-term-%18" SCNu64
					 "-at-%16" SCNx64,
		 &time_s, &ret_note->term, &ret_note->fork.bytes) != 3 ||
		ret_note->term == 0))
		return false;
	ret_note->time = (time_t)time_s;
	ret_note->target = (time_t)target_s;
	return ret_note->time > 0 && ret_note->target >= 0;
}

/*
 * Orders the notes of one second. A restore has two notes, of which one has the
 * target. It comes last, because no promotion's fork applies to restored data.
 */
static bool
follows(const struct archived_file *note, const struct archived_file *other)
{
	if (note->time != other->time)
		return note->time > other->time;
	if (note->term == 0)
		return other->term != 0 || note->target != 0;
	return other->term != 0 && note->term > other->term;
}

struct archived_file
wal_history_start(const struct archived_wal *archive, time_t time_s)
{
	struct archived_file last = { 0 };

	for (size_t i = count_notes_until(archive, time_s);
	     i-- > 0 && archive->files[i].time >= last.time;)
		if (!follows(&last, &archive->files[i]))
			last = archive->files[i];
	return last;
}

size_t
wal_archived_find(const struct archived_file *files, size_t n, struct lsn begin)
{
	size_t low = 0;

	while (low < n) {
		const size_t middle = low + (n - low) / 2;

		if (lsn_cmp(files[middle].begin, begin) < 0)
			low = middle + 1;
		else
			n = middle;
	}
	return low;
}

/*
 * Applies a list of versions to the choice. The last one from before the end of
 * the history wins. Otherwise the first later one does, because the next
 * primary archives the WAL that was still waiting.
 */
static const struct archived_file *
choose_among(const struct archived_file *files, size_t n, time_t before_s,
    struct lsn begin, const struct archived_file *chosen)
{
	for (size_t i = wal_archived_find(files, n, begin);
	     i < n && lsn_cmp(files[i].begin, begin) == 0; i++)
		if (chosen == NULL || before_s == 0 ||
		    files[i].time <= before_s)
			chosen = &files[i];
	return chosen;
}

const struct archived_file *
wal_history_choose(
    const struct archived_wal *archive, time_t before_s, struct lsn begin)
{
	const struct archived_file start = wal_history_start(
	    archive, before_s != 0 ? before_s - 1 : INT64_MAX);
	const struct archived_file end = wal_history_start(archive, before_s);
	const struct archived_file *chosen = NULL;

	if (begin.bytes == 0)
		return NULL;
	if (before_s != 0)
		chosen = choose_among(archive->displaced, archive->ndisplaced,
		    before_s, begin, NULL);
	chosen =
	    choose_among(archive->files, archive->n, before_s, begin, chosen);
	if (chosen == NULL ||
	    (is_beyond_fork(&start, begin) && chosen->time < start.time))
		return NULL;
	return end.time == before_s && end.term != 0 &&
		       lsn_cmp(begin, end.fork) >= 0 && chosen->time > before_s
		   ? NULL
		   : chosen;
}

struct lsn
wal_archived_next(const struct archived_wal *archive, struct lsn after)
{
	const struct lsn from = { after.bytes + 1 };
	const size_t i = wal_archived_find(archive->files, archive->n, from);
	const size_t j =
	    wal_archived_find(archive->displaced, archive->ndisplaced, from);

	if (j < archive->ndisplaced &&
	    (i == archive->n || lsn_cmp(archive->displaced[j].begin,
				    archive->files[i].begin) < 0))
		return archive->displaced[j].begin;
	return i < archive->n ? archive->files[i].begin : (struct lsn){ 0 };
}

const struct archived_file *
wal_history_next(
    const struct archived_wal *archive, time_t before_s, struct lsn after)
{
	const struct archived_file *chosen = NULL;

	while (chosen == NULL &&
	       (after = wal_archived_next(archive, after)).bytes != 0)
		chosen = wal_history_choose(archive, before_s, after);
	return chosen;
}

/* The first bytes of a WAL record, which never cross a page boundary. */
struct record_begin {
	uint32_t bytes, term;
};

bool
wal_version_add_page(
    struct wal_version *version, const unsigned char page[WAL_PAGE_BYTES])
{
	struct wal_page_header header;
	struct record_begin record;
	uint64_t begin, at;

	memcpy(&header, page, sizeof(header));
	if (version->npages == 0)
		version->address = header.address;
	if (header.magic != WAL_PAGE_MAGIC ||
	    header.address !=
		version->address + (uint64_t)version->npages * WAL_PAGE_BYTES)
		return false;
	version->npages++;
	begin = WAL_PAGE_HEADER_BYTES(header);
	for (at = begin + WAL_ALIGNED(header.continued_bytes);
	     at < WAL_PAGE_BYTES; at += WAL_ALIGNED(record.bytes)) {
		memcpy(&record, page + at, sizeof(record));
		if (record.bytes == 0)
			break;
		version->term = MAX(version->term, record.term & TERM_MASK);
	}
	version->hash = fnv1a_add(version->hash, (const char *)page + begin,
	    MIN(at, WAL_PAGE_BYTES) - begin);
	return at >= WAL_PAGE_BYTES;
}

static struct wal_version
read_version(const char *directory, const char *name)
{
	SCOPED_FD fd = small_file_open_regular(directory, name);
	struct wal_version version = { 0 };
	unsigned char page[WAL_PAGE_BYTES];
	struct stat st;

	if (fstat(fd, &st) == 0)
		version.archived_s = st.st_mtime;
	while (read(fd, page, sizeof(page)) == sizeof(page) &&
	       wal_version_add_page(&version, page))
		continue;
	return version;
}

/*
 * Returns true if the recovery has replayed the file that replaced
 * displaced[i], although no failover or restore explains the replacement.
 */
static bool
is_suspect(const struct wal_replayed *replayed, size_t i)
{
	const struct archived_wal *archive = replayed->archive;
	const struct archived_file *file = &archive->displaced[i];
	const bool has_next = i + 1 < archive->ndisplaced &&
			      file[1].begin.bytes == file->begin.bytes;
	const struct archived_file *chosen =
	    wal_history_choose(archive, replayed->before_s, file->begin);
	struct wal_version former, later;
	time_t restore_s;

	if (strncmp(file->name, replayed->first, NAME_DIGITS) < 0 ||
	    strncmp(file->name, replayed->last, NAME_DIGITS) > 0 ||
	    chosen == NULL ||
	    (has_next ? chosen != file + 1 : chosen->name[NAME_DIGITS] != '\0'))
		return false;
	former = read_version(replayed->directory, file->name);
	later = read_version(replayed->directory, chosen->name);
	restore_s =
	    wal_archived_next_history(archive, 0, former.archived_s - SKEW_S);
	/* Only the records are hashed, because two files with the same WAL may
	 * end with different leftovers of a recycled file. */
	return former.npages != 0 && later.npages != 0 &&
	       former.hash != later.hash && later.term <= former.term &&
	       (restore_s == 0 || restore_s > later.archived_s + SKEW_S);
}

bool
wal_displaced_find(const struct instance *owner,
    const struct wal_replayed *replayed, char ret_name[WAL_DISPLACED_NAME_MAX])
{
	const struct archived_wal *archive = replayed->archive;

	ret_name[0] = '\0';
	AS_OWNER_OR(owner, return false);
	for (size_t i = 0; i < archive->ndisplaced && ret_name[0] == '\0'; i++)
		if (is_suspect(replayed, i))
			snprintf(ret_name, WAL_DISPLACED_NAME_MAX, "%s",
			    archive->displaced[i].name);
	return ret_name[0] != '\0';
}

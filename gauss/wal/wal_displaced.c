/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/wal/wal_displaced.h"

#include <dirent.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "gauss/wal/wal_page.h"
#include "lib/fnv1a.h"

#define NAME_DIGITS (WAL_ARCHIVE_NAME_MAX - 1)
/* Allows for a difference between the clocks of the archive's storage and of
 * the node that ran the restore. */
#define SKEW_S 60

#define TERM_MASK 0x7FFFFFFF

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

time_t
wal_displaced_since(const struct wal_version *former)
{
	return former->archived_s - SKEW_S;
}

/* Compares hashes of the records only, because two files with the same WAL may
 * end with different leftovers of a recycled file. */
bool
decide_wal_displaced_is_explained(const struct wal_version *former,
    const struct wal_version *later, time_t restore_s)
{
	return former->npages == 0 || later->npages == 0 ||
	       former->hash == later->hash || later->term > former->term ||
	       (restore_s != 0 && restore_s <= later->archived_s + SKEW_S);
}

static struct wal_version
read_version(const char *directory, const char *name)
{
	const int fd = small_file_open_regular(directory, name);
	struct wal_version version = { 0 };
	unsigned char page[WAL_PAGE_BYTES];
	struct stat st;

	if (fd < 0)
		return version;
	if (fstat(fd, &st) == 0)
		version.archived_s = st.st_mtime;
	while (read(fd, page, sizeof(page)) == sizeof(page) &&
	       wal_version_add_page(&version, page))
		continue;
	close(fd);
	return version;
}

static int
is_displaced(const struct dirent *entry)
{
	return strspn(entry->d_name, "0123456789ABCDEF") == NAME_DIGITS &&
	       fnmatch(".????????T??????", entry->d_name + NAME_DIGITS, 0) == 0;
}

static bool
was_displaced_before(const char *name, time_t time_s)
{
	char stamp[32] = "";
	struct tm tm;

	if (time_s != 0 && localtime_r(&time_s, &tm) != NULL)
		(void)strftime(stamp, sizeof(stamp), "%Y%m%dT%H%M%S", &tm);
	return time_s == 0 || strcmp(name + NAME_DIGITS + 1, stamp) < 0;
}

/*
 * Returns true if the archived file `name` (NAME.TIME) was replaced although no
 * failover or restore explains it. `next` is the following NAME.TIME file in
 * name order, or "".
 */
static bool
is_suspect(
    const struct wal_replayed *replayed, const char *name, const char *next)
{
	const bool has_next = strncmp(name, next, NAME_DIGITS) == 0;
	char present[WAL_ARCHIVE_NAME_MAX];
	struct wal_version former, later;

	snprintf(present, sizeof(present), "%.*s", NAME_DIGITS, name);
	if (strcmp(present, replayed->first) < 0 ||
	    strcmp(present, replayed->last) > 0 ||
	    !was_displaced_before(name, replayed->before_s) ||
	    (has_next && was_displaced_before(next, replayed->before_s)))
		return false;
	former = read_version(replayed->directory, name);
	later = read_version(replayed->directory, has_next ? next : present);
	return !decide_wal_displaced_is_explained(&former, &later,
	    wal_archived_restore_after(
		replayed->archive, wal_displaced_since(&former)));
}

bool
wal_displaced_find(const struct instance *owner,
    const struct wal_replayed *replayed, char ret_name[WAL_DISPLACED_NAME_MAX])
{
	struct dirent **entries = NULL;
	struct owner_euid saved;
	int n;

	ret_name[0] = '\0';
	if (!owner_euid_switch(owner, &saved))
		return false;
	n = scandir(replayed->directory, &entries, is_displaced, alphasort);
	for (int i = 0; i < n; i++) {
		if (ret_name[0] == '\0' &&
		    is_suspect(replayed, entries[i]->d_name,
			i + 1 < n ? entries[i + 1]->d_name : ""))
			snprintf(ret_name, WAL_DISPLACED_NAME_MAX, "%.40s",
			    entries[i]->d_name);
		free(entries[i]);
	}
	free(entries);
	owner_euid_restore(&saved);
	return ret_name[0] != '\0';
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/prepare/archive.h"

#include <errno.h>
#include <inttypes.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "cli/prepare/archive_kind.h"
#include "gauss/small_file.h"
#include "ocf/account.h"
#include "ocf/run.h"
#include "ocf/why.h"

#define READ_MS     300000
#define LISTING_MAX (8 * 1024 * 1024)
#define MB          (1024 * 1024)
/* Space for file system overhead and for the first log files. */
#define SPARE_MB 64

/* Without an account of this name, its usual ids. */
#define NOBODY    "nobody"
#define NOBODY_ID 65534

#define LIST       "tar $1 --numeric-owner -tvf -"
#define LIST_INNER "tar $1 -xOf - -- \"$2\" | tar --numeric-owner -tvjf -"

/* Lists the archive's members, or those of the archive "inner" in it. */
static bool
list(int fd, const struct archive *archive, char *ret_text, size_t size)
{
	const char *const argv[] = { "sh", "-c",
		archive->inner[0] == '\0' ? LIST : LIST_INNER, "sh",
		archive->unzip, archive->inner, NULL };
	struct run tool = { 0 };
	struct account nobody;

	if (!account_find_named(NOBODY, &nobody))
		nobody.uid = nobody.gid = NOBODY_ID;
	tool.argv = argv;
	tool.uid = nobody.uid;
	tool.gid = nobody.gid;
	tool.directory = "/";
	tool.input_fd = fd;
	tool.deadline = moment_after(moment_now(), READ_MS);
	tool.room = ret_text;
	tool.room_size = size;
	return lseek(fd, 0, SEEK_SET) == 0 && run(&tool, NULL) &&
	       tool.noutput < size - 1;
}

static bool
look(int fd, const char *path, const struct archive *archive,
    struct archive_listing *ret_listing, struct why *why)
{
	static char text[LISTING_MAX];

	text[0] = '\0';
	if (list(fd, archive, text, sizeof(text))) {
		archive_listing_read(text, ret_listing);
		return true;
	}
	if (strstr(text, "Cannot exec") != NULL)
		why_set(why,
		    "%.200s cannot be unpacked: install bzip2 and gzip", path);
	else
		why_set(why, "%.200s is damaged or no archive: copy it again",
		    path);
	return false;
}

/* Finds the free space of the directory's file system, or of that of its
 * nearest existing parent. */
static bool
find_room(const char *directory, uint64_t *ret_bytes)
{
	char path[PATH_MAX];
	struct statvfs disk;
	char *slash;

	snprintf(path, sizeof(path), "%s", directory);
	while (statvfs(path, &disk) != 0) {
		slash = strrchr(path, '/');
		if (errno != ENOENT || slash == NULL || slash == path)
			return false;
		*slash = '\0';
	}
	*ret_bytes = (uint64_t)disk.f_bavail * disk.f_frsize;
	return true;
}

static bool
fits(const char *directory, uint64_t bytes, struct why *why)
{
	uint64_t needed = bytes / MB + SPARE_MB, room;

	if (!find_room(directory, &room) || room / MB >= needed)
		return true;
	why_set(why,
	    "openGauss needs %" PRIu64 " MB in %s, but %" PRIu64 " MB are free",
	    needed, directory, room / MB);
	return false;
}

static bool
find_server(int fd, const char *path, struct archive *archive,
    struct archive_listing *ret_listing, struct why *why)
{
	if (!look(fd, path, archive, ret_listing, why))
		return false;
	if (!ret_listing->has_server && ret_listing->inner[0] != '\0') {
		strcpy(archive->inner, ret_listing->inner);
		if (!look(fd, path, archive, ret_listing, why))
			return false;
	}
	if (ret_listing->has_server)
		return true;
	why_set(why,
	    "%.200s has no openGauss server: it has neither bin/gs_initdb nor "
	    "an openGauss-Server-VERSION.tar.bz2",
	    path);
	return false;
}

bool
archive_check(const char *path, const char *directory,
    struct archive *ret_archive, struct why *why)
{
	struct archive_listing listing;
	char begin[ARCHIVE_KIND_BYTES];
	int fd = small_file_open_regular(path[0] == '/' ? "" : ".", path);
	ssize_t n = fd < 0 ? -1 : read(fd, begin, sizeof(begin));
	bool fine = false;

	memset(ret_archive, 0, sizeof(*ret_archive));
	if (fd == -EINVAL) {
		why_set(why, "%.200s is not a regular file", path);
	} else if (n < 0) {
		why_set(
		    why, "%.200s: %s", path, strerror(fd < 0 ? -fd : errno));
	} else {
		ret_archive->unzip = archive_kind(begin, (size_t)n);
		fine = find_server(fd, path, ret_archive, &listing, why) &&
		       fits(directory, listing.bytes, why) &&
		       lseek(fd, 0, SEEK_SET) == 0;
	}
	if (fine)
		ret_archive->fd = fd;
	else if (fd >= 0)
		close(fd);
	return fine;
}

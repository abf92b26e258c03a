/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/file.h"

#include <errno.h>
#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "lib/tree.h"
#include "tests/unit/check.h"

/* More entries than one read of a directory returns. */
#define NFILES 1000

static void
make_file(const char *path, const char *text)
{
	SCOPED_FD fd = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

	CHECK(file_write_all(fd, text, strlen(text)));
}

static void
a_listing_has_each_entry_once(void)
{
	char directory[] = "/tmp/gaussha-file-XXXXXX";
	int n = 0, sum = 0;

	CHECK(mkdtemp(directory) != NULL);
	for (int i = 1; i <= NFILES; i++)
		make_file(PATH_OF("%s/%d", directory, i), "");
	make_file(PATH_OF("%s/7.tmp", directory), "");
	DIRECTORY_EACH (entry, directory) {
		n++;
		sum += entry.number;
	}
	CHECK_EQ(n, NFILES + 1);
	CHECK_EQ(sum, NFILES * (NFILES + 1) / 2 - 1);
	CHECK_EQ(tree_remove(directory), 0);
	CHECK_EQ(file_list(directory).error, ENOENT);
}

static void
a_listing_is_closed_when_its_loop_is_left(void)
{
	int fd = -1;

	DIRECTORY_EACH (entry, "/") {
		fd = entry.fd;
		errno = EDOM;
		break;
	}
	CHECK_EQ(errno, EDOM);
	CHECK(fd >= 0 && IS_EQ(fcntl(fd, F_GETFD), -1));
}

static void
a_truncated_path_names_no_file(void)
{
	char slashes[2 * PATH_MAX] = "";

	memset(slashes, '/', sizeof(slashes) - 1);
	CHECK_EQ(access(PATH_OF("%.100s", slashes), F_OK), 0);
	CHECK_EQ(access(PATH_OF("%smissing", slashes), F_OK), -1);
	CHECK_EQ(errno, ENAMETOOLONG);
}

static void
a_long_file_is_read_only_by_its_tail(void)
{
	char directory[] = "/tmp/gaussha-file-XXXXXX", text[4];
	const char *path;
	struct stat st;

	CHECK(mkdtemp(directory) != NULL);
	path = PATH_OF("%s/log", directory);
	make_file(path, "abcdef");
	CHECK_EQ(file_read(path, text, sizeof(text)), -EFBIG);
	CHECK(file_read_tail(path, text, sizeof(text), &st) &&
	      IS_STR(text, "def"));
	CHECK_EQ(symlink(path, PATH_OF("%s.link", path)), 0);
	CHECK(
	    !file_read_tail(PATH_OF("%s.link", path), text, sizeof(text), &st));
	CHECK_EQ(tree_remove(directory), 0);
}

CHECK_CASES(a_listing_has_each_entry_once,
    a_listing_is_closed_when_its_loop_is_left, a_truncated_path_names_no_file,
    a_long_file_is_read_only_by_its_tail)

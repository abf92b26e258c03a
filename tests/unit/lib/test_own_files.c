/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/own_files.h"

#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "tests/unit/check.h"

static char directory[64];

static void
begin(void)
{
	strcpy(directory, "/tmp/gaussha-reserved-XXXXXX");
	CHECK(mkdtemp(directory) != NULL);
}

static const char *
path_of(const char *name)
{
	static char path[128];

	snprintf(path, sizeof(path), "%s/%s", directory, name);
	return path;
}

static void
end(void)
{
	(void)unlink(path_of("f"));
	(void)unlink(path_of("f.new"));
	CHECK_EQ(rmdir(directory), 0);
}

static bool
holds(const char *text)
{
	char found[2 * RESERVED_FILE_BYTES] = "";
	int fd = open(path_of("f"), O_RDONLY | O_CLOEXEC);
	ssize_t n = read(fd, found, sizeof(found));

	close(fd);
	return IS_EQ(n, (ssize_t)strlen(text)) &&
	       IS_MEM(found, text, (size_t)n);
}

/* Shorter and longer than the one before. */
static void
a_write_replaces_the_whole_file(void)
{
	static const char *const texts[] = { "first", "2nd", "the third" };

	begin();
	for (size_t i = 0; i < sizeof(texts) / sizeof(texts[0]); i++) {
		CHECK_EQ(own_file_replace(
			     directory, "f", texts[i], strlen(texts[i])),
		    0);
		CHECK(holds(texts[i]));
	}
	end();
}

/* Releases up to 0.4.8 truncate or remove the spare, then rename it. */
static void
an_earlier_release_may_write_in_between(void)
{
	char spare[128];

	begin();
	CHECK_EQ(own_file_replace(directory, "f", "ours", 4), 0);
	snprintf(spare, sizeof(spare), "%s", path_of("f.new"));
	CHECK(IS_EQ(truncate(spare, 0), 0) &&
	      IS_EQ(rename(spare, path_of("f")), 0));
	CHECK(holds(""));
	CHECK_EQ(own_file_replace(directory, "f", "ours again", 10), 0);
	CHECK(holds("ours again"));
	end();
}

static void
a_link_in_place_of_the_spare_is_not_followed(void)
{
	begin();
	CHECK_EQ(symlink("/nonexistent/f", path_of("f.new")), 0);
	CHECK_EQ(own_file_replace(directory, "f", "x", 1), -ELOOP);
	end();
}

static void
a_missing_directory_is_made_again(void)
{
	struct stat st;
	mode_t before = umask(0277);

	begin();
	CHECK_EQ(rmdir(directory), 0);
	CHECK_EQ(own_file_replace(directory, "f", "x", 1), 0);
	umask(before);
	CHECK(IS_EQ(stat(directory, &st), 0) && IS_EQ(st.st_mode & 0777, 0700));
	CHECK_EQ(own_file_replace("/nonexistent/x", "f", "x", 1), -ENOENT);
	end();
}

/* A small file system, where this process may mount one. Each file takes a
 * whole page, which has 64 kB on some ARM kernels. */
static bool
mount_small(void)
{
	return unshare(CLONE_NEWNS) == 0 &&
	       mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0 &&
	       mount("tmpfs", directory, "tmpfs", 0, "nr_blocks=16") == 0;
}

static void
fill(void)
{
	static const char zeros[4096];
	int fd = open(path_of("log"), O_WRONLY | O_CREAT | O_CLOEXEC, 0600);

	while (write(fd, zeros, sizeof(zeros)) > 0)
		;
	CHECK_EQ(errno, ENOSPC);
	close(fd);
}

static void
a_full_disk_takes_every_further_write(void)
{
	static char text[RESERVED_FILE_BYTES + 1];

	begin();
	if (!mount_small()) {
		end();
		check_skip("needs to mount a file system");
	}
	CHECK_EQ(own_file_replace(directory, "f", "first", 5), 0);
	own_file_reserve(directory, "later");
	fill();
	for (unsigned i = 0; i < 4; i++) {
		memset(text, 'a' + (int)i, RESERVED_FILE_BYTES);
		CHECK_EQ(
		    own_file_replace(directory, "f", text, RESERVED_FILE_BYTES),
		    0);
		CHECK(holds(text));
		CHECK_EQ(own_file_replace(directory, "f", "short", 5), 0);
		CHECK(holds("short"));
	}
	CHECK_EQ(own_file_replace(directory, "later", "x", 1), 0);
	CHECK_EQ(own_file_replace(directory, "other", "x", 1), -ENOSPC);
	CHECK_EQ(umount(directory), 0);
	end();
}

CHECK_CASES(a_write_replaces_the_whole_file,
    an_earlier_release_may_write_in_between,
    a_link_in_place_of_the_spare_is_not_followed,
    a_missing_directory_is_made_again, a_full_disk_takes_every_further_write)

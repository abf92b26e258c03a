/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/conf_change.h"

#include <fcntl.h>
#include <string.h>
#include <sys/wait.h>

#include "gauss/files/small_file.h"
#include "gauss/instance.h"
#include "gauss/settings/conf_file.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct instance instance;
static struct why why;

static struct moment
in_ms(int64_t ms)
{
	return moment_after(moment_now(), ms);
}

static struct scratch
scratch_with(const char *conf)
{
	struct scratch scratch = scratch_make();

	scratch_file(&scratch, "postgresql.conf", conf);
	CHECK_EQ(instance_open(scratch.datadir, scratch.gausshome, 15400, 0,
		     &instance, &why),
	    OCF_SUCCESS);
	return scratch;
}

static int
holds(const char *directory, const char *name, const char *expected)
{
	char text[4096];

	return IS_GE(small_file_read(directory, name, text, sizeof(text)), 0) &&
	       IS_STR(text, expected);
}

static struct stat
stat_of(const struct scratch *scratch, const char *name)
{
	char path[PATH_MAX];
	struct stat st = { 0 };

	snprintf(path, sizeof(path), "%s/%s", scratch->datadir, name);
	CHECK_EQ(lstat(path, &st), 0);
	return st;
}

static void
the_file_is_replaced_and_stays_whose_it_was(void)
{
	struct scratch scratch = scratch_with("port = 15400\n");
	const char *expected = "port = 15400\na = 'b'\n";
	char path[PATH_MAX];
	struct stat before, after;

	snprintf(path, sizeof(path), "%s/postgresql.conf", scratch.datadir);
	CHECK_EQ(chmod(path, 0640), 0);
	before = stat_of(&scratch, "postgresql.conf");
	CHECK(conf_change(&instance, "a", "b", in_ms(1000), &why));
	after = stat_of(&scratch, "postgresql.conf");
	CHECK(holds(scratch.datadir, "postgresql.conf", expected));
	CHECK(holds(scratch.datadir, "postgresql.conf.bak", expected));
	CHECK_NE(after.st_ino, before.st_ino);
	CHECK_EQ(after.st_mode, before.st_mode);
	CHECK(IS_EQ(after.st_uid, before.st_uid) &&
	      IS_EQ(after.st_gid, before.st_gid));
	/* What it says already is not written again. */
	CHECK(conf_change(&instance, "a", "b", in_ms(1000), &why));
	CHECK_EQ(stat_of(&scratch, "postgresql.conf").st_ino, after.st_ino);
	scratch_drop(&scratch);
}

static void
a_link_stays_one(void)
{
	struct scratch scratch = scratch_with("port = 15400\n");
	char link[PATH_MAX], elsewhere[PATH_MAX];

	snprintf(link, sizeof(link), "%s/postgresql.conf", scratch.datadir);
	snprintf(elsewhere, sizeof(elsewhere), "%s/db.conf", scratch.gausshome);
	CHECK(!conf_change_is_link(&instance));
	CHECK(IS_EQ(rename(link, elsewhere), 0) &&
	      IS_EQ(symlink(elsewhere, link), 0));
	CHECK(conf_change_is_link(&instance));
	CHECK(conf_change(&instance, "a", "b", in_ms(1000), &why));
	CHECK(conf_change_is_link(&instance));
	CHECK(holds(scratch.gausshome, "db.conf", "port = 15400\na = 'b'\n"));
	/* Also where the owner may write the file and not its directory. */
	CHECK_EQ(chmod(scratch.gausshome, 0555), 0);
	CHECK(conf_change(&instance, "a", "", in_ms(1000), &why));
	CHECK(holds(scratch.gausshome, "db.conf", "port = 15400\na = ''\n"));
	CHECK_EQ(chmod(scratch.gausshome, 0755), 0);
	scratch_drop(&scratch);
}

/* As openGauss's programs lock it; until it is killed. */
static pid_t
lock_elsewhere(const struct scratch *scratch)
{
	struct flock whole = {
		.l_type = F_WRLCK, .l_whence = SEEK_SET, .l_len = 1024
	};
	char path[PATH_MAX], byte = 0;
	int pipe_fds[2];
	pid_t pid;

	scratch_file(scratch, "postgresql.conf.lock", "");
	snprintf(
	    path, sizeof(path), "%s/postgresql.conf.lock", scratch->datadir);
	CHECK_EQ(pipe(pipe_fds), 0);
	pid = fork();
	if (pid == 0) {
		int fd = open(path, O_RDWR);

		if (fcntl(fd, F_SETLK, &whole) == 0 &&
		    write(pipe_fds[1], &byte, 1) == 1)
			pause();
		_exit(1);
	}
	CHECK_EQ(read(pipe_fds[0], &byte, 1), 1);
	close(pipe_fds[0]);
	close(pipe_fds[1]);
	return pid;
}

static void
another_writer_is_waited_for(void)
{
	struct scratch scratch = scratch_with("port = 15400\n");
	pid_t pid = lock_elsewhere(&scratch);

	CHECK(!conf_change(&instance, "a", "b", in_ms(100), &why));
	CHECK_HAS(why.text, "postgresql.conf.lock cannot be locked");
	CHECK(holds(scratch.datadir, "postgresql.conf", "port = 15400\n"));
	kill(pid, SIGKILL);
	CHECK(conf_change(&instance, "a", "b", in_ms(5000), &why));
	CHECK_EQ(waitpid(pid, NULL, 0), pid);
	scratch_drop(&scratch);
}

static void
what_cannot_be_written_is_left_as_it_was(void)
{
	struct scratch scratch = scratch_with("port = 15400\n");

	CHECK(!conf_change(&instance, "a", "x\ny", in_ms(1000), &why));
	CHECK_HAS(why.text, "a cannot be set to");
	CHECK(holds(scratch.datadir, "postgresql.conf", "port = 15400\n"));
	CHECK(!scratch_has(&scratch, "postgresql.conf.bak"));
	scratch_drop(&scratch);
}

static char changed[8192];

/* Is this what becomes of the text when "names" gets the value "none"? */
static int
becomes(const char *text, const char *expected)
{
	return IS_EQ(conf_text_set(
			 text, "names", "none", changed, sizeof(changed)),
		   (ssize_t)strlen(expected)) &&
	       IS_STR(changed, expected);
}

static int
stays(const char *text)
{
	return IS_EQ(
	    conf_text_set(text, "names", "none", changed, sizeof(changed)), 0);
}

static void
the_value_is_changed_and_nothing_else(void)
{
	CHECK(becomes("# names = 'a'\nport = 1\nnames = 'a, b'\t# who\nx = 2\n",
	    "# names = 'a'\nport = 1\nnames = 'none'\t# who\nx = 2\n"));
	CHECK(becomes("names 'a''b'", "names = 'none'"));
	CHECK(
	    becomes("  NAMES='a'\r\nx = 2\r\n", "names = 'none'\r\nx = 2\r\n"));
}

static void
of_several_lines_the_last_counts(void)
{
	CHECK(becomes("names = 'none'\nNames = 'a'\n",
	    "names = 'none'\nnames = 'none'\n"));
	CHECK(stays("names = 'a'\nNames = none\n"));
}

static void
what_is_not_there_comes_to_the_end(void)
{
	CHECK(becomes("", "names = 'none'\n"));
	CHECK(becomes("port = 1", "port = 1\nnames = 'none'\n"));
	CHECK(becomes("#names = ''\r\nport = 1\r\n",
	    "#names = ''\r\nport = 1\r\nnames = 'none'\r\n"));
	CHECK(becomes("\xef\xbb\xbf# by hand\nport = 1\n",
	    "\xef\xbb\xbf# by hand\nport = 1\nnames = 'none'\n"));
}

static void
what_comes_later_and_may_say_otherwise_does_not_win(void)
{
	CHECK(becomes("names = 'none'\ninclude 'x.conf'\n",
	    "names = 'none'\ninclude 'x.conf'\nnames = 'none'\n"));
	CHECK(becomes("names = 'none'\nINCLUDE_IF_EXISTS = 'x'",
	    "names = 'none'\nINCLUDE_IF_EXISTS = 'x'\nnames = 'none'\n"));
	CHECK(becomes("names = 'none'\nnames = 1 2\n",
	    "names = 'none'\nnames = 1 2\nnames = 'none'\n"));
	CHECK(stays("include 'x.conf'\nnames = 'none'\n\n # end\n"));
}

static void
a_value_is_quoted_or_refused(void)
{
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX],
	    big[CONF_VALUE_MAX + 1];

	CHECK_GT(conf_text_set("", "a", "x'y\\z", changed, sizeof(changed)), 0);
	CHECK(conf_file_parse_line(changed, name, value));
	CHECK_STR(value, "x'y\\z");
	CHECK_EQ(conf_text_set("", "a", "x\ny", changed, sizeof(changed)), -1);
	memset(big, 'x', sizeof(big) - 1);
	big[sizeof(big) - 1] = '\0';
	CHECK_EQ(conf_text_set("", "a", big, changed, sizeof(changed)), -1);
	CHECK_EQ(conf_text_set("port = 1\n", "a", "b", changed, 16), -1);
}

CHECK_CASES(the_file_is_replaced_and_stays_whose_it_was, a_link_stays_one,
    another_writer_is_waited_for, what_cannot_be_written_is_left_as_it_was,
    the_value_is_changed_and_nothing_else, of_several_lines_the_last_counts,
    what_is_not_there_comes_to_the_end,
    what_comes_later_and_may_say_otherwise_does_not_win,
    a_value_is_quoted_or_refused)

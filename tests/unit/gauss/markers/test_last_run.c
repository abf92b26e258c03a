/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/markers/last_run.h"

#include <sched.h>
#include <string.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/instance.h"
#include "tests/unit/check.h"

static const char text[] = "datadir /data/db\n"
			   "directory /disk 2/db\n"
			   "owner 1900 1901\n"
			   "version 9.2\n"
			   "file-system 91fe9753b1cd18f0 fe00 /disk 2\n"
			   "wal /wal/db\n";

static void
what_is_written_is_read_again(void)
{
	static struct last_run last;
	static char again[LAST_RUN_TEXT_MAX];

	CHECK(last_run_parse(text, &last));
	CHECK_STR(last.datadir, "/data/db");
	CHECK_STR(last.directory, "/disk 2/db");
	CHECK(IS_EQ(last.uid, 1900) && IS_EQ(last.gid, 1901));
	CHECK_STR(last.version, "9.2");
	CHECK_STR(last.file_system.mount, "/disk 2");
	CHECK_EQ(last.file_system.id, UINT64_C(0x91fe9753b1cd18f0));
	CHECK_STR(last.wal, "/wal/db");
	CHECK(!last.restores_hba);
	CHECK_EQ(last_run_format(&last, again), (int)strlen(text));
	CHECK_STR(again, text);
	last.restores_hba = true;
	CHECK_GT(last_run_format(&last, again), (int)strlen(text));
	CHECK(last_run_parse(again, &last) && last.restores_hba);
}

static void
a_later_release_may_write_more(void)
{
	static char more[LAST_RUN_TEXT_MAX];
	static struct last_run last;

	strcpy(more, "color blue\n");
	strcat(more, text);
	CHECK(last_run_parse(more, &last));
}

static void
half_of_it_is_nothing(void)
{
	static char half[sizeof(text)];
	static struct last_run last;

	const size_t needed = sizeof(text) - sizeof("/disk 2\nwal /wal/db\n");

	for (size_t n = 0; n < needed; n++) {
		memcpy(half, text, n);
		half[n] = '\0';
		CHECK(!last_run_parse(half, &last));
	}
}

static void
a_path_with_a_line_end_is_not_written(void)
{
	static struct last_run last = { .datadir = "/data\nowner 0 0",
		.directory = "/data" };
	static char again[LAST_RUN_TEXT_MAX];

	CHECK_LT(last_run_format(&last, again), 0);
}

/* The agent tells the keeper where the data is; its owner can rename it. */
static void
a_renamed_directory_keeps_its_user(void)
{
	static struct last_run last;
	static struct instance instance = {
		.uid = 1900, .gid = 1901, .datadir = "/data/db"
	};

	if (geteuid() != 0 || unshare(CLONE_NEWNS) != 0 ||
	    mount("", "/", NULL, MS_REC | MS_PRIVATE, NULL) != 0 ||
	    mount("tmpfs", "/var/lib", "tmpfs", 0, NULL) != 0 ||
	    mkdir("/var/lib/gaussha", 0700) != 0)
		check_skip("needs to mount a file system");
	CHECK_EQ(last_run_owner("db", "/data/db"), 0);
	CHECK_EQ(last_run_learn_owner(&instance, "db", "/data/db"), 0);
	CHECK_EQ(last_run_owner("db", "/data/db"), 1900);
	CHECK_EQ(last_run_uid("db", "/data/db2"), 0);
	CHECK_EQ(last_run_owner("db", "/data/db2"), 1900);
	CHECK(last_run_parse(text, &last) &&
	      IS_EQ(last_run_write("db", &last), 0));
	CHECK_EQ(last_run_owner("db", "/data/db3"), 1900);
	/* The directory was given to another user. */
	instance.uid = 1950;
	CHECK_EQ(last_run_learn_owner(&instance, "db", "/data/db"), 0);
	CHECK_EQ(last_run_owner("db", "/data/db"), 1950);
	CHECK_EQ(last_run_owner("db", "/data/db4"), 1950);
	CHECK_EQ(last_run_owner("other", "/data/db"), 0);
}

CHECK_CASES(what_is_written_is_read_again, a_later_release_may_write_more,
    half_of_it_is_nothing, a_path_with_a_line_end_is_not_written,
    a_renamed_directory_keeps_its_user)

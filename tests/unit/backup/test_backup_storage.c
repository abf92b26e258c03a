/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_storage.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/backup_tablespaces.h"
#include "gauss/owner.h"
#include "lib/await.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct scratch scratch;
static struct why why;

static void
set_up(void)
{
	scratch = scratch_make();
}

static void
tear_down(void)
{
	scratch_drop(&scratch);
}

static bool
suits(const char *type, const char *options, const char *path)
{
	char text[512], table[PATH_MAX + 16];

	snprintf(text, sizeof(text),
	    "/dev/sda / ext4 rw 0 0\nsystemd-1 /mnt autofs rw 0 0\n"
	    "nas:/a /mnt %s %s 0 0\nnas:/b /mnt/other nfs rw,vers=3 0 0\n",
	    type, options);
	scratch_file(&scratch, "mounts", text);
	snprintf(table, sizeof(table), "%s/mounts", scratch.datadir);
	return backup_storage_suits_mount(table, path, &why);
}

static void
a_mount_that_loses_files_or_locks_is_refused(void)
{
	static const char *const bad[] = { "vers=3", "soft", "softerr",
		"nolock", "nocto", "local_lock=all", "local_lock=posix",
		"local_lock=flock" };
	static const char good[] =
	    "rw,vers=4.2,hard,softreval,proto=tcp,local_lock=none";
	char options[64];

	CHECK(suits("nfs4", good, "/mnt/db/archive"));
	CHECK(suits("cifs", "rw,vers=3.1.1", "/mnt"));
	CHECK(suits("nfs4", "rw,soft", "/mnt2"));
	CHECK(!suits("nfs4", good, "/mnt/other/archive"));
	CHECK_HAS(why.text, "/mnt/other is mounted with vers=3");
	for (size_t i = 0; i < sizeof(bad) / sizeof(bad[0]); i++) {
		snprintf(options, sizeof(options), "rw,%s,proto=tcp", bad[i]);
		CHECK(!suits("nfs4", options, "/mnt/db") &&
		      HAS_STR(why.text, bad[i]));
	}
}

static void
a_backup_is_not_unpacked_where_others_can_write(void)
{
	const struct instance owner = scratch_instance(&scratch);
	char above[PATH_MAX + 16], parent[PATH_MAX + 32];
	struct owner_euid saved;

	snprintf(above, sizeof(above), "%s/scratch", scratch.datadir);
	snprintf(parent, sizeof(parent), "%s/proofs", above);
	CHECK(!backup_storage_may_unpack_in(&owner, parent, &why));
	CHECK_HAS(why.text, "there is no directory");
	CHECK(owner_euid_switch(&owner, &saved));
	CHECK(mkdir(above, 0700) == 0 && mkdir(parent, 0700) == 0);
	owner_euid_restore(&saved);
	CHECK(backup_storage_may_unpack_in(&owner, parent, &why));
	CHECK_EQ(chmod(above, 01777), 0);
	CHECK(backup_storage_may_unpack_in(&owner, parent, &why));
	CHECK(!backup_storage_may_unpack_in(&owner, above, &why));
	CHECK_EQ(chmod(above, 0777), 0);
	CHECK(!backup_storage_may_unpack_in(&owner, parent, &why));
	CHECK_HAS(why.text, "every user can write to");
	CHECK_LACKS(why.text, "/proofs");
}

static void
the_files_of_mot_tables_are_counted(void)
{
	static struct backup_contents contents;

	CHECK(backup_contents_add_file(
	    "{\"path\":\"chkpt_7/tab_1_0\", \"size\":\"300\", \"external_dir_num\":\"0\"}",
	    &contents));
	CHECK(backup_contents_add_file(
	    "{\"path\":\"base/1/2\", \"size\":\"8192\", \"external_dir_num\":\"0\"}",
	    &contents));
	CHECK_EQ(contents.mot_bytes, 300);
}

#define STALL_MS 2000

/* Reads for longer than the limit of a stall. */
static void
work_slowly(void *context, void *ret_result)
{
	const struct moment end = moment_after(moment_now(), 3 * STALL_MS / 2);
	char text[64];

	(void)context;
	while (await_again(end, 20))
		(void)file_read("/proc/uptime", text, sizeof(text));
	*(int *)ret_result = 7;
}

static void
read_and_hang(void *fifo, void *ret_result)
{
	char text[64];

	(void)file_read("/proc/uptime", text, sizeof(text));
	*(int *)ret_result = open(fifo, O_RDONLY | O_CLOEXEC);
}

static void
work_on_the_storage_is_ended_only_if_it_stands_still(void)
{
	char *fifo = PATH_OF("%s/fifo", scratch.datadir);
	int result = 1;

	if (access("/proc/self/io", F_OK) != 0)
		check_skip("the kernel does not count input and output");
	CHECK_EQ(mkfifo(fifo, 0600), 0);
	CHECK(!backup_storage_call(
	    read_and_hang, fifo, STALL_MS / 10, &result, sizeof(result)));
	CHECK_EQ(result, 0);
	CHECK(backup_storage_call(
	    work_slowly, NULL, STALL_MS, &result, sizeof(result)));
	CHECK_EQ(result, 7);
}

CHECK_CASES_WITH(set_up, tear_down,
    work_on_the_storage_is_ended_only_if_it_stands_still,
    a_mount_that_loses_files_or_locks_is_refused,
    a_backup_is_not_unpacked_where_others_can_write,
    the_files_of_mot_tables_are_counted)

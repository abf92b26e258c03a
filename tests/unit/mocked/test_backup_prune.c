/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The deletion of old backups and WAL, ended before each of its system calls.
 */
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/wait.h>

#include "cli/backup/backup_storage.h"
#include "cli/backup/decide_backup.h"
#include "gauss/files/wal_files.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define CUT 9
#define WAL "00000001000000000000000"

static struct scratch scratch;
static struct backup_storage storage;
static int ncalls_left = -1;
static bool is_synced = true, refuses_renames;

static void
may_lose_power(void)
{
	if (ncalls_left >= 0 && ncalls_left-- == 0)
		_exit(CUT);
}

int
rename(const char *from, const char *to)
{
	may_lose_power();
	is_synced = false;
	errno = ENOSPC;
	return refuses_renames ? -1 : renameat(AT_FDCWD, from, AT_FDCWD, to);
}

int
fsync(int fd)
{
	(void)fd;
	is_synced = true;
	return 0;
}

/* A rename that is not on disk could be undone by a power cut. */
int
remove(const char *path)
{
	may_lose_power();
	if (!is_synced)
		abort();
	return unlink(path) == 0 || (errno == EISDIR && rmdir(path) == 0) ? 0
									  : -1;
}

static void
shell(const char *script)
{
	if (chdir(scratch.root) != 0)
		abort();
	/* NOLINTNEXTLINE(cert-env33-c) */
	CHECK_EQ(system(script), 0);
}

/* Three good backups that begin in the files 2, 4 and 6, and a failed one. */
static void
fill(void)
{
	shell(
	    "rm -rf backup archive; mkdir -p archive backup/backups/db\n"
	    "for i in 1 2 3 4 5 6 7; do touch archive/" WAL "$i; done\n"
	    "cd archive; touch notes .gaussha-restored-5 ." WAL
	    "3.abcdefgh " WAL "3.20260101T000000 " WAL "4.20260101T000000\n"
	    "cd ../backup/backups/db; touch pg_probackup.conf\n"
	    "for i in 2 4 6 7; do mkdir -p TQ000$i/database\n"
	    "touch TQ000$i/database/file; ln -s ../../../../../archive TQ000$i/database/link\n"
	    "printf 'start-lsn = 0/%s000028\\nstop-lsn = 0/%s000100\\nstatus = OK\\n' $i $i >TQ000$i/backup.control\n"
	    "done; echo 'status = ERROR' >TQ0007/backup.control\n"
	    "cd ../../..; chown -R --reference=data .");
}

static void
set_up(void)
{
	scratch = scratch_make();
	storage.owner.uid = scratch.uid;
	storage.owner.gid = scratch.gid;
	backup_place_of(scratch.root, "db", &storage.place);
	fill();
}

static void
tear_down(void)
{
	shell("rm -rf \"$(pwd)\"");
}

static bool
prune(struct why *why)
{
	struct backup_facts facts = { .config.keep = 2, .now_s = INT32_MAX };
	bool ok = backup_catalog_read(
		      &storage.owner, &storage.place, &facts.catalog, why) &&
		  backup_storage_prune(&storage, &facts, why);

	backup_catalog_done(&facts.catalog);
	return ok;
}

static void
check_that_listed_backups_are_whole(void)
{
	shell(
	    "test -d backup/backups/db/TQ0004 -a -d backup/backups/db/TQ0006 || exit 1\n"
	    "for i in 2 4 6; do test -d backup/backups/db/TQ000$i || continue\n"
	    "test -e backup/backups/db/TQ000$i/database/file || exit 1\n"
	    "for k in $(seq $i 7); do test -e archive/" WAL
	    "$k || exit 1; done\n"
	    "done");
}

static void
a_power_cut_at_any_point_loses_no_backup_and_is_made_up(void)
{
	int point = 0, status;
	struct archived_wal archive;
	struct archived_gap gap;
	struct why why;

	do {
		fill();
		if (fork() == 0) {
			ncalls_left = point;
			_exit(!prune(&why));
		}
		CHECK_GT(wait(&status), 0);
		check_that_listed_backups_are_whole();
		CHECK(wal_archived_read(
		    &storage.owner, storage.place.archive, &archive));
		wal_archived_find_gap(&archive, &gap);
		wal_archived_done(&archive);
		CHECK_EQ(gap.nmissing, 0);
		CHECK(prune(&why));
		shell(
		    "test \"$(echo $(LC_ALL=C ls -A backup/backups/db archive))\" = "
		    "'archive: .gaussha-restored-5 " WAL "4 " WAL
		    "4.20260101T000000 " WAL "5 " WAL "6 " WAL "7 notes "
		    "backup/backups/db: .gaussha-lock TQ0004 TQ0006 pg_probackup.conf'");
		point++;
	} while (WIFEXITED(status) && WEXITSTATUS(status) == CUT);
	CHECK_EQ(status, 0);
	CHECK_GT(point, 15);
}

static void
wal_stays_if_its_backup_cannot_be_deleted(void)
{
	struct why why;

	refuses_renames = true;
	CHECK(!prune(&why));
	CHECK_HAS(why.text, "No space left");
	shell("test -e archive/" WAL "1");
}

static void
wal_stays_while_a_backup_is_unreadable(void)
{
	struct why why;

	shell(": >backup/backups/db/TQ0002/backup.control");
	CHECK(!prune(&why));
	CHECK_HAS(why.text, "unreadable backup");
	shell("test -e archive/" WAL "1 -a -d backup/backups/db/TQ0002");
}

static void
nothing_is_deleted_during_a_restore(void)
{
	struct why why;

	CHECK_GE(backup_catalog_lock(
		     &storage.owner, &storage.place, BACKUP_LOCK_READ),
	    0);
	CHECK(prune(&why));
	shell("test -e archive/" WAL "1 -a -d backup/backups/db/TQ0002");
}

static bool
has_own_mounts(void)
{
	return geteuid() == 0 && unshare(CLONE_NEWNS) == 0 &&
	       mount(NULL, "/", NULL, MS_REC | MS_PRIVATE, NULL) == 0;
}

/* Its layers are on two file systems, so its files and directories differ in
 * st_dev. */
static void
backups_are_deleted_on_an_overlay(void)
{
	struct why why;

	if (!has_own_mounts())
		check_skip("needs to mount a file system");
	shell(
	    "mkdir top; mount -t tmpfs none top; mkdir top/upper top/work\n"
	    "chown --reference=data top/upper\n"
	    "mount -t overlay -o lowerdir=backup,upperdir=top/upper,workdir=top/work,xino=off none backup\n"
	    "cd backup/backups/db; cp -a TQ0002 copy; rm -r TQ0002 TQ0007; mv copy TQ0002");
	CHECK(prune(&why));
	shell(
	    "left=$(echo $(LC_ALL=C ls -A backup/backups/db)); umount backup top\n"
	    "test \"$left\" = '.gaussha-lock TQ0004 TQ0006 pg_probackup.conf'");
}

static void
a_mount_inside_a_backup_is_not_entered(void)
{
	struct why why;

	if (!has_own_mounts())
		check_skip("needs to mount a file system");
	shell("mount --bind archive backup/backups/db/TQ0002/database");
	CHECK(!prune(&why));
	CHECK_HAS(why.text, "busy");
	shell(
	    "umount backup/backups/db/.gaussha-deleted-TQ0002/database; test -e archive/notes");
}

CHECK_CASES_WITH(set_up, tear_down,
    a_power_cut_at_any_point_loses_no_backup_and_is_made_up,
    wal_stays_if_its_backup_cannot_be_deleted,
    wal_stays_while_a_backup_is_unreadable, nothing_is_deleted_during_a_restore,
    backups_are_deleted_on_an_overlay, a_mount_inside_a_backup_is_not_entered)

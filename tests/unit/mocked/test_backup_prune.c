/* SPDX-License-Identifier: GPL-2.0-or-later */
/* The deletion of old backups and WAL, ended before each of its system calls.
 */
#include <errno.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include "backup/backup_storage.h"
#include "backup/decide_backup.h"
#include "backup/wal_archived.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define CUT 9
#define WAL "00000001000000000000000"

static struct scratch scratch;
static struct backup_storage storage;
static int ncalls_left = -1;
static bool is_synced = true, refuses_renames;
/* A command that runs before a file named "base" is deleted. */
static const char *intrusion;

static void shell(const char *script);

static void
may_lose_power(void)
{
	if (ncalls_left >= 0 && ncalls_left-- == 0)
		_exit(CUT);
}

int
renameat(int from_fd, const char *from, int to_fd, const char *to)
{
	may_lose_power();
	is_synced = false;
	errno = ENOSPC;
	return refuses_renames
		   ? -1
		   : (int)syscall(SYS_renameat2, from_fd, from, to_fd, to, 0);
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
unlinkat(int fd, const char *name, int flags)
{
	may_lose_power();
	if (!is_synced)
		abort();
	if (intrusion != NULL && strcmp(name, "base") == 0)
		shell(intrusion);
	return (int)syscall(SYS_unlinkat, fd, name, flags);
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
	struct backup_facts facts = { .config = { .keep = 2,
					  .options.skips_proofs = true },
		.now_s = INT32_MAX };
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
		/* The files are empty, so only their names are listed. */
		CHECK(wal_archived_read_from(&storage.owner,
		    storage.place.archive, (struct lsn){ UINT64_MAX },
		    &archive));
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

static void
a_directory_that_becomes_a_link_leads_nowhere(void)
{
	struct why why;

	shell(
	    "cd backup/backups/db; mkdir .gaussha-deleted-X; touch .gaussha-deleted-X/base ../../../data/base\n"
	    "cd ../../..; chown -R --reference=data .");
	intrusion =
	    "cd backup/backups/db; mv .gaussha-deleted-X moved; ln -s ../../../data .gaussha-deleted-X";
	(void)prune(&why);
	shell(
	    "test -e data/base -a -d backup/backups/db/moved -a ! -e backup/backups/db/moved/base");
}

static void
nothing_is_deleted_behind_a_link(void)
{
	struct why why;

	shell("mv archive data/pg_xlog; ln -s data/pg_xlog archive");
	CHECK(!prune(&why));
	CHECK_HAS(why.text, "archive, because it is reached by a link");
	shell("test -e data/pg_xlog/" WAL "1 && rm archive");
	fill();
	shell("mv backup/backups data; ln -s ../data/backups backup");
	CHECK(!prune(&why));
	CHECK_HAS(why.text, "db, because it is reached by a link");
	shell("test -d data/backups/db/TQ0002");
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
    a_directory_that_becomes_a_link_leads_nowhere,
    nothing_is_deleted_behind_a_link, backups_are_deleted_on_an_overlay,
    a_mount_inside_a_backup_is_not_entered)

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * The marks that releases since 0.7.0 leave on the backups' storage and in
 * restored data. Later releases must read them, and share the storage with
 * these. tests/unit/gauss/wal/test_wal_files.c has the note of a restore.
 */
#include <errno.h>
#include <fcntl.h>
#include <sys/stat.h>

#include "backup/backup_storage.h"
#include "backup/restore/restore_unpack.h"
#include "gauss/owner.h"
#include "gauss/wal/wal_files.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

static struct scratch scratch;
static struct backup_storage storage;
static struct why why;

static void
set_up(void)
{
	scratch = scratch_make();
	storage = (struct backup_storage){ .owner = scratch_instance(&scratch),
		.identifier = UINT64_MAX };
	strcpy(storage.place.archive, scratch.datadir);
	strcpy(storage.place.backups, scratch.datadir);
}

static void
tear_down(void)
{
	scratch_drop(&scratch);
}

static void
the_storage_has_its_layout(void)
{
	backup_place_of("/mnt/shop", "db", &storage.place);
	CHECK_STR(storage.place.archive, "/mnt/shop/archive");
	CHECK_STR(storage.place.catalog, "/mnt/shop/backup");
	CHECK_STR(storage.place.backups, "/mnt/shop/backup/backups/db");
}

static void
an_archive_is_marked_with_its_database(void)
{
	char command[BACKUP_COMMAND_MAX], directory[PATH_MAX];
	enum backup_mark mark;

	scratch_file(&scratch, ".gaussha-database-18446744073709551615", "");
	CHECK(backup_storage_read_mark(&storage, &mark, &why) &&
	      IS_EQ(mark, BACKUP_MARK_OURS));
	backup_storage_archive_command(&storage, command);
	CHECK_HAS(
	    command, "/usr/bin/env GAUSSHA_DATABASE=18446744073709551615 /");
	CHECK(wal_archived_directory(command, directory) &&
	      IS_STR(directory, scratch.datadir));
}

static void
a_link_and_other_writers_expose_the_storage(void)
{
	char archive[PATH_MAX + 16], catalog[PATH_MAX + 16],
	    link[PATH_MAX + 32];
	struct owner_euid saved;

	snprintf(archive, sizeof(archive), "%s/archive", scratch.datadir);
	snprintf(catalog, sizeof(catalog), "%s/backup", scratch.datadir);
	snprintf(link, sizeof(link), "%s/backups", catalog);
	CHECK(owner_euid_switch(&storage.owner, &saved));
	CHECK(mkdir(archive, 0700) == 0 && mkdir(catalog, 0700) == 0);
	CHECK(!backup_storage_is_exposed(&storage.owner, archive, &why));
	CHECK_EQ(chmod(archive, 01777), 0);
	CHECK(backup_storage_is_exposed(&storage.owner, archive, &why));
	CHECK_HAS(why.text, "every user can write to");
	CHECK_EQ(symlink("..", link), 0);
	CHECK(backup_storage_is_exposed(&storage.owner, archive, &why));
	CHECK_HAS(why.text, "/backup/backups is a link");
	owner_euid_restore(&saved);
}

static void
a_backup_has_a_note_of_its_release(void)
{
	struct backup backup;

	backup_control_parse(
	    "TQ0001", "status = OK\nnote = 'gaussha release 92862'\n", &backup);
	CHECK(IS_EQ(backup.release, 92862) && !backup.is_mid_upgrade);
	backup_control_parse(
	    "TQ0001", "status = OK\nnote = 'gaussha upgrade'\n", &backup);
	CHECK(backup.is_mid_upgrade);
	backup_control_parse("TQ0001",
	    "note = 'gaussha release 92862 origin 7-00ff term 7'\n", &backup);
	CHECK(IS_EQ(backup.release, 92862) && IS_STR(backup.origin, "7-00ff") &&
	      IS_EQ(backup.term, 7));
}

/* Since 0.8.0. */
static void
a_backup_has_the_verdict_of_its_proof(void)
{
	static const char failed[] =
	    "backup = TQ0001\nresult = failed\ntime = 1767233060\nnode = n2\nfailure = a page is damaged\n";
	struct backup_proof proof;
	char text[256], path[PATH_MAX + 16];

	backup_proof_parse("TQ0001", failed, &proof);
	CHECK_EQ(proof.verdict, BACKUP_DISPROVEN);
	snprintf(path, sizeof(path), "%s/TQ0001", scratch.datadir);
	CHECK_EQ(owner_directory_make_own(&storage.owner, path), 0);
	CHECK(backup_proof_write(
	    &storage.owner, &storage.place, "TQ0001", &proof, &why));
	CHECK_GT(owner_file_read(&storage.owner, "TQ0001/gaussha-proof", text,
		     sizeof(text)),
	    0);
	CHECK_STR(text, failed);
	backup_proof_parse("TQ0001",
	    "backup = TQ0001\nresult = passed\nmore = 9\ntime = 5\nnode = n2\nfailure = \n",
	    &proof);
	CHECK(IS_EQ(proof.verdict, BACKUP_PROVEN) && IS_EQ(proof.time_s, 5));
}

/* Returns the result of the lock while another node has locked this byte. */
static int
lock_beside(off_t byte, short type, enum backup_lock lock)
{
	struct flock range = { .l_type = type, .l_start = byte, .l_len = 1 };
	char path[PATH_MAX];
	int other, fd;

	scratch_file(&scratch, ".gaussha-lock", "");
	snprintf(path, sizeof(path), "%s/.gaussha-lock", scratch.datadir);
	other = open(path, O_RDWR | O_CLOEXEC);
	CHECK_EQ(fcntl(other, F_OFD_SETLK, &range), 0);
	fd = backup_catalog_lock(&storage.owner, &storage.place, lock);
	close(other);
	return fd < 0 ? fd : close(fd);
}

static void
the_locks_of_the_catalog_keep_their_bytes(void)
{
	CHECK_EQ(lock_beside(0, F_WRLCK, BACKUP_LOCK_MAKE), -EAGAIN);
	CHECK_EQ(lock_beside(0, F_WRLCK, BACKUP_LOCK_DELETE), 0);
	CHECK_EQ(lock_beside(1, F_WRLCK, BACKUP_LOCK_READ), -EAGAIN);
	CHECK_EQ(lock_beside(1, F_RDLCK, BACKUP_LOCK_DELETE), -EAGAIN);
	CHECK_EQ(lock_beside(1, F_RDLCK, BACKUP_LOCK_READ), 0);
	CHECK_EQ(lock_beside(2, F_WRLCK, BACKUP_LOCK_PROVE), -EAGAIN);
}

static void
restored_data_has_its_target(void)
{
	const struct timespec time = { 1700000000, 250000000 };
	const struct instance *data = &storage.owner;

	scratch_file(&scratch, "gaussha.target", "2023-11-14 22:13:20.25+00\n");
	CHECK(restore_unpack_is_for(data, time));
	CHECK(restore_unpack_retire(data, &why));
	CHECK(scratch_has(&scratch, "gaussha.restored-to"));
	CHECK(!restore_unpack_is_for(data, time));
}

CHECK_CASES_WITH(set_up, tear_down, the_storage_has_its_layout,
    a_link_and_other_writers_expose_the_storage,
    an_archive_is_marked_with_its_database, a_backup_has_a_note_of_its_release,
    a_backup_has_the_verdict_of_its_proof,
    the_locks_of_the_catalog_keep_their_bytes, restored_data_has_its_target)

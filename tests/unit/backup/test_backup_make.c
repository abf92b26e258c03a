/* SPDX-License-Identifier: GPL-2.0-or-later */
/* backup_make() with a script in the place of gs_probackup. */
#include "backup/backup_run.h"
#include "backup/backup_storage.h"
#include "backup/decide_backup.h"
#include "backup/probackup.h"
#include "gauss/files/small_file.h"
#include "lib/file.h"
#include "lib/why.h"
#include "tests/unit/check.h"
#include "tests/unit/scratch.h"

#define MOT_CONTROL "printf '\\7\\0\\0\\0\\0\\0\\0\\0more' >mot.ctrl\n"
#define MOT_FILES                                                              \
	"mkdir chkpt_7; echo rows >chkpt_7/tab_1_0.cp; echo map >chkpt_7/7.map\n"

/* gaussdb.state begins with the mode, another number, and the state. */
#define STATE(mode, state)                                                     \
	"printf '\\" mode "\\0\\0\\0\\0\\0\\0\\0\\" state "%63s' | "           \
	"tr ' ' '\\0' >$data/gaussdb.state\n"
#define PROCESS(pid, start)                                                    \
	"printf '" pid "\\n/data\\n" start "\\n' >$data/postmaster.pid\n"

static struct why why;
static char control[256];
static const char *algorithms = "'pglz'";

/* The script runs in the directory "database" of a new backup. */
static bool
makes(const char *script)
{
	static struct backup_storage storage;
	static const struct backup_facts facts;
	struct scratch scratch = scratch_make();
	char program[1024];
	bool ok;

	storage.owner = scratch_instance(&scratch);
	/* A standby in its normal state. */
	CHECK(small_file_write(scratch.datadir, "gaussdb.state",
		  (char[72]){ 3, [8] = 1 }, 72) == 0);
	CHECK(chown(PATH_OF("%s/gaussdb.state", scratch.datadir), scratch.uid,
		  scratch.gid) == 0);
	scratch_file(&scratch, "postmaster.pid", "70\n/data\n1000\n");
	backup_place_of(scratch.datadir, "db", &storage.place);
	snprintf(program, sizeof(program),
	    "#!/bin/sh -e\n"
	    "[ $1 != help ] || exec echo \"available options: 'zlib', %s\"\n"
	    "echo 'INFO: Backup start, instance: db, backup ID: TQVETF, backup mode: FULL'\n"
	    "mkdir -p $3/backups/db/TQVETF/database; cd $3/backups/db/TQVETF\n"
	    "printf 'stream = true\\nstatus = OK\\nnote = 1\\n' >backup.control\n"
	    "data=%s; cd database\n%s",
	    algorithms, scratch.datadir, script);
	scratch_program(&scratch, "gs_probackup", program);
	ok = backup_make(&storage, &facts, &why);
	CHECK_GT(small_file_read(storage.place.backups, "TQVETF/backup.control",
		     control, sizeof(control)),
	    0);
	scratch_drop(&scratch);
	return ok;
}

static void
the_first_error_is_reported_amid_megabytes_of_progress(void)
{
	CHECK(!makes(
	    "progress() { yes 'INFO: Progress: (3/9). Process file \"base/1/2\"' | head -n 30000; }\n"
	    "progress; echo 'ERROR: Corruption detected'; progress\n"
	    "echo 'ERROR: Data files transferring failed'; exit 1\n"));
	CHECK_STR(why.text, "gs_probackup has failed: Corruption detected");
}

static void
the_database_comes_before_every_backup(void)
{
	CHECK(makes(
	    "[ $(nice) -ge 10 ]; grep -x 500 /proc/self/oom_score_adj\n"));
}

static void
a_full_disk_is_named(void)
{
	CHECK(!makes(
	    "echo 'ERROR: Cannot write: No space left on device'; exit 1\n"));
	CHECK_HAS(why.text, "/backup is full");
}

static void
a_backup_needs_the_whole_checkpoint_of_mot(void)
{
	CHECK(makes(""));
	CHECK(makes(
	    "printf '\\377\\377\\377\\377\\377\\377\\377\\377' >mot.ctrl\n"));
	CHECK(makes(MOT_CONTROL MOT_FILES "mkdir chkpt_6; : >chkpt_6/6.map\n"));
	CHECK_HAS(control, "status = OK");
	CHECK(!makes(MOT_CONTROL));
	CHECK(!makes(MOT_CONTROL MOT_FILES "rm chkpt_7/7.map\n"));
	CHECK(!makes(MOT_CONTROL MOT_FILES ": >chkpt_7/tab_2_0.cp\n"));
	CHECK_HAS(why.text, "MOT");
	CHECK_STR(control, "stream = true\nstatus = ERROR\nnote = 1\n");
}

static void
a_tablespace_that_was_created_meanwhile_fails_the_backup(void)
{
	CHECK(!makes("echo '16384 /srv/space' >tablespace_map\n"));
	CHECK_HAS(why.text, "/srv/space");
	CHECK_HAS(control, "status = ERROR");
}

static void
a_wrong_crc_fails_the_backup_although_gs_probackup_succeeds(void)
{
	CHECK(!makes(
	    "echo 'WARNING: Invalid CRC of backup file \"pg_clog/0\" : 1. Expected 2'\n"));
	CHECK_HAS(why.text, "pg_clog/0");
	CHECK_HAS(control, "status = ERROR");
}

static void
a_new_role_or_a_restart_fails_the_backup(void)
{
	static const char *const changes[] = { STATE("2", "1"), /* primary */
		STATE("3", "6"), /* being promoted */
		PROCESS("71", "1000"), PROCESS("70", "1001"),
		"rm $data/postmaster.pid\n" };

	/* A standby that has only lost its primary. */
	CHECK(makes(STATE("3", "2") PROCESS("70", "1000")));
	for (size_t i = 0; i < sizeof(changes) / sizeof(changes[0]); i++) {
		CHECK(!makes(changes[i]));
		CHECK_HAS(why.text, "changed its role or was restarted");
		CHECK_HAS(control, "status = ERROR");
	}
}

static void
the_positions_of_both_releases_are_read(void)
{
	struct probackup_position position;

	CHECK(probackup_position_parse(
	    "INFO: Progress: (3/9). Validate file \"base/1/2\"", &position));
	CHECK_STR(position.activity, "validating");
	CHECK(probackup_position_parse(
	    "Progress: [==  ] 44% (4/9, done_files/total_files). backup file ",
	    &position));
	CHECK_EQ(position.file, 4);
	CHECK_EQ(position.nfiles, 9);
	CHECK(!probackup_position_parse("INFO: PGDATA size: 630MB", &position));
}

static void
zstd_is_used_if_gs_probackup_has_it(void)
{
	CHECK(makes("echo \"$*\" | grep -e '--compress '\n"));
	algorithms = "'lz4', 'zstd'";
	CHECK(!makes("echo \"$*\" | grep -e '--compress '\n"));
	CHECK(makes("echo \"$*\" | grep -e --compress-algorithm=zstd\n"));
}

static void
the_threads_leave_the_busy_processors_and_one_more(void)
{
	CHECK_EQ(decide_probackup_threads(1, 0), 2);
	CHECK_EQ(decide_probackup_threads(16, 0), 15);
	CHECK_EQ(decide_probackup_threads(16, 4.2), 11);
	CHECK_EQ(decide_probackup_threads(16, 40), 8);
	CHECK_EQ(decide_probackup_threads(256, 0), PROBACKUP_THREADS_MAX);
}

static void
gs_probackup_runs_in_utc(void)
{
	CHECK(makes("[ \"$TZ\" = UTC0 ] || exit 1\n"));
}

CHECK_CASES(gs_probackup_runs_in_utc, zstd_is_used_if_gs_probackup_has_it,
    the_threads_leave_the_busy_processors_and_one_more,
    the_first_error_is_reported_amid_megabytes_of_progress,
    the_database_comes_before_every_backup, a_full_disk_is_named,
    a_backup_needs_the_whole_checkpoint_of_mot,
    a_tablespace_that_was_created_meanwhile_fails_the_backup,
    a_wrong_crc_fails_the_backup_although_gs_probackup_succeeds,
    a_new_role_or_a_restart_fails_the_backup,
    the_positions_of_both_releases_are_read)

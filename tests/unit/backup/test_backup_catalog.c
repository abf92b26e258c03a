/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_catalog.h"

#include <string.h>

#include "tests/unit/check.h"

/* The end of a backup.control of openGauss 5.0.3. */
static char control[] = "#Result backup info\n"
			"timelineid = 1\n"
			"start-lsn = 0/6000028\n"
			"stop-lsn = 0/60001E8\n"
			"start-time = '2026-12-30 19:00:34+00'\n"
			"end-time = '2026-12-30 19:00:39+00'\n"
			"recovery-xid = 12522\n"
			"recovery-time = '2026-12-30 19:00:36+00'\n"
			"recovery-name = 'backup TQVGSY'\n"
			"data-bytes = 661317704\n"
			"wal-bytes = 16777216\n"
			"uncompressed-bytes = 661272173\n"
			"pgdata-bytes = 661272173\n"
			"status = OK\n"
			"note = 'gaussha release 92862'\n"
			"content-crc = 3439746787\n"
			"\n"
			"#Database Storage type\n"
			"storage-type = FILE\n";

static void
a_real_backup_is_read(void)
{
	struct backup backup;

	backup_control_parse("TQVGSY", control, &backup);
	CHECK_EQ(backup.status, BACKUP_GOOD);
	CHECK_EQ(backup.start_s, 1798657234);
	CHECK_EQ(backup.start_lsn.bytes, 0x6000028);
	CHECK_EQ(backup.bytes, 661317704 + 16777216);
	CHECK_EQ(backup.release, 92862);
}

/* On a standby, recovery-time was 12 s before the start. */
static void
a_backup_restores_no_time_before_its_end(void)
{
	struct backup backup;

	backup_control_parse("TQVGSY", control, &backup);
	CHECK_EQ(backup.recovery_s, 1798657239);
}

static void
a_file_that_is_cut_off_is_unreadable(void)
{
	struct backup backup;

	*strstr(control, "\nnote") = '\0';
	backup_control_parse("TQVGSY", control, &backup);
	CHECK_EQ(backup.status, BACKUP_UNREADABLE);
}

static void
a_proof_counts_only_for_its_own_backup(void)
{
	static const char text[] =
	    "backup = TQVGSY\nresult = failed\ntime = 7\nnode = n2\nfailure = 't' is\033 torn\n";
	struct backup_proof proof;

	backup_proof_parse("TQVGSY", text, &proof);
	CHECK(IS_EQ(proof.verdict, BACKUP_DISPROVEN) && IS_EQ(proof.time_s, 7));
	CHECK_STR(proof.failure, "'t' is? torn");
	backup_proof_parse("TQVGSZ", text, &proof);
	CHECK_EQ(proof.verdict, BACKUP_UNPROVEN);
	backup_proof_parse(
	    "TQVGSY", "backup = TQVGSY\nresult = passed", &proof);
	CHECK_EQ(proof.verdict, BACKUP_UNPROVEN);
}

CHECK_CASES(a_proof_counts_only_for_its_own_backup, a_real_backup_is_read,
    a_backup_restores_no_time_before_its_end,
    a_file_that_is_cut_off_is_unreadable)

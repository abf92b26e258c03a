/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/wal_archived.h"

#include "backup/backup_gap.h"
#include "tests/unit/gauss/wal/wal_scratch.h"

#define WAL      "0000000100000000000000"
#define PROMOTED ".gaussha-promoted-500-term-7-at-0000000003000400"

static struct scratch scratch;
static struct archived_wal archive;

static void
set_up(void)
{
	scratch = scratch_make();
}

static void
tear_down(void)
{
	wal_archived_done(&archive);
	scratch_drop(&scratch);
}

static void
list(void)
{
	const struct instance instance = scratch_instance(&scratch);

	wal_archived_done(&archive);
	CHECK(wal_archived_read(&instance, scratch.datadir, &archive));
}

static void
add(const char *name, uint32_t term, time_t time)
{
	wal_scratch_write(&scratch, name, term, time);
	list();
}

/* Returns the end of the chosen file's name, or "". */
static const char *
choose(time_t before_s, uint64_t number)
{
	const struct archived_file *file = wal_history_choose(&archive,
	    before_s, (struct lsn){ number * WAL_ARCHIVE_FILE_BYTES });

	return file != NULL ? file->name + strlen(WAL) : "";
}

/* Later releases must read this name. */
static void
a_promotion_is_noted_with_its_term_and_position(void)
{
	struct archived_file note = {
		.time = 500, .term = 7, .fork = { 0x3000400 }
	};

	CHECK_EQ(wal_archived_note_promotion(
		     scratch.datadir, note.time, note.term, note.fork),
	    0);
	CHECK_EQ(wal_archived_note_promotion(
		     scratch.datadir, note.time, note.term, note.fork),
	    0);
	CHECK(scratch_has(&scratch, PROMOTED));
	list();
	note = wal_history_start(&archive, 500);
	CHECK(IS_EQ(archive.n, 1) && IS_EQ(note.time, 500) &&
	      IS_EQ(note.term, 7) && IS_EQ(note.fork.bytes, 0x3000400));
	CHECK_EQ(wal_history_start(&archive, 499).time, 0);
	CHECK(!wal_history_parse_note(".gaussha-promoted-500", &note));
	CHECK(!wal_history_parse_note(".gaussha-restored--5", &note));
}

static void
each_history_of_a_promotion_has_its_own_files(void)
{
	add(WAL "02", 6, 200);
	add(WAL "03", 6, 300);
	add(WAL "04", 6, 400);
	add(PROMOTED, 0, 0);
	CHECK(IS_STR(choose(0, 2), "02") && IS_STR(choose(0, 3), "") &&
	      IS_STR(choose(500, 3), "03"));
	add(WAL "03.19700101T001000", 6, 300);
	add(WAL "03", 7, 600);
	add(WAL "05", 7, 800);
	CHECK_STR(choose(0, 3), "03");
	CHECK_STR(choose(0, 4), "");
	CHECK_STR(choose(500, 3), "03.19700101T001000");
	CHECK_STR(choose(500, 4), "04");
	CHECK_STR(choose(500, 5), "");
}

static void
the_former_history_has_what_the_new_primary_archived_for_it(void)
{
	add(PROMOTED, 0, 0);
	add(WAL "02", 6, 510);
	add(WAL "03", 7, 600);
	CHECK(IS_STR(choose(500, 2), "02") && IS_STR(choose(500, 3), "03"));
}

static void
the_term_decides_if_a_clock_was_wrong(void)
{
	add(PROMOTED, 0, 0);
	add(WAL "03.19700101T001000", 6, 900);
	add(WAL "04", 6, 950);
	add(WAL "03", 7, 400);
	CHECK(IS_STR(choose(0, 3), "03") && IS_STR(choose(0, 4), ""));
	CHECK(IS_STR(choose(500, 3), "03.19700101T001000") &&
	      IS_STR(choose(500, 4), "04"));
}

/* The clocks were set back between the two restores. */
static void
the_local_time_in_a_name_does_not_count(void)
{
	add(".gaussha-restored-500", 0, 0);
	add(".gaussha-restored-900", 0, 0);
	add(WAL "03.20261025T025000", 1, 400);
	add(WAL "03.20261025T021000", 1, 600);
	add(WAL "03", 1, 1000);
	CHECK_STR(choose(500, 3), "03.20261025T025000");
	CHECK_STR(choose(900, 3), "03.20261025T021000");
	CHECK_STR(choose(0, 3), "03");
}

static const char *
gap(void)
{
	static struct archived_gap found;
	const struct instance owner = scratch_instance(&scratch);

	list();
	backup_gap_verify(&owner, scratch.datadir, 1, &archive);
	wal_archived_find_gap(&archive, &found);
	return found.nmissing != 0 ? found.first + strlen(WAL) : "";
}

static const char *
path_of(const char *name)
{
	static char path[PATH_MAX];

	snprintf(path, sizeof(path), "%s/%s", scratch.datadir, name);
	return path;
}

static void
a_file_without_its_wal_is_a_gap(void)
{
	char other[PATH_MAX];

	add(".gaussha-database-42", 0, 0);
	add(WAL "02", 1, 200);
	add(WAL "03", 1, 300);
	add(WAL "04", 1, 400);
	CHECK_STR(gap(), "");
	CHECK_EQ(truncate(path_of(WAL "03"), 8192), 0);
	CHECK_STR(gap(), "03");
	CHECK_EQ(truncate(path_of(WAL "03"), 0), 0);
	CHECK_STR(gap(), "03");
	CHECK_EQ(truncate(path_of(WAL "03"), WAL_ARCHIVE_FILE_BYTES), 0);
	CHECK_STR(gap(), "03");
	add(WAL "09", 1, 300);
	strcpy(other, path_of(WAL "09"));
	CHECK_EQ(rename(other, path_of(WAL "03")), 0);
	CHECK_STR(gap(), "03");
	add(WAL "03", 1, 300);
	CHECK_EQ(unlink(path_of(".gaussha-database-42")), 0);
	add(".gaussha-database-43", 0, 0);
	CHECK_STR(gap(), "02");
}

static void
overwrite(const char *name, off_t at, char byte)
{
	const int fd = open(path_of(name), O_WRONLY);

	CHECK(IS_EQ(pwrite(fd, &byte, 1, at), 1) && IS_EQ(close(fd), 0));
}

static void
a_corrupt_or_missing_record_is_a_gap(void)
{
	add(WAL "02", 1, 200);
	add(WAL "03", 1, 300);
	overwrite(WAL "03", 48, 9);
	CHECK_STR(gap(), "03");
	overwrite(WAL "03", 48, 0);
	CHECK_STR(gap(), "");
	overwrite(WAL "03", 40, 0);
	CHECK_STR(gap(), "03");
}

static void
a_short_last_file_is_a_gap_unless_it_is_being_written(void)
{
	add(WAL "02", 1, 200);
	add(WAL "03", 1, 300);
	CHECK_EQ(truncate(path_of(WAL "03"), 8192), 0);
	CHECK(IS_STR(gap(), "") && IS_EQ(archive.n, 1));
	CHECK_EQ(utime(path_of(WAL "03"), &(struct utimbuf){ 300, 300 }), 0);
	CHECK_STR(gap(), "03");
}

CHECK_CASES_WITH(set_up, tear_down, a_corrupt_or_missing_record_is_a_gap,
    a_promotion_is_noted_with_its_term_and_position,
    each_history_of_a_promotion_has_its_own_files,
    the_former_history_has_what_the_new_primary_archived_for_it,
    the_term_decides_if_a_clock_was_wrong,
    the_local_time_in_a_name_does_not_count, a_file_without_its_wal_is_a_gap,
    a_short_last_file_is_a_gap_unless_it_is_being_written)

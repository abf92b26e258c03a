/* SPDX-License-Identifier: GPL-2.0-or-later */
/* What a restored backup or a kept copy has: recovery.conf, the log of its
 * recovery, and postgresql.conf. Also the time of --to, the control files of a
 * backup, and a page of WAL. */
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "backup/backup_tablespaces.h"
#include "backup/restore/restore_result.h"
#include "backup/restore/wal_cut.h"
#include "backup/wal_archived.h"
#include "backup/wal_ends.h"
#include "cli/times.h"
#include "gauss/files/kept_copy.h"
#include "lib/text.h"

#define TEXT_MAX 8192

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void
isolate(const char *text)
{
	static char isolated[TEXT_MAX], undone[TEXT_MAX];
	struct conf_setting mode = { .name = "archive_mode" };

	if (!kept_settings_isolate(
		text, "/data/db's", "gaussha_db_s", isolated, TEXT_MAX))
		return;
	conf_file_parse(isolated, &mode, 1);
	if (strcmp(mode.value, "off") != 0 ||
	    !kept_settings_undo(isolated, undone, TEXT_MAX))
		abort();
}

/* A time is shown as a text that means the same. */
static void
parse_time(const char *text)
{
	const struct timespec now = { 1769860800, 0 };
	char shown[TIMES_TEXT_MAX];
	struct timespec time, again;

	if (times_parse(text, now, &time, NULL) &&
	    time.tv_sec > now.tv_sec / 2 && time.tv_sec < 2 * now.tv_sec &&
	    (!times_parse(times_text(time, shown), now, &again, NULL) ||
		again.tv_sec != time.tv_sec || again.tv_nsec != time.tv_nsec))
		abort();
}

static void
parse_backup(const char *text)
{
	static struct backup_contents contents;
	struct backup_tablespace tablespace;
	struct text_line line;

	if (backup_contents_parse_control(text, &contents))
		(void)backup_contents_add_file(text, &contents);
	if (text_next_line(&text, &line) &&
	    backup_tablespace_parse(&line, text, &tablespace) &&
	    strstr(tablespace.inner, "/../") != NULL)
		abort();
}

/* The fuzzer cannot guess checksums. */
static bool
add_record(const struct wal_record *record, void *search)
{
	struct wal_record intact = *record;

	intact.is_intact = true;
	return wal_cut_add_record(&intact, search);
}

static void
parse_page(const uint8_t *data, size_t size)
{
	unsigned char page[WAL_PAGE_BYTES + 2] = { 0x74, 0xD0 };
	struct wal_version version = { 0 };
	struct wal_commits commits = { 0 };
	struct wal_reader reader = { 0 };
	static struct wal_search search;

	memcpy(page + 2, data, size);
	(void)wal_version_add_page(&version, page);
	(void)wal_records_add_page(
	    &commits.reader, page, wal_commits_add_record, &commits);
	memset(&search, 0, sizeof(search));
	search.target_us = INT64_C(1769860800000000);
	(void)wal_records_add_page(&reader, page, add_record, &search);
	if (decide_wal_cut(&search).point.ncommits > search.point.ncommits)
		abort();
}

int
LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	static char text[TEXT_MAX], directory[PATH_MAX];
	struct recovery_log log = { 0 };
	struct restore_target target;
	struct archived_file note;

	if (size >= TEXT_MAX)
		return 0;
	memcpy(text, data, size);
	text[size] = '\0';
	isolate(text);
	parse_time(text);
	parse_backup(text);
	parse_page(data, size);
	restore_result_parse_line(text, &log);
	(void)restore_target_parse_time(text);
	if (wal_archived_directory(text, directory) && directory[0] != '/')
		abort();
	if (wal_history_parse_note(text, &note) && note.time <= 0)
		abort();
	restore_target_parse(text, &target);
	(void)restore_target_add(&target, 1, size % 2 == 0, text, TEXT_MAX);
	return 0;
}

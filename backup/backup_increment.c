/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_increment.h"

#include <dirent.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "cli/terminal/progress.h"
#include "gauss/instance.h"
#include "gauss/markers/incarnation.h"
#include "gauss/owner.h"
#include "gauss/sessions/session.h"
#include "lib/run.h"
#include "lib/why.h"

#define SETTING  "enable_cbm_tracking"
#define SET_MS   600000
#define QUERY_MS 10000
/*
 * How long the record of changed pages is kept. An incremental backup needs the
 * changes since the last backup. If they are gone, it fails, and a full backup
 * is made instead.
 */
#define KEPT_S (3 * 24 * 3600)

static bool
has_increments(const struct backup_config *config)
{
	return !config->is_off && config->options.full_days > 1;
}

bool
backup_increment_configure(const char *database,
    const struct backup_config *former, const struct backup_config *wanted,
    struct why *why)
{
	const char *const argv[] = { "gaussha", "set", "--apply", "--yes",
		"--db", database,
		has_increments(wanted) ? SETTING "=on" : SETTING "=off", NULL };
	static struct run tool;
	bool ok;

	if (has_increments(wanted) ? has_increments(former)
				   : former->options.full_days <= 1)
		return true;
	tool = (struct run){ .argv = argv,
		.deadline = moment_after(moment_now(), SET_MS) };
	progress_begin_logged("setting " SETTING);
	ok = run(&tool, why);
	progress_end();
	return ok;
}

void
backup_increment_origin(const struct instance *owner, const char *node,
    char ret_origin[BACKUP_ORIGIN_MAX])
{
	const struct moment deadline = moment_after(moment_now(), QUERY_MS);
	const uint64_t incarnation = incarnation_read(owner, node);
	enum session_failure failure;
	struct server_state state;
	struct why why;
	struct session *session = session_open(owner, deadline, &failure, &why);
	char tracks[8];

	ret_origin[0] = '\0';
	if (session != NULL && incarnation != 0 &&
	    session_setting(
		session, deadline, SETTING, tracks, sizeof(tracks), &why) &&
	    strcmp(tracks, "on") == 0 &&
	    session_state(session, deadline, &state, &why) && state.term != 0)
		snprintf(ret_origin, BACKUP_ORIGIN_MAX,
		    "%" PRIu64 "-%016" PRIx64, state.term, incarnation);
	session_close(session);
}

/*
 * Returns the highest WAL position at which a file in pg_cbm that is older than
 * KEPT_S ends, or 0. The files are named pg_xlog_NUMBER_START_END.cbm, and END
 * is 0 while the server appends.
 */
static uint64_t
find_old_end(const struct instance *owner, int64_t now_s)
{
	char path[PATH_MAX + 16];
	const struct dirent *entry;
	struct owner_euid saved;
	uint64_t end, last = 0;
	struct stat st;
	DIR *files;

	snprintf(path, sizeof(path), "%s/pg_cbm", owner->datadir);
	if (!owner_euid_switch(owner, &saved))
		return 0;
	files = opendir(path);
	while (files != NULL && (entry = readdir(files)) != NULL)
		if (sscanf(entry->d_name,
			"pg_xlog_%*[0-9]_%*16[0-9A-F]_%16" SCNx64, &end) == 1 &&
		    end > last &&
		    fstatat(dirfd(files), entry->d_name, &st, 0) == 0 &&
		    st.st_mtime < now_s - KEPT_S)
			last = end;
	if (files != NULL)
		closedir(files);
	owner_euid_restore(&saved);
	return last;
}

void
backup_increment_trim(const struct instance *owner, int64_t now_s)
{
	const struct moment deadline = moment_after(moment_now(), QUERY_MS);
	const uint64_t end = find_old_end(owner, now_s);
	enum session_failure failure;
	struct session *session;
	struct why why;
	char sql[64];

	if (end == 0)
		return;
	snprintf(sql, sizeof(sql), "select pg_cbm_recycle_file('%X/%X')",
	    (unsigned)(end >> 32), (unsigned)end);
	session = session_open(owner, deadline, &failure, &why);
	if (session != NULL)
		(void)session_execute(session, deadline, sql, &why);
	session_close(session);
}

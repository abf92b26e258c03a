/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "keeper/features/replication/archive_notes.h"

#include <errno.h>
#include <glob.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "gauss/markers/restore_files.h"
#include "gauss/owner.h"
#include "gauss/wal/wal_files.h"
#include "keeper/keeper.h"

/* For this long after a promotion the displaced files are searched too, which
 * lists the whole archive. */
#define SEARCH_S 120
/* A former primary that is removed later than this was no loss. */
#define REMOVAL_S 3600

static bool
differs_from_own(
    const struct instance *owner, const char *name, const char *path)
{
	char xlog[PATH_MAX + 16], own[WAL_PAGE_BYTES], other[WAL_PAGE_BYTES];
	const int other_fd = small_file_open_regular("/", path);
	bool differs = false;
	int own_fd;

	snprintf(xlog, sizeof(xlog), "%s/pg_xlog", owner->datadir);
	own_fd = small_file_open_regular(xlog, name);
	while (own_fd >= 0 && other_fd >= 0 && !differs &&
	       read(own_fd, own, sizeof(own)) == sizeof(own) &&
	       read(other_fd, other, sizeof(other)) == sizeof(other))
		differs = memcmp(own, other, sizeof(own)) != 0;
	if (own_fd >= 0)
		close(own_fd);
	if (other_fd >= 0)
		close(other_fd);
	return differs;
}

/* Only a complete file is archived, so it continues beyond the position. */
bool
archive_notes_find_abandoned(const struct instance *owner, const char *archive,
    const struct promotion_entry *entry, time_t since_s)
{
	char name[WAL_ARCHIVE_NAME_MAX], pattern[PATH_MAX + 64];
	glob_t found = { 0 };
	bool is_found = false;
	struct stat st;

	snprintf(pattern, sizeof(pattern), "%s/%s", archive,
	    wal_archive_name(entry->lsn, name));
	(void)glob(pattern, 0, NULL, &found);
	snprintf(
	    pattern, sizeof(pattern), "%s/%s.????????T??????", archive, name);
	if (time(NULL) < entry->when_s + SEARCH_S)
		(void)glob(pattern, GLOB_APPEND, NULL, &found);
	for (size_t i = 0; i < found.gl_pathc && !is_found; i++)
		is_found = stat(found.gl_pathv[i], &st) == 0 &&
			   st.st_mtime >= since_s &&
			   st.st_mtime < entry->when_s &&
			   differs_from_own(owner, name, found.gl_pathv[i]);
	globfree(&found);
	return is_found;
}

/*
 * Returns true if the former primary was removed before this promotion, as by
 * gaussha survive. It may have continued alone, which this node cannot know.
 */
static bool
follows_removal(
    const struct keeper *keeper, const struct promotion_entry *entry)
{
	uint32_t node;

	if (time(NULL) >= entry->when_s + REMOVAL_S ||
	    connection_node_of(keeper, entry->to) == 0)
		return false;
	/* peers_name() gives these names to all but the nodes that it knows. */
	if (sscanf(entry->from, "node %" SCNu32, &node) == 1)
		return connection_name_of(keeper, node)[0] == '\0';
	return entry->from[0] != '\0' && strchr(entry->from, ' ') == NULL &&
	       connection_node_of(keeper, entry->from) == 0;
}

bool
archive_notes_follows_restore(
    const struct history *history, unsigned i, const struct restore_mark *mark)
{
	return mark->time_s == 0 ||
	       (i > 0 && history->entries[i - 1].term > mark->term);
}

/*
 * A promotion that has lost no acknowledged commit may still abandon WAL, such
 * as that of asynchronous commits.
 */
static bool
begins_history(const struct database *database, const struct instance *owner,
    const char *archive, unsigned i)
{
	const struct history *history = &database->history;
	const struct promotion_entry *entry = &history->entries[i];

	if (history_may_have_lost(entry))
		return true;
	return entry->term == database->archive_permit.permit.term &&
	       strcmp(entry->from, entry->to) != 0 &&
	       (follows_removal(database->keeper, entry) ||
		   archive_notes_find_abandoned(owner, archive, entry,
		       i > 0 ? history->entries[i - 1].when_s : 0));
}

bool
archive_notes_write(const struct database *database,
    const struct instance *owner, const char *archive, struct why *why)
{
	static struct restore_mark mark;
	struct owner_euid saved;
	int error = 0;

	(void)restore_mark_read(owner, &mark);
	if (!owner_euid_switch(owner, &saved))
		return why_fail(
		    why, "cannot act as %s: %s", owner->owner, strerror(errno));
	for (unsigned i = 0; i < database->history.n && error == 0; i++) {
		const struct promotion_entry *entry =
		    &database->history.entries[i];

		if (archive_notes_follows_restore(
			&database->history, i, &mark) &&
		    begins_history(database, owner, archive, i))
			error = wal_archived_note_promotion(
			    archive, entry->when_s, entry->term, entry->lsn);
	}
	owner_euid_restore(&saved);
	return error == 0 ||
	       why_fail(why, "a promotion cannot be noted in %.300s: %s",
		   archive, strerror(-error));
}

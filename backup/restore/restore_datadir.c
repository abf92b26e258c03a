/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_datadir.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backup/backup_host.h"
#include "backup/restore/restore_observe.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/no_data.h"
#include "gauss/files/server_files.h"
#include "gauss/files/tablespaces.h"
#include "gauss/markers/restore_files.h"
#include "lib/tree.h"

/*
 * openGauss and the agent treat a directory with this file as half built. A
 * restore writes MARK_TEXT into it, followed by the path of the copy of the
 * former data, if it makes one.
 */
#define MARK_TEXT "gaussha-restore\n"

#define PARTIAL_OF(present) PATH_OF("%s.gaussha-copying", (present)->datadir)

enum entry_kind {
	ENTRY_MISSING,
	ENTRY_FILE,
	ENTRY_DIRECTORY,
	ENTRY_PLACE, /* a link or a mount point for a part of the database */
	/*
	 * Never deleted: logs, other links and mount points, and the file and
	 * the subdirectory that this restore has created.
	 */
	ENTRY_STAYS,
};

struct entry {
	const char *name;
	const char *path;    /* in the data directory */
	const char *content; /* the same path, followed by "/." */
	enum entry_kind kind;
};

static enum entry_kind
kind_of(const struct instance *present, const char *name, const char *path)
{
	struct stat st, own;

	AS_OWNER_OR(present, abort()); /* the owner has listed the directory */
	if (lstat(path, &st) != 0)
		return ENTRY_MISSING;
	if (strcmp(name, SERVER_BUILD_MARKER) == 0 ||
	    strcmp(name, "pg_log") == 0 || strcmp(name, "lost+found") == 0 ||
	    strcmp(path, RESTORE_DATADIR_INNER(present->datadir)) == 0)
		return ENTRY_STAYS;
	if (S_ISDIR(st.st_mode) && stat(present->datadir, &own) == 0 &&
	    st.st_dev == own.st_dev)
		return ENTRY_DIRECTORY;
	if (stat(path, &st) != 0 || !S_ISDIR(st.st_mode))
		return ENTRY_FILE;
	return no_data_is_own_name(name) ? ENTRY_PLACE : ENTRY_STAYS;
}

typedef bool entry_visitor(const struct instance *present,
    const struct entry *entry, const char *other, struct why *why);

/*
 * For each name in the directory "listed", calls visit() with the data
 * directory's entry of that name. visit() runs with the caller's rights, not
 * with those of the database's owner.
 */
static bool
each_entry(const struct instance *present, const char *listed,
    entry_visitor *visit, const char *other, struct why *why)
{
	g_auto(GStrv) names = NULL;

	{
		AS_OWNER_OR(present, return owner_fail(why));
		names = backup_directory_names(listed);
	}
	if (names == NULL)
		return why_fail(
		    why, "%.300s cannot be read: %s", listed, strerror(errno));
	for (char **name = names; *name != NULL; name++) {
		const char *path = OWNER_PATH(present, *name);
		const struct entry entry = { *name, path, PATH_OF("%s/.", path),
			kind_of(present, *name, path) };

		if (!visit(present, &entry, other, why))
			return false;
	}
	return true;
}

static bool
copy_path(const struct instance *present, const char *from, const char *to,
    struct why *why)
{
	return backup_system_run(present,
	    TEXT_LIST(
		"cp", "-RP", "--preserve=mode,timestamps", "--", from, to),
	    why);
}

static bool
flush_disk(const struct instance *present, const char *path, struct why *why)
{
	return backup_system_run(
	    present, TEXT_LIST("sync", "-f", "--", path), why);
}

static bool
copy_entry(const struct instance *present, const struct entry *entry,
    const char *partial, struct why *why)
{
	return entry->kind == ENTRY_STAYS || entry->kind == ENTRY_MISSING ||
	       copy_path(present,
		   entry->kind == ENTRY_PLACE ? entry->content : entry->path,
		   PATH_OF("%s/%s", partial, entry->name), why);
}

static bool
make_partial(const struct instance *present, struct why *why)
{
	const char *partial = PARTIAL_OF(present);
	int error;

	if (!backup_tree_remove(present, partial, why))
		return false;
	error = owner_directory_make_own(present, partial);
	if (error != 0)
		return why_fail(why, "%.300s cannot be created: %s", partial,
		    strerror(-error));
	return each_entry(
		   present, present->datadir, copy_entry, partial, why) &&
	       flush_disk(present, partial, why);
}

/*
 * Gives the temporary copy of the data directory its final path. If an
 * interrupted command has done so already, the copy is renamed to itself, which
 * finishes the renaming of its tablespaces.
 */
static bool
finish_copy(const struct instance *present, const char *path, struct why *why)
{
	static struct instance copy;
	struct why problem;
	struct stat st;

	copy = *present;
	TEXT_COPY(copy.datadir, PARTIAL_OF(present));
	if (owner_file_stat(present, path, &st) != -ENOENT)
		TEXT_COPY(copy.datadir, path);
	else if (owner_file_stat(present, copy.datadir, &st) == -ENOENT)
		return true; /* the administrator has deleted the copy */
	if (!kept_directory_move(&copy, path, why))
		return false;
	/*
	 * A failure is ignored, because the next start of the database isolates
	 * the kept copies again.
	 */
	(void)kept_copy_isolate_all(present, &problem);
	return true;
}

bool
restore_datadir_copy(
    const struct instance *present, const char *copy, struct why *why)
{
	return (owner_file_exists(present, copy) ||
		   make_partial(present, why)) &&
	       finish_copy(present, copy, why);
}

/*
 * Returns the path of the kept copy that the build's marker names, or "" if it
 * names none. Returns NULL if no restore has written that file.
 */
static const char *
read_mark(const struct instance *present)
{
	static char text[sizeof(MARK_TEXT) + KEPT_DIRECTORY_MAX];

	return owner_file_read(
		   present, SERVER_BUILD_MARKER, text, sizeof(text)) > 0
		   ? text_behind(text, MARK_TEXT)
		   : NULL;
}

bool
restore_datadir_is_given_up(const struct instance *present)
{
	return read_mark(present) != NULL;
}

static bool
delete_entry(const struct instance *present, const struct entry *entry,
    const char *spared, struct why *why)
{
	if (entry->kind == ENTRY_STAYS ||
	    (spared != NULL && (entry->kind == ENTRY_FILE ||
				   strcmp(entry->name, spared) == 0)))
		return true;
	if (entry->kind != ENTRY_PLACE)
		return backup_tree_remove(present, entry->path, why);
	AS_OWNER_OR(present, return owner_fail(why));
	const int error = tree_empty(entry->content);

	return error == 0 || why_fail(why, "%.300s cannot be deleted: %s",
				 entry->content, strerror(-error));
}

static bool
delete_tablespace(
    const struct tablespace *tablespace, void *name, struct why *why)
{
	char path[PATH_MAX];
	int error;

	if (!tablespace_find_files(tablespace, name, path))
		return true;
	error = tree_remove(path);
	return error == 0 || why_fail(why, "%.300s cannot be deleted: %s", path,
				 strerror(-error));
}

bool
restore_datadir_give_up(
    const struct instance *present, const char *copy, struct why *why)
{
	g_autofree char *mark = g_strconcat(MARK_TEXT, copy, NULL);
	char name[TABLESPACE_NAME_MAX] = "";
	const char *kept;

	if (read_mark(present) == NULL &&
	    ((copy != NULL && !make_partial(present, why)) ||
		!backup_file_write(present, SERVER_BUILD_MARKER, mark, why)))
		return false;
	kept = read_mark(present);
	if (kept != NULL && kept[0] != '\0' && !finish_copy(present, kept, why))
		return false;
	(void)tablespaces_node_name(present, name, NULL);
	return tablespaces_each(present, delete_tablespace, name, why) &&
	       each_entry(
		   present, present->datadir, delete_entry, "pg_xlog", why) &&
	       restore_mark_remove(present, why);
}

bool
restore_datadir_empty(const struct instance *present, struct why *why)
{
	return each_entry(present, present->datadir, delete_entry, NULL, why);
}

bool
restore_datadir_take(const struct instance *present,
    const struct instance *recovered, struct why *why)
{
	const char *inner = RESTORE_DATADIR_INNER(present->datadir);

	return backup_tree_remove(present, inner, why) &&
	       copy_path(present, recovered->datadir, inner, why) &&
	       flush_disk(present, inner, why);
}

bool
restore_datadir_drop(const struct instance *present,
    const struct instance *recovered, struct why *why)
{
	const char *partial = PARTIAL_OF(present);

	return backup_tree_remove(present, partial, why) &&
	       kept_directory_move(recovered, partial, why) &&
	       backup_tree_remove(present, partial, why);
}

static bool
move_entry(const struct instance *present, const struct entry *entry,
    const char *inner, struct why *why)
{
	const char *from = PATH_OF("%s/%s", inner, entry->name);
	const char *content = PATH_OF("%s/.", from);

	if (entry->kind != ENTRY_PLACE && entry->kind != ENTRY_STAYS) {
		AS_OWNER_OR(present, return owner_fail(why));
		return rename(from, entry->path) == 0 ||
		       why_fail(why, "%.200s cannot be renamed to %.200s: %s",
			   from, entry->path, strerror(errno));
	}
	return (entry->kind == ENTRY_STAYS ||
		   (copy_path(present, content, entry->path, why) &&
		       flush_disk(present, entry->content, why))) &&
	       backup_tree_remove(present, from, why);
}

bool
restore_datadir_fill(const struct instance *present, struct why *why)
{
	const char *inner = RESTORE_DATADIR_INNER(present->datadir);

	if (!owner_file_exists(present, inner))
		return true;
	return each_entry(present, inner, move_entry, inner, why) &&
	       flush_disk(present, present->datadir, why) &&
	       backup_file_remove(present, SERVER_BUILD_MARKER, why) &&
	       backup_tree_remove(present, inner, why);
}

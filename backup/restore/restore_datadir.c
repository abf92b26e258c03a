/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_datadir.h"

#include <dirent.h>
#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "backup/restore/restore_observe.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/no_data.h"
#include "gauss/files/server_files.h"
#include "gauss/files/tablespaces.h"
#include "gauss/instance.h"
#include "gauss/markers/restore_files.h"
#include "gauss/owner.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/tree.h"

/*
 * openGauss and the agent treat a directory with this file as half built. A
 * restore writes MARK_TEXT into it, followed by the path of the copy of the
 * former data, if it makes one.
 */
#define MARK_TEXT "gaussha-restore\n"
#define PARTIAL   ".gaussha-copying"
#define ENTRY_MAX (PATH_MAX + NAME_MAX + 64)
#define LONG_MS   (INT64_C(7) * 24 * 3600 * 1000)

bool
restore_datadir_inner(const char *datadir, char ret_path[PATH_MAX])
{
	return snprintf(ret_path, PATH_MAX, "%s%s" RESTORE_SUFFIX, datadir,
		   strrchr(datadir, '/')) < PATH_MAX;
}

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
	char path[ENTRY_MAX];    /* in the data directory */
	char content[ENTRY_MAX]; /* the same path, followed by "/." */
	enum entry_kind kind;
};

static void
examine_entry(
    const struct instance *present, const char *name, struct entry *ret_entry)
{
	struct stat st, own;
	char inner[PATH_MAX];

	ret_entry->name = name;
	snprintf(ret_entry->path, ENTRY_MAX, "%s/%s", present->datadir, name);
	snprintf(
	    ret_entry->content, ENTRY_MAX, "%s/%s/.", present->datadir, name);
	if (!restore_datadir_inner(present->datadir, inner))
		inner[0] = '\0';
	if (lstat(ret_entry->path, &st) != 0)
		ret_entry->kind = ENTRY_MISSING;
	else if (strcmp(name, SERVER_BUILD_MARKER) == 0 ||
		 strcmp(name, "pg_log") == 0 ||
		 strcmp(name, "lost+found") == 0 ||
		 strcmp(ret_entry->path, inner) == 0)
		ret_entry->kind = ENTRY_STAYS;
	else if (S_ISDIR(st.st_mode) && stat(present->datadir, &own) == 0 &&
		 st.st_dev == own.st_dev)
		ret_entry->kind = ENTRY_DIRECTORY;
	else if (stat(ret_entry->path, &st) != 0 || !S_ISDIR(st.st_mode))
		ret_entry->kind = ENTRY_FILE;
	else
		ret_entry->kind =
		    no_data_is_own_name(name) ? ENTRY_PLACE : ENTRY_STAYS;
}

static bool
act_as_owner(const struct instance *present, struct owner_euid *ret_saved,
    struct why *why)
{
	return owner_euid_switch(present, ret_saved) ||
	       why_fail(why, "cannot act as the database's owner: %s",
		   strerror(errno));
}

static int
is_no_dot(const struct dirent *entry)
{
	return strcmp(entry->d_name, ".") != 0 &&
	       strcmp(entry->d_name, "..") != 0;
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
	struct owner_euid saved;
	struct dirent **names;
	struct entry entry;
	bool ok;
	int n;

	if (!act_as_owner(present, &saved, why))
		return false;
	n = scandir(listed, &names, is_no_dot, alphasort);
	ok = n >= 0 || why_fail(why, "%.300s cannot be read: %s", listed,
			   strerror(errno));
	owner_euid_restore(&saved);
	for (int i = 0; i < n; i++) {
		ok = ok && act_as_owner(present, &saved, why);
		if (ok) {
			examine_entry(present, names[i]->d_name, &entry);
			owner_euid_restore(&saved);
			ok = visit(present, &entry, other, why);
		}
		free(names[i]);
	}
	if (n >= 0)
		free(names);
	return ok;
}

static bool
run_as_owner(
    const struct instance *present, const char *const argv[], struct why *why)
{
	static struct run tool;

	tool = (struct run){ .argv = argv,
		.directory = "/",
		.uid = present->uid,
		.gid = present->gid,
		.deadline = moment_after(moment_now(), LONG_MS) };
	return run(&tool, why);
}

static bool
copy_path(const struct instance *present, const char *from, const char *to,
    struct why *why)
{
	const char *const argv[] = { "cp", "-RP", "--preserve=mode,timestamps",
		"--", from, to, NULL };

	return run_as_owner(present, argv, why);
}

static bool
flush_disk(const struct instance *present, const char *path, struct why *why)
{
	const char *const argv[] = { "sync", "-f", "--", path, NULL };

	return run_as_owner(present, argv, why);
}

/*
 * Deletes as the database's owner. The argument "remove" is tree_remove() or
 * tree_empty().
 */
static bool
delete_path(const struct instance *present, int (*remove)(const char *path),
    const char *path, struct why *why)
{
	struct owner_euid saved;
	int error;

	if (!act_as_owner(present, &saved, why))
		return false;
	error = remove(path);
	owner_euid_restore(&saved);
	return error == 0 || why_fail(why, "%.300s cannot be deleted: %s", path,
				 strerror(-error));
}

static bool
copy_entry(const struct instance *present, const struct entry *entry,
    const char *partial, struct why *why)
{
	char to[ENTRY_MAX];

	snprintf(to, sizeof(to), "%s/%s", partial, entry->name);
	return entry->kind == ENTRY_STAYS || entry->kind == ENTRY_MISSING ||
	       copy_path(present,
		   entry->kind == ENTRY_PLACE ? entry->content : entry->path,
		   to, why);
}

static const struct instance *
partial_of(const struct instance *present)
{
	static struct instance partial;

	partial = *present;
	(void)TEXT_APPEND(partial.datadir, PARTIAL);
	return &partial;
}

static bool
make_partial(const struct instance *present, struct why *why)
{
	const char *partial = partial_of(present)->datadir;
	int error;

	if (!delete_path(present, tree_remove, partial, why))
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

	copy = *partial_of(present);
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
		   present, SERVER_BUILD_MARKER, text, sizeof(text)) > 0 &&
		       strncmp(text, MARK_TEXT, strlen(MARK_TEXT)) == 0
		   ? text + strlen(MARK_TEXT)
		   : NULL;
}

bool
restore_datadir_is_given_up(const struct instance *present)
{
	return read_mark(present) != NULL;
}

static bool
write_mark(const struct instance *present, const char *copy, struct why *why)
{
	char text[sizeof(MARK_TEXT) + KEPT_DIRECTORY_MAX];
	int error;

	snprintf(text, sizeof(text), MARK_TEXT "%s", copy);
	error =
	    owner_file_write(present, SERVER_BUILD_MARKER, text, strlen(text));
	return error == 0 ||
	       why_fail(why, "%s in %.300s cannot be written: %s",
		   SERVER_BUILD_MARKER, present->datadir, strerror(-error));
}

static bool
delete_entry(const struct instance *present, const struct entry *entry,
    const char *spared, struct why *why)
{
	if (entry->kind == ENTRY_STAYS ||
	    (spared != NULL && (entry->kind == ENTRY_FILE ||
				   strcmp(entry->name, spared) == 0)))
		return true;
	return entry->kind == ENTRY_PLACE
		   ? delete_path(present, tree_empty, entry->content, why)
		   : delete_path(present, tree_remove, entry->path, why);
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
	char name[TABLESPACE_NAME_MAX] = "";
	const char *kept;

	if (read_mark(present) == NULL &&
	    ((copy != NULL && !make_partial(present, why)) ||
		!write_mark(present, copy != NULL ? copy : "", why)))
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

static bool
rename_entry(const struct instance *present, const char *from, const char *to,
    struct why *why)
{
	struct owner_euid saved;
	bool ok;

	if (!act_as_owner(present, &saved, why))
		return false;
	ok = rename(from, to) == 0 ||
	     why_fail(why, "%.200s cannot be renamed to %.200s: %s", from, to,
		 strerror(errno));
	owner_euid_restore(&saved);
	return ok;
}

bool
restore_datadir_take(const struct instance *present,
    const struct instance *recovered, struct why *why)
{
	char inner[PATH_MAX];

	if (!restore_datadir_inner(present->datadir, inner))
		return why_fail(why, "the path %.300s is too long", inner);
	return delete_path(present, tree_remove, inner, why) &&
	       copy_path(present, recovered->datadir, inner, why) &&
	       flush_disk(present, inner, why);
}

bool
restore_datadir_drop(const struct instance *present,
    const struct instance *recovered, struct why *why)
{
	const char *partial = partial_of(present)->datadir;

	return delete_path(present, tree_remove, partial, why) &&
	       kept_directory_move(recovered, partial, why) &&
	       delete_path(present, tree_remove, partial, why);
}

static bool
move_entry(const struct instance *present, const struct entry *entry,
    const char *inner, struct why *why)
{
	char from[ENTRY_MAX], content[ENTRY_MAX];

	snprintf(from, sizeof(from), "%s/%s", inner, entry->name);
	snprintf(content, sizeof(content), "%s/%s/.", inner, entry->name);
	if (entry->kind != ENTRY_PLACE && entry->kind != ENTRY_STAYS)
		return rename_entry(present, from, entry->path, why);
	return (entry->kind == ENTRY_STAYS ||
		   (copy_path(present, content, entry->path, why) &&
		       flush_disk(present, entry->content, why))) &&
	       delete_path(present, tree_remove, from, why);
}

bool
restore_datadir_fill(const struct instance *present, struct why *why)
{
	char inner[PATH_MAX], mark[ENTRY_MAX];

	if (!restore_datadir_inner(present->datadir, inner) ||
	    !owner_file_exists(present, inner))
		return true;
	snprintf(
	    mark, sizeof(mark), "%s/" SERVER_BUILD_MARKER, present->datadir);
	return each_entry(present, inner, move_entry, inner, why) &&
	       flush_disk(present, present->datadir, why) &&
	       delete_path(present, tree_remove, mark, why) &&
	       flush_disk(present, present->datadir, why) &&
	       delete_path(present, tree_remove, inner, why);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_tablespaces.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#include "backup/restore/restore_observe.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/tablespaces.h"
#include "gauss/markers/last_run.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_file.h"
#include "lib/text.h"
#include "lib/tree.h"

/* gs_probackup cannot handle paths longer than this. */
#define TARGET_MAX 1024
#define OPTION_MAX (2 * TARGET_MAX + 32)
/*
 * The subdirectory into which a backup's external directories are unpacked if
 * they are not tablespaces. It is deleted afterwards.
 */
#define UNUSED "gaussha-external"

static bool
act_as_owner(const struct restore *restore, struct owner_euid *ret_saved,
    struct why *why)
{
	return owner_euid_switch(&restore->present, ret_saved) ||
	       why_fail(why, "cannot act as the database's owner: %s",
		   strerror(errno));
}

static bool
add_tablespace(
    const struct backup_tablespace *tablespace, void *context, struct why *why)
{
	struct restore_layout *layout = context;

	if (layout->n == RESTORE_TABLESPACES_MAX)
		return why_fail(why, "it has more than %d tablespaces",
		    RESTORE_TABLESPACES_MAX);
	layout->tablespaces[layout->n++] = *tablespace;
	return true;
}

bool
restore_tablespaces_read(const struct restore *restore,
    struct restore_layout *ret_layout, struct why *why)
{
	const struct restore_source *source = &restore->source;
	char directory[PATH_MAX];
	struct owner_euid saved;
	bool ok;

	snprintf(directory, sizeof(directory), "%s/%s", source->place.backups,
	    source->backup.id);
	ret_layout->n = 0;
	if (!act_as_owner(restore, &saved, why))
		return false;
	ok = backup_contents_read(directory, &ret_layout->contents, why) &&
	     backup_tablespaces_each(
		 directory, add_tablespace, ret_layout, why) &&
	     !backup_tablespaces_lacks_any(directory, why);
	owner_euid_restore(&saved);
	if (!ok)
		why_prefix(
		    why, "the backup %s cannot be restored", source->backup.id);
	return ok;
}

/*
 * Reads this node's openGauss node name from its stored postgresql.conf.
 * Returns false if that file cannot be read.
 */
static bool
own_node_name(const struct restore *restore, char ret_name[TABLESPACE_NAME_MAX],
    struct why *why)
{
	static char text[CONF_FILE_MAX];
	struct conf_setting name = { .name = TABLESPACE_NAME_SETTING };
	const ssize_t n = last_run_file(
	    restore->resource.name, "postgresql.conf", text, sizeof(text));

	if (n < 0)
		return why_fail(why,
		    "this node's stored settings cannot be read: %s",
		    strerror((int)-n));
	conf_file_parse(text, &name, 1);
	snprintf(ret_name, TABLESPACE_NAME_MAX, "%.63s", name.value);
	return true;
}

static bool
recovery_node_name(const struct restore *restore,
    char ret_name[TABLESPACE_NAME_MAX], struct why *why)
{
	(void)tablespaces_private_name(restore->restored.datadir, ret_name);
	return !restore->facts.is_in_place ||
	       own_node_name(restore, ret_name, why);
}

static bool
is_elsewhere(
    const struct restore *restore, const struct backup_tablespace *tablespace)
{
	return tablespace->inner[0] == '\0' && !restore->order.is_trial;
}

/* Writes the path into which gs_probackup unpacks this tablespace. */
static void
find_target(const struct restore *restore,
    const struct backup_tablespace *tablespace, char ret_path[2 * PATH_MAX])
{
	const char *directory = restore->restored.datadir;
	char name[TABLESPACE_NAME_MAX];

	if (is_elsewhere(restore, tablespace))
		snprintf(ret_path, 2 * PATH_MAX, "%s/%s", tablespace->location,
		    tablespaces_private_name(directory, name));
	else if (tablespace->inner[0] != '\0')
		snprintf(ret_path, 2 * PATH_MAX, "%s/%s", directory,
		    tablespace->inner);
	else
		snprintf(ret_path, 2 * PATH_MAX, "%s/pg_location/gaussha-%s",
		    directory, tablespace->oid);
}

static const struct backup_tablespace *
find_by_external(const struct restore_layout *layout, const char *external)
{
	for (size_t i = 0; i < layout->n; i++)
		if (strcmp(layout->tablespaces[i].external, external) == 0)
			return &layout->tablespaces[i];
	return NULL;
}

static bool
format_mapping(const char *option, const char *from, const char *to,
    char ret_text[OPTION_MAX], struct why *why)
{
	return (strlen(to) < TARGET_MAX && strchr(to, '=') == NULL &&
		   snprintf(ret_text, OPTION_MAX, "%s=%s=%s", option, from,
		       to) < OPTION_MAX) ||
	       why_fail(why,
		   "gs_probackup cannot unpack into %.300s, because that path is too long or has an equals sign",
		   to);
}

static bool
format_options(const struct restore *restore,
    const struct restore_layout *layout, const char **argv, struct why *why)
{
	static char options[RESTORE_OPTIONS_MAX][OPTION_MAX];
	char target[2 * PATH_MAX];
	bool needs_externals = false;
	size_t n = 0;

	for (; n < layout->n; n++) {
		const struct backup_tablespace *tablespace =
		    &layout->tablespaces[n];

		needs_externals |= tablespace->external[0] != '\0';
		find_target(restore, tablespace, target);
		argv[n] = options[n];
		if (!format_mapping("--tablespace-mapping",
			tablespace->location, target, options[n], why))
			return false;
	}
	if (!needs_externals) {
		argv[n] = "--skip-external-dirs";
		/* gs_probackup maps no tablespace without this option, whose
		 * value it ignores here. */
		argv[n + 1] = "--external-mapping=/" UNUSED "=/" UNUSED;
	}
	for (size_t i = 0; needs_externals && i < layout->contents.n;
	     i++, n++) {
		const char *external = layout->contents.externals[i].path;
		const struct backup_tablespace *tablespace =
		    find_by_external(layout, external);

		snprintf(target, sizeof(target), "%s/" UNUSED "/%zu",
		    restore->restored.datadir, i);
		if (tablespace != NULL) {
			find_target(restore, tablespace, target);
			(void)TEXT_APPEND(target, "%s",
			    external + strlen(tablespace->location));
		}
		argv[n] = options[n];
		if (!format_mapping("--external-mapping", external, target,
			options[n], why))
			return false;
	}
	return true;
}

static bool
remove_path(const char *path, struct why *why)
{
	const int error = tree_remove(path);

	return error == 0 || error == -ENOENT ||
	       why_fail(
		   why, "%.300s cannot be deleted: %s", path, strerror(-error));
}

/*
 * Clears away the tablespace files of an earlier attempt, whose directory the
 * administrator may have deleted or moved. The files are deleted if this
 * command has chosen that directory's name, and otherwise set aside.
 */
static bool
clear_location(const struct restore *restore,
    const struct backup_tablespace *tablespace, const char *name,
    struct why *why)
{
	struct tablespace place;
	char path[2 * PATH_MAX];

	find_target(restore, tablespace, path);
	if (!remove_path(path, why))
		return false;
	TEXT_COPY(place.location, tablespace->location);
	if (!tablespace_find_files(&place, name, path))
		return true;
	return restore->facts.is_own ? remove_path(path, why)
				     : tablespace_set_aside(path, why);
}

bool
restore_tablespaces_prepare(const struct restore *restore,
    const struct restore_layout *layout, const char **ret_argv, struct why *why)
{
	char name[TABLESPACE_NAME_MAX];
	struct owner_euid saved;
	bool ok = true;

	if (!format_options(restore, layout, ret_argv, why) ||
	    !recovery_node_name(restore, name, why) ||
	    !act_as_owner(restore, &saved, why))
		return false;
	for (size_t i = 0; ok && i < layout->n; i++)
		ok =
		    !is_elsewhere(restore, &layout->tablespaces[i]) ||
		    clear_location(restore, &layout->tablespaces[i], name, why);
	owner_euid_restore(&saved);
	return ok;
}

static bool
link_to_location(const struct restore *restore,
    const struct backup_tablespace *tablespace, struct why *why)
{
	char links[PATH_MAX + 16];
	bool ok;
	int fd;

	snprintf(
	    links, sizeof(links), "%s/pg_tblspc", restore->restored.datadir);
	fd = open(links, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
	ok = (fd >= 0 && unlinkat(fd, tablespace->oid, 0) == 0 &&
		 symlinkat(tablespace->location, fd, tablespace->oid) == 0 &&
		 fsync(fd) == 0) ||
	     why_fail(why,
		 "the tablespaces of %.300s cannot be linked to it: %s",
		 restore->restored.datadir, strerror(errno));
	if (fd >= 0)
		close(fd);
	return ok;
}

/*
 * Moves an unpacked tablespace to its location. The link in pg_tblspc is
 * changed first, so that restore_unpack_discard() finds the files after an
 * interruption.
 */
static bool
place_one(const struct restore *restore,
    const struct backup_tablespace *tablespace, const char *backup_name,
    const char *name, struct why *why)
{
	struct tablespace unpacked;
	char path[2 * PATH_MAX];

	find_target(restore, tablespace, path);
	snprintf(unpacked.location, PATH_MAX, "%.*s", TARGET_MAX, path);
	if (!tablespace_find_any_files(&unpacked, backup_name, path))
		return why_fail(why,
		    "the backup %s lacks the files of the tablespace in %.300s",
		    restore->source.backup.id, tablespace->location);
	return link_to_location(restore, tablespace, why) &&
	       tablespace_move_files(path, tablespace->location, name, why) &&
	       remove_path(unpacked.location, why);
}

/*
 * tablespace_map is deleted, because the server would use it to link the
 * original locations again.
 */
bool
restore_tablespaces_place(const struct restore *restore,
    const struct restore_layout *layout, struct why *why)
{
	static const char *const unwanted[] = { UNUSED, "tablespace_map" };
	char backup_name[TABLESPACE_NAME_MAX] = "", name[TABLESPACE_NAME_MAX];
	char path[PATH_MAX + 32];
	struct owner_euid saved;
	bool ok = true;

	(void)tablespaces_node_name(&restore->restored, backup_name, NULL);
	if (!recovery_node_name(restore, name, why) ||
	    !act_as_owner(restore, &saved, why))
		return false;
	for (size_t i = 0; ok && i < layout->n; i++)
		ok = !is_elsewhere(restore, &layout->tablespaces[i]) ||
		     place_one(restore, &layout->tablespaces[i], backup_name,
			 name, why);
	for (size_t i = 0; ok && i < sizeof(unwanted) / sizeof(unwanted[0]);
	     i++) {
		snprintf(path, sizeof(path), "%s/%s", restore->restored.datadir,
		    unwanted[i]);
		ok = remove_path(path, why);
	}
	owner_euid_restore(&saved);
	return ok;
}

bool
restore_tablespaces_adopt(const struct restore *restore, struct why *why)
{
	const struct instance *restored = &restore->restored;
	char name[TABLESPACE_NAME_MAX];

	return kept_directory_relink(restored, why) &&
	       (!restore->facts.is_in_place ||
		   kept_copy_take_tablespaces(restored, why)) &&
	       recovery_node_name(restore, name, why) &&
	       tablespaces_adopt_inner(restored, name, why);
}

bool
restore_tablespaces_make_way(const struct restore *restore, struct why *why)
{
	char private_name[TABLESPACE_NAME_MAX], name[TABLESPACE_NAME_MAX];

	(void)tablespaces_private_name(restore->restored.datadir, private_name);
	return own_node_name(restore, name, why) &&
	       tablespaces_make_way(
		   &restore->restored, private_name, name, why);
}

/*
 * The links to tablespaces inside the data directory are renewed first, because
 * they still have the restored directory's former path.
 */
bool
restore_tablespaces_install(const struct restore *restore, struct why *why)
{
	char private_name[TABLESPACE_NAME_MAX], name[TABLESPACE_NAME_MAX];

	(void)tablespaces_private_name(restore->restored.datadir, private_name);
	return kept_directory_relink(&restore->present, why) &&
	       own_node_name(restore, name, why) &&
	       tablespaces_rename(&restore->present, private_name, name, why);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_tablespaces.h"

#include <string.h>
#include <unistd.h>

#include "backup/backup_host.h"
#include "backup/restore/restore_observe.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/tablespaces.h"
#include "gauss/markers/last_run.h"
#include "gauss/settings/conf_file.h"
#include "lib/array.h"

/* gs_probackup cannot handle paths longer than this. */
#define TARGET_MAX 1024
/*
 * The subdirectory into which a backup's external directories are unpacked if
 * they are not tablespaces. It is deleted afterwards.
 */
#define UNUSED "gaussha-external"

const struct restore_layout *
restore_tablespaces_read(const struct restore *restore, struct why *why)
{
	static struct restore_layout layout;
	static GArray *all;
	const struct backup *backup = &restore->source.backup;
	const char *directory =
	    PATH_OF("%s/%s", restore->source.place.backups, backup->id);

	AS_OWNER_OR(&restore->present, owner_fail(why); return NULL);
	g_clear_pointer(&all, g_array_unref);
	all = g_array_new(false, false, sizeof(struct backup_tablespace));
	if (!backup_contents_read(directory, &layout.contents, why) ||
	    !backup_tablespaces_read(directory, all, why) ||
	    backup_tablespaces_lacks_any(directory, why)) {
		why_prefix(why, "the backup %s cannot be restored", backup->id);
		return NULL;
	}
	layout.n = all->len;
	layout.tablespaces = (void *)all->data;
	layout.bytes = (uint64_t)backup->restored_bytes;
	EACH_OF (external, layout.contents.externals, layout.contents.n)
		layout.bytes += external->bytes;
	return &layout;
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
	const ssize_t n = last_run_file(
	    restore->resource.name, "postgresql.conf", text, sizeof(text));

	if (n < 0)
		return why_fail(why,
		    "this node's stored settings cannot be read: %s",
		    strerror((int)-n));
	snprintf(ret_name, TABLESPACE_NAME_MAX, "%.63s",
	    conf_text_get(text, TABLESPACE_NAME_SETTING).value);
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

/* Returns the path into which gs_probackup unpacks this tablespace. */
static char *
find_target(
    const struct restore *restore, const struct backup_tablespace *tablespace)
{
	const char *directory = restore->restored.datadir;
	char name[TABLESPACE_NAME_MAX];

	if (is_elsewhere(restore, tablespace))
		return g_strconcat(tablespace->location, "/",
		    tablespaces_private_name(directory, name), NULL);
	if (tablespace->inner[0] != '\0')
		return g_strconcat(directory, "/", tablespace->inner, NULL);
	return g_strconcat(
	    directory, "/pg_location/gaussha-", tablespace->oid, NULL);
}

/* The same for the backup's external directory i. */
static char *
find_external_target(const struct restore *restore,
    const struct restore_layout *layout, size_t i)
{
	const char *external = layout->contents.externals[i].path;

	EACH_OF (one, layout->tablespaces, layout->n) {
		g_autofree char *target = find_target(restore, one);

		if (strcmp(one->external, external) == 0)
			return g_strconcat(
			    target, external + strlen(one->location), NULL);
	}
	return g_strdup_printf(
	    "%s/" UNUSED "/%zu", restore->restored.datadir, i);
}

static bool
add_mapping(GPtrArray *argv, const char *option, const char *from,
    const char *to, struct why *why)
{
	g_ptr_array_add(argv, g_strjoin("=", option, from, to, NULL));
	return (strlen(to) < TARGET_MAX && strchr(to, '=') == NULL) ||
	       why_fail(why,
		   "gs_probackup cannot unpack into %.300s, because that path is too long or has an equals sign",
		   to);
}

static bool
add_options(const struct restore *restore, const struct restore_layout *layout,
    GPtrArray *argv, struct why *why)
{
	bool needs_externals = false;

	EACH_OF (one, layout->tablespaces, layout->n) {
		g_autofree char *target = find_target(restore, one);

		needs_externals |= one->external[0] != '\0';
		if (!add_mapping(argv, "--tablespace-mapping", one->location,
			target, why))
			return false;
	}
	for (size_t i = 0; needs_externals && i < layout->contents.n; i++) {
		g_autofree char *target =
		    find_external_target(restore, layout, i);

		if (!add_mapping(argv, "--external-mapping",
			layout->contents.externals[i].path, target, why))
			return false;
	}
	if (needs_externals)
		return true;
	g_ptr_array_add(argv, g_strdup("--skip-external-dirs"));
	/* gs_probackup maps no tablespace without this option, whose value it
	 * ignores here. */
	return add_mapping(
	    argv, "--external-mapping", "/" UNUSED, "/" UNUSED, why);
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
	g_autofree char *target = find_target(restore, tablespace);
	struct tablespace place;
	char path[PATH_MAX];

	if (!backup_tree_remove(&restore->present, target, why))
		return false;
	TEXT_COPY(place.location, tablespace->location);
	if (!tablespace_find_files(&place, name, path))
		return true;
	return restore->facts.is_own
		   ? backup_tree_remove(&restore->present, path, why)
		   : tablespace_set_aside(path, why);
}

bool
restore_tablespaces_prepare(const struct restore *restore,
    const struct restore_layout *layout, GPtrArray *argv, struct why *why)
{
	char name[TABLESPACE_NAME_MAX];
	bool ok = add_options(restore, layout, argv, why) &&
		  recovery_node_name(restore, name, why);

	AS_OWNER_OR(&restore->present, return owner_fail(why));
	for (size_t i = 0; ok && i < layout->n; i++)
		ok =
		    !is_elsewhere(restore, &layout->tablespaces[i]) ||
		    clear_location(restore, &layout->tablespaces[i], name, why);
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
	g_autofree char *target = find_target(restore, tablespace);
	struct tablespace unpacked;
	char path[PATH_MAX];

	TEXT_COPY(unpacked.location, target);
	if (!tablespace_find_any_files(&unpacked, backup_name, path))
		return why_fail(why,
		    "the backup %s lacks the files of the tablespace in %.300s",
		    restore->source.backup.id, tablespace->location);
	SCOPED_FD fd =
	    file_open_dir(OWNER_PATH(&restore->restored, "pg_tblspc"));
	if (fd < 0 || unlinkat(fd, tablespace->oid, 0) != 0 ||
	    symlinkat(tablespace->location, fd, tablespace->oid) != 0 ||
	    fsync(fd) != 0)
		return why_fail(why,
		    "the tablespaces of %.300s cannot be linked to it: %s",
		    restore->restored.datadir, strerror(errno));
	return tablespace_move_files(path, tablespace->location, name, why) &&
	       backup_tree_remove(&restore->present, unpacked.location, why);
}

/*
 * tablespace_map is deleted, because the server would use it to link the
 * original locations again.
 */
bool
restore_tablespaces_place(const struct restore *restore,
    const struct restore_layout *layout, struct why *why)
{
	const struct instance *restored = &restore->restored;
	const char *unused = OWNER_PATH(restored, UNUSED);
	char backup_name[TABLESPACE_NAME_MAX] = "", name[TABLESPACE_NAME_MAX];
	bool ok = recovery_node_name(restore, name, why);

	AS_OWNER_OR(&restore->present, return owner_fail(why));
	(void)tablespaces_node_name(restored, backup_name, NULL);
	for (size_t i = 0; ok && i < layout->n; i++)
		ok = !is_elsewhere(restore, &layout->tablespaces[i]) ||
		     place_one(restore, &layout->tablespaces[i], backup_name,
			 name, why);
	return ok && backup_tree_remove(&restore->present, unused, why) &&
	       backup_file_remove(restored, "tablespace_map", why);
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

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_unpack.h"

#include <fnmatch.h>
#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "backup/backup_host.h"
#include "backup/probackup.h"
#include "backup/restore/restore_replay.h"
#include "backup/restore/restore_result.h"
#include "backup/restore/restore_steps.h"
#include "backup/restore/restore_tablespaces.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/times.h"
#include "gauss/decide_room.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/tablespaces.h"
#include "gauss/programs/process.h"
#include "gauss/programs/server_start.h"
#include "lib/own_files.h"
#include "lib/run.h"
#include "lib/shell_words.h"
#include "lib/tree.h"
#include "protocol/files.h"

#define TARGET      DATA_FILE_TARGET
#define RETIRED     DATA_FILE_RESTORED_TO
#define CONTROL     "backup.control"
#define CONTROL_MAX PROBACKUP_CONTROL_MAX
#define MATCH       (FNM_PATHNAME | FNM_PERIOD)
#define MB          (1024 * 1024)

static bool
has_time(
    const struct instance *directory, const char *name, struct timespec time)
{
	char found[TIMES_TEXT_MAX + 1], wanted[TIMES_TEXT_MAX];

	if (owner_file_read(directory, name, found, sizeof(found)) < 0)
		return false;
	found[strcspn(found, "\n")] = '\0';
	return strcmp(found, times_utc(time, wanted)) == 0;
}

bool
restore_unpack_is_for(const struct instance *directory, struct timespec time)
{
	return has_time(directory, TARGET, time);
}

bool
restore_unpack_is_pending(const struct restore *restore)
{
	const struct instance *present = &restore->present;
	const bool is_retired = !owner_file_exists(present, TARGET);

	return has_time(present, is_retired ? RETIRED : TARGET,
		   restore->order.time) &&
	       ((!is_retired && !restore->facts.is_started_here) ||
		   decide_restore_is_unfinished(unfinished_since("restore"),
		       restore->resource.restored_s));
}

bool
restore_unpack_retire(const struct instance *present, struct why *why)
{
	char text[TIMES_TEXT_MAX + 1];

	return (owner_file_read(present, TARGET, text, sizeof(text)) < 0 ||
		   backup_file_write(present, RETIRED, text, why)) &&
	       backup_file_remove(present, TARGET, why);
}

bool
restore_unpack_forget(const struct instance *present, struct why *why)
{
	return backup_file_remove(present, RETIRED, why) &&
	       backup_file_remove(present, TARGET, why);
}

static bool
leaves_room(const struct tablespace *place, void *owner, struct why *why)
{
	struct backup_disk disk;

	return !backup_disk_measure(owner, place->location, &disk, NULL) ||
	       disk.free_mb >= decide_restore_room(disk.total_mb, 0) / 2 ||
	       why_fail(why,
		   "the recovery was stopped, because only %" PRIu64
		   " MB are left on the disk of %.300s: make room there",
		   disk.free_mb, place->location);
}

bool
restore_unpack_leaves_room(const struct instance *directory, struct why *why)
{
	struct instance owner = *directory;
	struct tablespace data;

	TEXT_COPY(data.location, directory->datadir);
	return leaves_room(&data, &owner, why) &&
	       tablespaces_each(directory, leaves_room, &owner, why);
}

bool
restore_unpack_fits(const struct instance *owner, const char *directory,
    uint64_t bytes, struct why *why)
{
	struct backup_disk disk;
	uint64_t needed_mb;

	if (!backup_disk_measure(owner, directory, &disk, why))
		return false;
	needed_mb = decide_restore_room(disk.total_mb, bytes / MB);
	return disk.free_mb >= needed_mb ||
	       why_fail(why,
		   "the backup needs %" PRIu64 " MB in %.300s, but %" PRIu64
		   " MB are free: make room there (see gaussha copy list), or use another node",
		   needed_mb, directory, disk.free_mb);
}

static bool
is_on_device(const struct restore *restore, const char *directory, dev_t device)
{
	struct backup_disk disk;

	return backup_disk_measure(&restore->present, directory, &disk, NULL) &&
	       disk.device == device;
}

static bool
fits_on_disk(const struct restore *restore, const struct restore_layout *layout,
    const char *directory, uint64_t wal_bytes, struct why *why)
{
	struct backup_disk disk;
	const struct backup_contents *contents = &layout->contents;
	uint64_t bytes = 0;

	if (!backup_disk_measure(&restore->present, directory, &disk, why))
		return false;
	for (size_t i = 0; i < layout->n; i++)
		for (size_t j = 0; j < contents->n; j++)
			if (strcmp(layout->tablespaces[i].external,
				contents->externals[j].path) == 0 &&
			    is_on_device(restore,
				layout->tablespaces[i].location, disk.device))
				bytes += contents->externals[j].bytes;
	if (is_on_device(restore, restore->restored.datadir, disk.device))
		bytes +=
		    (uint64_t)restore->source.backup.restored_bytes + wal_bytes;
	return restore_unpack_fits(&restore->present, directory, bytes, why);
}

static bool
has_room(const struct restore *restore, const struct restore_layout *layout,
    uint64_t wal_bytes, struct why *why)
{
	if (restore->order.is_trial)
		return restore_unpack_fits(&restore->present,
		    restore->restored.datadir, layout->bytes, why);
	for (size_t i = 0; i < layout->n; i++)
		if (layout->tablespaces[i].inner[0] == '\0' &&
		    !fits_on_disk(restore, layout,
			layout->tablespaces[i].location, wal_bytes, why))
			return false;
	return fits_on_disk(
	    restore, layout, restore->restored.datadir, wal_bytes, why);
}

/*
 * gs_probackup writes a lock and a status into each backup that it unpacks, and
 * fails if the storage is full or read-only. So its catalog is the "mirror", a
 * tree of links in /run.
 */

/* Paths in the catalog that gs_probackup may write, and does not need. */
static bool
is_left_out(const char *path)
{
	return strcmp(path, "/log") == 0 ||
	       fnmatch("/backups/*/*/*.pid", path, MATCH) == 0 ||
	       fnmatch("/backups/*/*/*.tmp", path, MATCH) == 0;
}

/* Returns true for a directory that leads to the control files of a backup. */
static bool
is_mirrored_whole(
    const struct backup_place *place, const char *path, const char *from)
{
	const char *instance = place->backups + strlen(place->catalog);
	struct stat st;

	return strcmp(path, "/backups") == 0 || strcmp(path, instance) == 0 ||
	       (g_str_has_prefix(path, instance) &&
		   fnmatch("/*", path + strlen(instance), MATCH) == 0 &&
		   stat(from, &st) == 0 && S_ISDIR(st.st_mode));
}

/*
 * Mirrors the content of a directory of the catalog. Returns 0 or -errno. What
 * cannot be read is left out, and gs_probackup reports what it lacks.
 */
static int
/* NOLINTNEXTLINE(misc-no-recursion) */
mirror_directory(
    const struct backup_place *place, const char *mirror, const char *below)
{
	const char *source = PATH_OF("%s%s", place->catalog, below);
	const char *target = PATH_OF("%s%s", mirror, below);
	static char control[CONTROL_MAX];
	int error = 0;

	DIRECTORY_EACH (entry, source) {
		const char *path = PATH_OF("%s/%s", below, entry.name);
		const char *from = PATH_OF("%s%s", place->catalog, path);
		const char *to = PATH_OF("%s%s", mirror, path);
		ssize_t n;

		if (fnmatch("/backups/*/*/" CONTROL, path, MATCH) == 0) {
			n = small_file_read(
			    source, CONTROL, control, CONTROL_MAX);
			error = n < 0 ? 0
				      : small_file_write(target, CONTROL,
					    control, (size_t)n);
		} else if (is_mirrored_whole(place, path, from))
			error = mkdir(to, 0700) != 0
				    ? -errno
				    : mirror_directory(place, mirror, path);
		else if (!is_left_out(path) && symlink(from, to) != 0)
			error = -errno;
		if (error != 0)
			break;
	}
	return error;
}

/* Replaces the mirror that an interrupted command has left. */
static bool
make_mirror(const struct restore *restore, const char *mirror, struct why *why)
{
	const struct instance *owner = &restore->present;
	int error = own_directory_make(OWN_DIRECTORY_RUN);

	if (error == 0)
		error = tree_remove(mirror);
	if (error == 0)
		error = owner_directory_make_as_root(
		    mirror, owner->uid, owner->gid);
	if (error == 0) {
		AS_OWNER_OR(owner, return owner_fail(why));
		error = mirror_directory(&restore->source.place, mirror, "");
	}
	return error == 0 || why_fail(why, "%.300s cannot be created: %s",
				 mirror, strerror(-error));
}

/*
 * Copies gs_probackup's verdict on corrupt backups into the real catalog. It
 * gives none for a wrong CRC or for damaged page headers; then the error has
 * the backup's path, or none at all. Returns false if no verdict was written.
 */
static bool
pass_on_damage(
    const struct restore *restore, const char *mirror, const char *error)
{
	const struct backup_place *place = &restore->source.place;
	const char *backups = PATH_OF("%s/backups/%s", mirror, place->instance);
	g_autofree char *control = g_malloc(CONTROL_MAX);
	bool is_noted = false;

	AS_OWNER_OR(&restore->present, return false);
	DIRECTORY_EACH (id, backups) {
		const char *copy = PATH_OF("%s/%s", backups, id.name);
		const char *real = PATH_OF("%s/%s", place->backups, id.name);
		ssize_t n;

		if (strstr(error, copy) != NULL ||
		    (strstr(error, "metadata decompression") != NULL &&
			strcmp(id.name, restore->source.backup.id) == 0))
			probackup_set_status(copy, "CORRUPT");
		n = small_file_read(copy, CONTROL, control, CONTROL_MAX);
		if (n > 0 && (strstr(control, "\nstatus = CORRUPT") != NULL ||
				 strstr(control, "\nstatus = ORPHAN") != NULL))
			is_noted |= small_file_write(
					real, CONTROL, control, (size_t)n) == 0;
	}
	return is_noted;
}

static bool
run_probackup(const struct restore *restore, const char *argv[],
    const char *mirror, bool *ret_is_damaged, struct why *why)
{
	struct probackup_report report = { 0 };
	struct run tool;
	bool ok;

	progress_begin_logged(
	    "waiting for the backup to be checked and unpacked");
	ok = probackup_run(
	    &restore->present, argv, BACKUP_LONG_MS, &tool, &report, why);
	progress_end();
	if (ok && !report.is_damaged)
		return true;
	if (report.error[0] != '\0')
		why_set(why, "%s", report.error);
	*ret_is_damaged = report.is_damaged;
	why_prefix(why, "gs_probackup cannot unpack the backup %s",
	    restore->source.backup.id);
	/* The next attempt skips a backup that is marked as corrupt. */
	if (*ret_is_damaged && pass_on_damage(restore, mirror, report.error) &&
	    !restore->order.is_trial)
		(void)TEXT_APPEND(why->text,
		    _(" Repeat the command to use an earlier backup"));
	return false;
}

bool
restore_unpack_note_time(
    const struct instance *directory, struct timespec time, struct why *why)
{
	char utc[TIMES_TEXT_MAX], text[TIMES_TEXT_MAX + 1];

	snprintf(text, sizeof(text), "%s\n", times_utc(time, utc));
	return backup_file_write(directory, TARGET, text, why);
}

/*
 * Writes recovery.conf and then gaussha.target. First removes any log of an
 * earlier recovery that was backed up with the data.
 */
static bool
write_target(const struct restore *restore, struct why *why)
{
	char time[TIMES_TEXT_MAX], text[2 * BACKUP_PATH_MAX];
	const char *point = restore->order.point;

	(void)owner_file_remove(&restore->restored, RESTORE_RESULT_LOG);
	snprintf(text, sizeof(text),
	    "restore_command = 'cp %s/%%f %%p'\nrecovery_target_%s = '%s'\n",
	    restore->source.place.archive, point[0] != '\0' ? "name" : "time",
	    point[0] != '\0' ? point : times_text(restore->order.time, time));
	return restore_replay_forget(&restore->restored, why) &&
	       backup_file_write(
		   &restore->restored, "recovery.conf", text, why) &&
	       restore_unpack_note_time(
		   &restore->restored, restore->order.time, why);
}

/*
 * A trial never uses this node's WAL, because it must test the backups' storage
 * alone. If the target is a restore point, its WAL is archived already.
 */
bool
restore_unpack_complete_archive(const struct restore *restore)
{
	struct why why;

	if (!restore->source.is_present_history ||
	    restore->order.point[0] != '\0' ||
	    restore_last_wal_archive(restore, &why))
		return false;
	output_line_format(
	    stdout, "The archive may lack the last WAL: %s", why.text);
	if (!restore->order.is_trial)
		language_print(stdout, "The WAL of this node is used too.\n");
	return !restore->order.is_trial;
}

static bool
unpack(const struct restore *restore, const struct restore_layout *layout,
    const char *mirror, bool *ret_is_damaged, struct why *why)
{
	const struct restore_source *source = &restore->source;
	char time[TIMES_TEXT_MAX];
	g_autoptr(GPtrArray) argv = g_ptr_array_new_with_free_func(g_free);
	const char *const fixed[] = { "gs_probackup", "restore", "-B", mirror,
		"--instance", source->place.instance, "-i", source->backup.id,
		"-D", restore->restored.datadir, "--progress",
		PROBACKUP_VALIDATION,
		PATH_OF("--threads=%u", probackup_threads()) };
	bool uses_own_wal;

	for (size_t i = 0; i < G_N_ELEMENTS(fixed); i++)
		g_ptr_array_add(argv, g_strdup(fixed[i]));
	if (restore->order.is_trial)
		g_ptr_array_add(argv, g_strdup("--no-sync"));
	if (!restore_tablespaces_prepare(restore, layout, argv, why))
		return false;
	g_ptr_array_add(argv, NULL);
	/*
	 * For a restore inside the data directory the database is stopped by
	 * now, so it cannot archive any more WAL.
	 */
	uses_own_wal = restore->facts.is_inside
			   ? source->is_present_history
			   : restore_unpack_complete_archive(restore);
	output_line_format(stdout, "Unpacking the backup %s of %s into %s",
	    source->backup.id, times_seconds(source->backup.recovery_s, time),
	    restore->restored.datadir);
	(void)fflush(stdout);
	return run_probackup(restore, (const char **)(void *)argv->pdata,
		   mirror, ret_is_damaged, why) &&
	       restore_tablespaces_place(restore, layout, why) &&
	       (!uses_own_wal || restore_last_wal_copy(restore, why)) &&
	       write_target(restore, why);
}

bool
restore_unpack_measure(const struct restore *restore, int64_t *ret_mb,
    bool *ret_fits, struct why *why)
{
	const struct restore_layout *layout =
	    restore_tablespaces_read(restore, why);

	if (layout == NULL)
		return false;
	*ret_mb = (int64_t)(layout->bytes / MB);
	/*
	 * Leave room for WAL too, because the new primary keeps its WAL until
	 * the standbys are rebuilt.
	 */
	*ret_fits =
	    has_room(restore, layout, decide_room_beside_mb(0) * MB, NULL);
	return true;
}

enum proof_outcome
restore_unpack_locked(const struct restore *restore, struct why *why)
{
	const char *mirror =
	    PATH_OF(OWN_DIRECTORY_RUN "/%s.%s-catalog", restore->resource.name,
		restore->order.is_trial ? "trial" : "restore");
	const struct restore_layout *layout;
	bool ok, is_damaged = false;

	if (!restore_recovery_suits_path(restore->restored.datadir, why))
		return PROOF_NOT_TRIED;
	layout = restore_tablespaces_read(restore, why);
	if (layout == NULL)
		return PROOF_FAILED;
	if (!has_room(restore, layout, 0, why))
		return PROOF_NO_ROOM;
	ok = make_mirror(restore, mirror, why) &&
	     unpack(restore, layout, mirror, &is_damaged, why);
	(void)tree_remove(mirror);
	if (ok)
		return PROOF_PASSED;
	return is_damaged ? PROOF_FAILED : PROOF_NOT_TRIED;
}

/*
 * Only a lock that is held by a deletion is an error. Read-only storage cannot
 * be locked, and needs no lock.
 */
bool
restore_unpack_lock(const struct restore *restore, int *ret_fd, struct why *why)
{
	*ret_fd = backup_catalog_lock(
	    &restore->present, &restore->source.place, BACKUP_LOCK_READ);
	return *ret_fd != -EAGAIN ||
	       why_fail(why,
		   "old backups are being deleted: repeat the command when that has ended");
}

bool
restore_unpack(const struct restore *restore, struct why *why)
{
	int fd; /* remains open until the command exits */

	return restore_unpack_lock(restore, &fd, why) &&
	       restore_unpack_locked(restore, why) == PROOF_PASSED;
}

bool
restore_unpack_discard(const struct restore *restore, struct why *why)
{
	const struct instance *directory = &restore->restored;
	char quoted[SHELL_WORDS_PATH_MAX];
	bool ok;

	shell_words_path(directory->datadir, quoted);
	if (kept_copy_is_isolated(directory) && process_runs_server(directory))
		return why_fail(why,
		    "an earlier attempt is open for reading: run gaussha copy close %.300s",
		    quoted);
	if (!backup_file_remove(directory, TARGET, why))
		return false;
	progress_begin("deleting the unpacked backup");
	ok = server_stop_alone(directory, SERVER_STOP_AT_ONCE, why) &&
	     tablespaces_remove_private(directory, why) &&
	     backup_system_run(&restore->present,
		 TEXT_LIST("rm", "-rf", "--one-file-system", "--",
		     directory->datadir),
		 why);
	progress_end();
	return ok;
}

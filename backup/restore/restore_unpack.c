/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_unpack.h"

#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/statvfs.h>

#include "backup/probackup.h"
#include "backup/restore/restore_last_wal.h"
#include "backup/restore/restore_mirror.h"
#include "backup/restore/restore_observe.h"
#include "backup/restore/restore_recovery.h"
#include "backup/restore/restore_replay.h"
#include "backup/restore/restore_result.h"
#include "backup/restore/restore_tablespaces.h"
#include "cli/terminal/language.h"
#include "cli/terminal/output.h"
#include "cli/terminal/progress.h"
#include "cli/times.h"
#include "gauss/decide_room.h"
#include "gauss/files/kept_copy.h"
#include "gauss/files/tablespaces.h"
#include "gauss/owner.h"
#include "gauss/programs/process.h"
#include "gauss/programs/server_stop.h"
#include "lib/run.h"
#include "lib/shell_words.h"
#include "lib/text.h"
#include "lib/tree.h"
#include "protocol/files.h"

#define TARGET  DATA_FILE_TARGET
#define RETIRED DATA_FILE_RESTORED_TO
#define LONG_MS (INT64_C(7) * 24 * 3600 * 1000)
#define MB      (1024 * 1024)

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
restore_unpack_is_whole(const struct instance *directory)
{
	return owner_file_exists(directory, TARGET);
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
	const ssize_t n = owner_file_read(present, TARGET, text, sizeof(text));
	int error =
	    n < 0 ? 0 : owner_file_write(present, RETIRED, text, (size_t)n);

	if (error == 0)
		error = owner_file_remove(present, TARGET);
	return error == 0 ||
	       why_fail(why, TARGET " in %.300s cannot be renamed: %s",
		   present->datadir, strerror(-error));
}

bool
restore_unpack_forget(const struct instance *present, struct why *why)
{
	int error = owner_file_remove(present, RETIRED);

	if (error == 0)
		error = owner_file_remove(present, TARGET);
	return error == 0 || why_fail(why, "%.300s cannot be deleted: %s",
				 present->datadir, strerror(-error));
}

bool
restore_unpack_as_owner(
    const struct restore *restore, const char *const argv[], struct why *why)
{
	static struct run tool;

	tool = (struct run){ .argv = argv,
		.directory = "/",
		.uid = restore->present.uid,
		.gid = restore->present.gid,
		.deadline = moment_after(moment_now(), LONG_MS) };
	return run(&tool, why);
}

/* The directory may be missing. ret_device may be NULL. */
static bool
measure_disk(const struct instance *owner, const char *directory,
    struct restore_disk *ret_disk, dev_t *ret_device, struct why *why)
{
	char parent[PATH_MAX];
	struct owner_euid saved;
	struct statvfs fs = { 0 };
	struct stat st = { 0 };
	int error = EPERM;

	TEXT_COPY(parent, directory);
	if (owner_euid_switch(owner, &saved)) {
		const char *path =
		    stat(directory, &st) == 0 ? directory : dirname(parent);

		error =
		    stat(path, &st) == 0 && statvfs(path, &fs) == 0 ? 0 : errno;
		owner_euid_restore(&saved);
	}
	if (error != 0)
		return why_fail(why,
		    "the disk of %.300s cannot be measured: %s", directory,
		    strerror(error));
	ret_disk->total_mb = (uint64_t)fs.f_blocks * fs.f_frsize / MB;
	ret_disk->free_mb = (uint64_t)fs.f_bavail * fs.f_frsize / MB;
	if (ret_device != NULL)
		*ret_device = st.st_dev;
	return true;
}

static bool
leaves_room(
    const struct instance *owner, const char *directory, struct why *why)
{
	struct restore_disk disk;

	return !measure_disk(owner, directory, &disk, NULL, NULL) ||
	       disk.free_mb >= decide_restore_room(&disk, 0) / 2 ||
	       why_fail(why,
		   "the recovery was stopped, because only %" PRIu64
		   " MB are left on the disk of %.300s: make room there",
		   disk.free_mb, directory);
}

static bool
tablespace_leaves_room(
    const struct tablespace *tablespace, void *owner, struct why *why)
{
	return leaves_room(owner, tablespace->location, why);
}

bool
restore_unpack_leaves_room(const struct instance *directory, struct why *why)
{
	static struct instance owner;

	owner = *directory;
	return leaves_room(directory, directory->datadir, why) &&
	       tablespaces_each(directory, tablespace_leaves_room, &owner, why);
}

bool
restore_unpack_fits(const struct instance *owner, const char *directory,
    uint64_t bytes, struct why *why)
{
	struct restore_disk disk;
	uint64_t needed_mb;

	if (!measure_disk(owner, directory, &disk, NULL, why))
		return false;
	needed_mb = decide_restore_room(&disk, bytes / MB);
	return disk.free_mb >= needed_mb ||
	       why_fail(why,
		   "the backup needs %" PRIu64 " MB in %.300s, but %" PRIu64
		   " MB are free: make room there (see gaussha copy list), or use another node",
		   needed_mb, directory, disk.free_mb);
}

static bool
is_on_device(const struct restore *restore, const char *directory, dev_t device)
{
	struct restore_disk disk;
	dev_t found;

	return measure_disk(
		   &restore->present, directory, &disk, &found, NULL) &&
	       found == device;
}

/* Returns the bytes of the tablespaces that are unpacked on this device. */
static uint64_t
tablespace_bytes(const struct restore *restore,
    const struct restore_layout *layout, dev_t device)
{
	const struct backup_contents *contents = &layout->contents;
	uint64_t bytes = 0;

	for (size_t i = 0; i < layout->n; i++)
		for (size_t j = 0; j < contents->n; j++)
			if (strcmp(layout->tablespaces[i].external,
				contents->externals[j].path) == 0 &&
			    is_on_device(restore,
				layout->tablespaces[i].location, device))
				bytes += contents->externals[j].bytes;
	return bytes;
}

static bool
fits_on_disk(const struct restore *restore, const struct restore_layout *layout,
    const char *directory, uint64_t wal_bytes, struct why *why)
{
	struct restore_disk disk;
	uint64_t bytes;
	dev_t device;

	if (!measure_disk(&restore->present, directory, &disk, &device, why))
		return false;
	bytes = tablespace_bytes(restore, layout, device);
	if (is_on_device(restore, restore->restored.datadir, device))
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
		    restore->restored.datadir,
		    (uint64_t)restore->source.backup.restored_bytes +
			backup_contents_external_bytes(&layout->contents),
		    why);
	for (size_t i = 0; i < layout->n; i++)
		if (layout->tablespaces[i].inner[0] == '\0' &&
		    !fits_on_disk(restore, layout,
			layout->tablespaces[i].location, wal_bytes, why))
			return false;
	return fits_on_disk(
	    restore, layout, restore->restored.datadir, wal_bytes, why);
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
	    &restore->present, argv, LONG_MS, &tool, &report, why);
	progress_end();
	if (ok)
		return true;
	if (report.error[0] != '\0')
		why_set(why, "%s", report.error);
	*ret_is_damaged = report.is_damaged;
	why_prefix(why, "gs_probackup cannot unpack the backup %s",
	    restore->source.backup.id);
	/* The next attempt skips a backup that is marked as corrupt. */
	if (*ret_is_damaged && restore_mirror_pass_on_damage(restore, mirror) &&
	    !restore->order.is_trial)
		(void)TEXT_APPEND(why->text,
		    _(" Repeat the command to use an earlier backup"));
	return false;
}

static bool
write_file(const struct instance *directory, const char *name, const char *text,
    struct why *why)
{
	int error = owner_file_write(directory, name, text, strlen(text));

	return error == 0 || why_fail(why, "%s in %.300s cannot be written: %s",
				 name, directory->datadir, strerror(-error));
}

static bool
write_time(
    const struct instance *directory, struct timespec time, struct why *why)
{
	char utc[TIMES_TEXT_MAX], text[TIMES_TEXT_MAX + 1];

	snprintf(text, sizeof(text), "%s\n", times_utc(time, utc));
	return write_file(directory, TARGET, text, why);
}

bool
restore_unpack_note_time(const struct restore *restore, struct why *why)
{
	return write_time(&restore->present, restore->order.time, why);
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
	       write_file(&restore->restored, "recovery.conf", text, why) &&
	       write_time(&restore->restored, restore->order.time, why);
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
	enum { NFIXED = 12 };
	const struct restore_source *source = &restore->source;
	char time[TIMES_TEXT_MAX];
	const char *argv[NFIXED + RESTORE_OPTIONS_MAX + 1] = { "gs_probackup",
		"restore", "-B", mirror, "--instance", source->place.instance,
		"-i", source->backup.id, "-D", restore->restored.datadir,
		"--progress", probackup_threads_option() };
	bool uses_own_wal;

	if (!restore_tablespaces_prepare(restore, layout, argv + NFIXED, why))
		return false;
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
	return run_probackup(restore, argv, mirror, ret_is_damaged, why) &&
	       restore_tablespaces_place(restore, layout, why) &&
	       (!uses_own_wal || restore_last_wal_copy(restore, why)) &&
	       write_target(restore, why);
}

static struct restore_layout source_layout;

bool
restore_unpack_measure(const struct restore *restore, int64_t *ret_mb,
    bool *ret_fits, struct why *why)
{
	if (!restore_tablespaces_read(restore, &source_layout, why))
		return false;
	*ret_mb = (restore->source.backup.restored_bytes +
		      (int64_t)backup_contents_external_bytes(
			  &source_layout.contents)) /
		  MB;
	/*
	 * Leave room for WAL too, because the new primary keeps its WAL until
	 * the standbys are rebuilt.
	 */
	*ret_fits = has_room(
	    restore, &source_layout, decide_room_beside_mb(0) * MB, NULL);
	return true;
}

enum unpack_result
restore_unpack_locked(const struct restore *restore, struct why *why)
{
	char mirror[PATH_MAX];
	bool ok, is_damaged = false;

	if (!restore_recovery_suits_path(restore->restored.datadir, why))
		return UNPACK_FAILED;
	if (!restore_tablespaces_read(restore, &source_layout, why))
		return UNPACK_BAD_BACKUP;
	if (!has_room(restore, &source_layout, 0, why))
		return UNPACK_NO_ROOM;
	ok = restore_mirror_make(restore, mirror, why) &&
	     unpack(restore, &source_layout, mirror, &is_damaged, why);
	(void)tree_remove(mirror);
	if (ok)
		return UNPACK_DONE;
	return is_damaged ? UNPACK_BAD_BACKUP : UNPACK_FAILED;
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
	       restore_unpack_locked(restore, why) == UNPACK_DONE;
}

bool
restore_unpack_discard(const struct restore *restore, struct why *why)
{
	const struct instance *directory = &restore->restored;
	const char *const argv[] = { "rm", "-rf", "--one-file-system", "--",
		directory->datadir, NULL };
	char quoted[SHELL_WORDS_PATH_MAX];
	int error;
	bool ok;

	shell_words_path(directory->datadir, quoted);
	if (kept_copy_is_isolated(directory) && process_runs_server(directory))
		return why_fail(why,
		    "an earlier attempt is open for reading: run gaussha copy close %.300s",
		    quoted);
	error = owner_file_remove(directory, TARGET);
	if (error != 0)
		return why_fail(why, "%.300s cannot be deleted: %s",
		    directory->datadir, strerror(-error));
	progress_begin("deleting the unpacked backup");
	ok = server_stop_alone(directory, SERVER_STOP_AT_ONCE, why) &&
	     tablespaces_remove_private(directory, why) &&
	     restore_unpack_as_owner(restore, argv, why);
	progress_end();
	return ok;
}

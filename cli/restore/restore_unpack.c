/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/restore/restore_unpack.h"

#include <errno.h>
#include <inttypes.h>
#include <libgen.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>

#include "cli/output.h"
#include "cli/progress.h"
#include "cli/restore/restore_last_wal.h"
#include "cli/restore/restore_observe.h"
#include "cli/restore/restore_recovery.h"
#include "cli/restore/restore_result.h"
#include "cli/restore/restore_time.h"
#include "gauss/files/kept_copy.h"
#include "gauss/owner.h"
#include "gauss/programs/owner_process.h"
#include "gauss/programs/process.h"
#include "lib/run.h"
#include "lib/shell_words.h"
#include "lib/text.h"

#define TARGET  "gaussha.target"
#define RETIRED "gaussha.restored-to"
#define LONG_MS (INT64_C(7) * 24 * 3600 * 1000)
#define MB      (1024 * 1024)

#define TABLESPACES_MAX 256
/* gs_probackup has no longer paths. */
#define MAPPING_MAX 2048

static bool
has_time(
    const struct instance *directory, const char *name, struct timespec time)
{
	char found[RESTORE_TIME_TEXT_MAX + 1], wanted[RESTORE_TIME_TEXT_MAX];

	if (owner_file_read(directory, name, found, sizeof(found)) < 0)
		return false;
	found[strcspn(found, "\n")] = '\0';
	return strcmp(found, restore_time_utc(time, wanted)) == 0;
}

bool
restore_unpack_is_for(const struct instance *directory, struct timespec time)
{
	return has_time(directory, TARGET, time);
}

bool
restore_unpack_was_for(const struct instance *present, struct timespec time)
{
	return has_time(present,
	    owner_file_exists(present, TARGET) ? TARGET : RETIRED, time);
}

bool
restore_unpack_retire(const struct instance *present, struct why *why)
{
	char text[RESTORE_TIME_TEXT_MAX + 1];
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

/* The directory may be missing. */
static bool
measure_disk(const struct instance *directory, struct restore_disk *ret_disk,
    struct why *why)
{
	char parent[PATH_MAX];
	struct owner_euid saved;
	struct statvfs st;
	int error = EPERM;

	strcpy(parent, directory->datadir);
	if (owner_euid_switch(directory, &saved)) {
		error = statvfs(directory->datadir, &st) == 0 ||
				statvfs(dirname(parent), &st) == 0
			    ? 0
			    : errno;
		owner_euid_restore(&saved);
	}
	if (error != 0)
		return why_fail(why,
		    "the disk of %.300s cannot be measured: %s",
		    directory->datadir, strerror(error));
	ret_disk->total_mb = (uint64_t)st.f_blocks * st.f_frsize / MB;
	ret_disk->free_mb = (uint64_t)st.f_bavail * st.f_frsize / MB;
	return true;
}

bool
restore_unpack_leaves_room(const struct instance *directory, struct why *why)
{
	struct restore_disk disk;

	return !measure_disk(directory, &disk, NULL) ||
	       disk.free_mb >= decide_restore_room(&disk, 0) / 2 ||
	       why_fail(why,
		   "the recovery was stopped, because only %" PRIu64
		   " MB are left on the disk of %.300s: make room there",
		   disk.free_mb, directory->datadir);
}

static bool
has_room(const struct restore *restore, struct why *why)
{
	struct restore_disk disk;
	uint64_t needed_mb;

	if (!measure_disk(&restore->restored, &disk, why))
		return false;
	needed_mb = decide_restore_room(
	    &disk, (uint64_t)restore->source.backup.restored_bytes / MB);
	return disk.free_mb >= needed_mb ||
	       why_fail(why,
		   "the backup needs %" PRIu64 " MB in %.300s, but %" PRIu64
		   " MB are free: make room there (see gaussha copy list), or use another node",
		   needed_mb, restore->restored.datadir, disk.free_mb);
}

/*
 * gs_probackup puts each tablespace where it was, which is within the running
 * database. Appends the options that move them into the restore's directory.
 * tablespace_map has a line "OID PATH" for each.
 */
static bool
map_tablespaces(
    const struct restore *restore, const char **argv, struct why *why)
{
	static char text[TABLESPACES_MAX * MAPPING_MAX / 2];
	static char mappings[TABLESPACES_MAX][MAPPING_MAX];
	const struct restore_source *source = &restore->source;
	char path[PATH_MAX], *rest = text, *line;
	unsigned n = 0;
	ssize_t size;

	snprintf(path, sizeof(path), "%s/%s/database/tablespace_map",
	    source->place.backups, source->backup.id);
	size = owner_file_read(&restore->present, path, text, sizeof(text));
	if (size == -ENOENT || restore->facts.is_in_place)
		return true;
	if (size < 0)
		return why_fail(why, "%.300s cannot be read: %s", path,
		    strerror((int)-size));
	while ((line = strsep(&rest, "\n")) != NULL && line[0] != '\0') {
		const char *old = line + strspn(line, "0123456789 ");
		const char *inner = strstr(old, "/pg_location/");

		if (inner == NULL || n == TABLESPACES_MAX ||
		    snprintf(mappings[n], MAPPING_MAX, "%s=%s%s", old,
			restore->restored.datadir, inner) >= MAPPING_MAX)
			return why_fail(why,
			    "the backup has a tablespace in %.200s, so it can only be restored into %.150s itself, after pcs resource disable",
			    old, restore->present.datadir);
		*argv++ = "-T";
		*argv++ = mappings[n++];
	}
	return true;
}

/* Its last line is rarely the cause. */
static void
find_error(const char *output, struct why *why)
{
	const char *error = strstr(output, "ERROR: ");

	if (error != NULL)
		why_set(why, "%.*s", (int)strcspn(error + 7, "\n"), error + 7);
}

static bool
run_probackup(
    const struct restore *restore, const char *argv[], struct why *why)
{
	static char output[1024 * 1024];
	static struct run tool;
	char program[OWNER_RUN_PROGRAM_MAX];
	bool ok;

	owner_run_prepare(&restore->present, argv,
	    moment_after(moment_now(), LONG_MS), program, &tool);
	tool.buffer = output;
	tool.buffer_size = sizeof(output);
	progress_begin_logged(
	    "waiting for the backup to be checked and unpacked");
	ok = run(&tool, why);
	progress_end();
	if (ok)
		return true;
	find_error(output, why);
	why_prefix(why, "gs_probackup cannot unpack the backup %s",
	    restore->source.backup.id);
	/* gs_probackup has noted that in the catalog. */
	if (strstr(why->text, " is corrupt") != NULL &&
	    !restore->order.is_trial)
		(void)TEXT_APPEND(
		    why->text, " Repeat the command to use an earlier backup");
	return false;
}

static bool
write_file(const struct restore *restore, const char *name, const char *text,
    struct why *why)
{
	int error =
	    owner_file_write(&restore->restored, name, text, strlen(text));

	return error == 0 ||
	       why_fail(why, "%s in %.300s cannot be written: %s", name,
		   restore->restored.datadir, strerror(-error));
}

/* The backup has the log of a recovery if one was left in its data. */
static bool
write_target(const struct restore *restore, struct why *why)
{
	char time[RESTORE_TIME_TEXT_MAX], text[2 * BACKUP_PATH_MAX];

	(void)owner_file_remove(&restore->restored, RESTORE_RESULT_LOG);
	snprintf(text, sizeof(text),
	    "restore_command = 'cp %s/%%f %%p'\nrecovery_target_time = '%s'\n",
	    restore->source.place.archive,
	    restore_time_text(restore->order.time, time));
	if (!write_file(restore, "recovery.conf", text, why))
		return false;
	snprintf(text, sizeof(text), "%s\n",
	    restore_time_utc(restore->order.time, time));
	return write_file(restore, TARGET, text, why);
}

/* Has the last WAL archived. Returns true if this node's must stand in for it.
 * A trial must prove the backups' storage alone. */
static bool
complete_archive(const struct restore *restore)
{
	struct why why;

	if (!restore->source.is_present_history ||
	    restore_last_wal_archive(restore, &why))
		return false;
	output_line_format(
	    stdout, "The archive may lack the last WAL: %s", why.text);
	if (!restore->order.is_trial)
		printf("The WAL of this node is used too.\n");
	return !restore->order.is_trial;
}

bool
restore_unpack(const struct restore *restore, struct why *why)
{
	const struct restore_source *source = &restore->source;
	const char *argv[12 + 2 * TABLESPACES_MAX] = { "gs_probackup",
		"restore", "-B", source->place.catalog, "--instance",
		source->place.instance, "-i", source->backup.id, "-D",
		restore->restored.datadir };
	char time[RESTORE_TIME_TEXT_MAX];
	bool uses_own_wal;

	if (!restore_recovery_suits_path(restore->restored.datadir, why) ||
	    !map_tablespaces(restore, argv + 10, why) ||
	    !has_room(restore, why))
		return false;
	/* It is held until the command exits. Storage that is read-only has no
	 * lock, and needs none. */
	if (backup_catalog_lock(
		&restore->present, &source->place, BACKUP_LOCK_READ) == -EAGAIN)
		return why_fail(why,
		    "old backups are being deleted: repeat the command when that has ended");
	uses_own_wal = complete_archive(restore);
	output_line_format(stdout, "Unpacking the backup %s of %s into %s",
	    source->backup.id,
	    restore_time_seconds(source->backup.recovery_s, time),
	    restore->restored.datadir);
	(void)fflush(stdout);
	return run_probackup(restore, argv, why) &&
	       (!uses_own_wal || restore_last_wal_copy(restore, why)) &&
	       write_target(restore, why);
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
	ok = restore_recovery_abort(directory, why) &&
	     restore_unpack_as_owner(restore, argv, why);
	progress_end();
	return ok;
}

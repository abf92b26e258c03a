/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_storage.h"

#include <fcntl.h>
#include <inttypes.h>
#include <mntent.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <time.h>
#include <unistd.h>

#include "backup/backup_host.h"
#include "backup/decide_backup.h"
#include "cli/cluster/cib.h"
#include "gauss/files/file_system.h"
#include "gauss/markers/last_run.h"
#include "gauss/programs/owner_process.h"
#include "gauss/programs/shutdown.h"
#include "gauss/settings/conf_file.h"
#include "gauss/wal/wal_files.h"
#include "lib/child.h"
#include "lib/own_files.h"
#include "lib/proc_table.h"
#include "lib/run.h"
#include "lib/tree.h"
#include "protocol/files.h"
#include "protocol/storage_claim.h"

/*
 * A backup's directory is renamed to this prefix and its id before it is
 * deleted. gs_probackup ignores hidden directories.
 */
#define DISCARDED  STORAGE_PREFIX_DELETED
#define PROGRAM_MS 60000
#define WAL_DIGITS (WAL_ARCHIVE_NAME_MAX - 1)

#define MARK_OF(storage)                                                       \
	PATH_OF(WAL_ARCHIVED_MARK "%" PRIu64, (storage)->identifier)

bool
backup_storage_identify(struct backup_storage *storage, struct why *why)
{
	struct control control;

	if (!shutdown_control_read(&storage->owner,
		moment_after(moment_now(), PROGRAM_MS), &control, why))
		return false;
	storage->identifier = control.system_identifier;
	return true;
}

/*
 * The system identifier is passed in an environment variable, which an older
 * gaussha-archive ignores, whereas it would refuse an unknown option. openGauss
 * runs archive_command without a shell.
 */
void
backup_storage_archive_command(
    const struct backup_storage *storage, char ret_command[BACKUP_COMMAND_MAX])
{
	/* gaussha-archive is in the same directory as this program. */
	const char *helper = DB_WORKER_PROGRAM;

	snprintf(ret_command, BACKUP_COMMAND_MAX,
	    STORAGE_COMMAND_BEGIN "%" PRIu64 " %.*s/gaussha-archive %%p %s/%%f",
	    storage->identifier, (int)(strrchr(helper, '/') - helper), helper,
	    storage->place.archive);
}

bool
backup_archiving_read(const struct instance *owner, const char *resource,
    struct backup_archiving *ret_archiving, struct why *why)
{
	enum { MODE, COMMAND, DEST, TIMEOUT, COUNT };
	struct conf_setting settings[COUNT] = {
		[MODE] = { .name = "archive_mode" },
		[COMMAND] = { .name = "archive_command" },
		[DEST] = { .name = "archive_dest" },
		[TIMEOUT] = { .name = "archive_timeout" },
	};
	const char *command = settings[COMMAND].value,
		   *dest = settings[DEST].value;
	struct backup_archiving *archiving = ret_archiving;
	static char text[CONF_FILE_MAX];
	double timeout_s;

	if (resource != NULL ? last_run_file(resource, "postgresql.conf", text,
				   sizeof(text)) < 0
			     : !conf_file_read(owner, "postgresql.conf",
				   settings, COUNT, why))
		return false;
	if (resource != NULL)
		conf_file_parse(text, settings, COUNT);
	*archiving = (struct backup_archiving){ .is_on = conf_value_is_on(
						    settings[MODE].value),
		.has_dest = dest[0] != '\0' };
	if (conf_value_integer(settings[TIMEOUT].value, "s", &timeout_s))
		archiving->timeout_s = (int64_t)timeout_s;
	if (dest[0] == '/')
		TEXT_COPY(archiving->directory, dest);
	else if (!archiving->has_dest)
		(void)wal_archived_directory(command, archiving->directory);
	if (archiving->is_on)
		g_strlcpy(archiving->present,
		    archiving->has_dest ? dest : command, BACKUP_COMMAND_MAX);
	(void)sscanf(archiving->present, STORAGE_COMMAND_BEGIN "%20" SCNu64,
	    &archiving->identifier);
	return true;
}

bool
backup_storage_read_archiving(const struct backup_storage *storage,
    struct backup_archiving *ret_archiving, struct why *why)
{
	char wanted[BACKUP_COMMAND_MAX];

	if (!backup_archiving_read(&storage->owner, NULL, ret_archiving, why))
		return false;
	backup_storage_archive_command(storage, wanted);
	ret_archiving->is_here =
	    ret_archiving->is_on &&
	    strcmp(ret_archiving->directory, storage->place.archive) == 0;
	ret_archiving->is_as_set_up =
	    strcmp(ret_archiving->present, wanted) == 0;
	return true;
}

static bool
is_wal(const char *name)
{
	return strspn(name, "0123456789ABCDEF") == WAL_DIGITS;
}

bool
backup_storage_read_mark(const struct backup_storage *storage,
    enum backup_mark *ret_mark, struct why *why)
{
	AS_OWNER_OR(&storage->owner, return owner_fail(why));
	SCOPED_LISTING entry = file_list(storage->place.archive);

	*ret_mark = BACKUP_MARK_NONE;
	while (file_list_next(&entry))
		if (strcmp(entry.name, MARK_OF(storage)) == 0)
			*ret_mark = MAX(*ret_mark, BACKUP_MARK_OURS);
		else if (text_starts(entry.name, WAL_ARCHIVED_MARK))
			*ret_mark = BACKUP_MARK_FOREIGN;
		else if (is_wal(entry.name))
			*ret_mark = MAX(*ret_mark, BACKUP_MARK_UNKNOWN_WAL);
	return entry.error == 0 || entry.error == ENOENT ||
	       why_fail(why, "%s cannot read %s: %s", storage->owner.owner,
		   storage->place.archive, strerror(entry.error));
}

/*
 * Creates a directory for the database's owner. Root creates it only if the
 * owner lacks the permission.
 */
static bool
make_directory(const struct instance *owner, const char *path, struct why *why)
{
	int error;

	{
		AS_OWNER_OR(owner, return owner_fail(why));
		error =
		    mkdir(path, S_IRWXU) == 0 || errno == EEXIST ? 0 : errno;
	}
	if (error == 0 || (error == EACCES && owner_directory_make_as_root(path,
						  owner->uid, owner->gid) == 0))
		return true;
	return why_fail(why, "%s cannot create a directory in %.*s: %s",
	    owner->owner, (int)(strrchr(path, '/') - path), path,
	    strerror(error));
}

static bool
write_mark(const struct backup_storage *storage, struct why *why)
{
	AS_OWNER_OR(&storage->owner, return owner_fail(why));
	const int error =
	    small_file_write(storage->place.archive, MARK_OF(storage), "", 0);

	return error == 0 || why_fail(why, "cannot write in %s: %s",
				 storage->place.archive, strerror(-error));
}

/*
 * Runs "gs_probackup add-instance". First removes the empty directories that an
 * interrupted add-instance leaves, because it would refuse them.
 */
static bool
add_instance(const struct backup_storage *storage, struct why *why)
{
	const struct backup_place *place = &storage->place;
	const char *argv[] = { "gs_probackup", "add-instance", "-B",
		place->catalog, "--instance", place->instance, "-D",
		storage->owner.datadir, NULL };
	char program[OWNER_RUN_PROGRAM_MAX];
	struct run tool;

	{
		AS_OWNER_OR(&storage->owner, return owner_fail(why));
		(void)small_file_remove(
		    place->backups, "pg_probackup.conf.tmp");
		(void)rmdir(place->backups);
		(void)rmdir(
		    PATH_OF("%s/wal/%s", place->catalog, place->instance));
	}
	owner_run_prepare(&storage->owner, argv,
	    moment_after(moment_now(), PROGRAM_MS), program, &tool);
	return run(&tool, why);
}

/*
 * The directories are not made with "gs_probackup init", because that command
 * cannot be repeated, and refuses a mount point with lost+found.
 */
bool
backup_storage_prepare(const struct backup_storage *storage, struct why *why)
{
	const struct backup_place *place = &storage->place;
	const struct instance *owner = &storage->owner;
	const char *conf = PATH_OF("%s/pg_probackup.conf", place->backups);

	return make_directory(owner, place->archive, why) &&
	       write_mark(storage, why) &&
	       make_directory(owner, place->catalog, why) &&
	       make_directory(
		   owner, PATH_OF("%s/backups", place->catalog), why) &&
	       make_directory(owner, PATH_OF("%s/wal", place->catalog), why) &&
	       (owner_file_exists(owner, conf) || add_instance(storage, why));
}

/*
 * Makes a request that reaches the server of a network file system. NFS answers
 * stat() and access() from its cache for up to a minute, but never statvfs().
 */
static void
reach_server(const struct instance *owner, const void *path,
    struct moment deadline, void *ret_nothing)
{
	char *existing = PATH_OF("%s", (const char *)path), *slash;
	struct statvfs fs;

	(void)owner, (void)deadline, (void)ret_nothing;
	while (statvfs(existing, &fs) != 0 &&
	       (slash = strrchr(existing, '/')) != NULL)
		*slash = '\0';
}

bool
backup_storage_responds(const struct instance *owner, const char *path,
    int64_t timeout_ms, struct why *why)
{
	char nothing;

	return owner_call(owner, reach_server, path,
		   moment_after(moment_now(), timeout_ms), &nothing, 1) ||
	       why_fail(why, "%s does not respond", path);
}

struct storage_call {
	backup_storage_function *function;
	void *context, *result;
	size_t size;
	int log_fd;
};

static bool
call_logged(const void *context, int reply_fd)
{
	const struct storage_call *call = context;

	(void)dup2(call->log_fd, STDOUT_FILENO);
	(void)dup2(call->log_fd, STDERR_FILENO);
	(void)setvbuf(stdout, NULL, _IONBF, 0);
	call->function(call->context, call->result);
	return child_reply(reply_fd, call->result, call->size);
}

/*
 * Returns false if the child's counters of input and output stand still. Its
 * processor time would not, because NFS repeats a request in the caller.
 */
static bool
await_reply(const struct child *child, int64_t stall_ms)
{
	struct pollfd reply = { .fd = child->fd, .events = POLLIN };
	struct moment deadline = moment_after(moment_now(), stall_ms);
	char counters[256] = "", former[256] = "";

	while (poll(&reply, 1, (int)(stall_ms / 10)) <= 0) {
		if (file_read(PROC_PATH(child->pid, "io"), counters,
			sizeof(counters)) > 0 &&
		    strcmp(counters, former) != 0) {
			TEXT_COPY(former, counters);
			deadline = moment_after(moment_now(), stall_ms);
		}
		if (moment_left_ms(deadline, moment_now()) == 0)
			return false;
	}
	return true;
}

bool
backup_storage_call(backup_storage_function *function, void *context,
    int64_t stall_ms, void *ret_result, size_t size)
{
	SCOPED_FD log_fd = memfd_create("log", MFD_CLOEXEC);
	const struct storage_call call = { function, context, ret_result, size,
		log_fd };
	g_autofree char *log = NULL;
	struct child child;
	bool has_replied;

	memset(ret_result, 0, size);
	(void)fflush(stdout);
	has_replied =
	    child_start(call_logged, &call, &child) &&
	    await_reply(&child, stall_ms) &&
	    child_receive(
		&child, moment_after(moment_now(), stall_ms), ret_result, size);
	child_end(&child);
	if (g_file_get_contents(
		PATH_OF("/proc/self/fd/%d", log_fd), &log, NULL, NULL))
		(void)fputs(log, stdout);
	if (!has_replied)
		memset(ret_result, 0, size);
	return has_replied;
}

/*
 * Checks the storage as the database's owner. Sets *ret_why to the problem, and
 * leaves it empty if the storage is usable.
 */
static void
check_as_owner(const struct instance *owner, const void *argument,
    struct moment deadline, void *ret_why)
{
	const struct backup_storage *storage = argument;
	const char *const directories[] = { storage->place.archive,
		storage->place.backups };
	const char *path = PATH_OF("%s/%s", directories[0], MARK_OF(storage));

	for (size_t i = 0; i < 2; i++)
		reach_server(owner, directories[i], deadline, NULL);
	if (access(path, F_OK) != 0 && errno == ENOENT) {
		why_set(ret_why,
		    "%s is not this database's archive: is the storage mounted?",
		    storage->place.archive);
		return;
	}
	for (size_t i = 0; i < 2; i++)
		if (access(directories[i], R_OK | W_OK | X_OK) != 0) {
			why_set(ret_why, "%s cannot write in %s: %s",
			    owner->owner, directories[i], strerror(errno));
			return;
		}
}

bool
backup_storage_check(const struct backup_storage *storage, struct why *why)
{
	struct why problem;

	if (!owner_call(&storage->owner, check_as_owner, storage,
		moment_after(moment_now(), BACKUP_STORAGE_MS), &problem,
		sizeof(problem)))
		return why_fail(
		    why, "%s does not respond", storage->place.archive);
	problem.text[WHY_MAX - 1] = '\0';
	return problem.text[0] == '\0' || why_fail(why, "%s", problem.text);
}

/*
 * Returns true and sets *why if the entry is a link, or if a user other than
 * root and the owner can change it. Write permission for the owner's own group
 * is accepted.
 */
static bool
is_entry_exposed(const struct instance *owner, const char *path,
    const struct stat *st, struct why *why)
{
	if (S_ISLNK(st->st_mode))
		why_set(why, "%.300s is a link", path);
	else if (st->st_uid != 0 && st->st_uid != owner->uid)
		why_set(why, "%.300s belongs to the user id %u", path,
		    (unsigned)st->st_uid);
	else if ((st->st_mode & S_IWOTH) != 0)
		why_set(why, "every user can write to %.300s", path);
	else if ((st->st_mode & S_IWGRP) != 0 && st->st_gid != 0 &&
		 st->st_gid != owner->gid)
		why_set(why, "the group id %u can write to %.300s",
		    (unsigned)st->st_gid, path);
	else
		return false;
	return true;
}

/*
 * Applies is_entry_exposed() to the path, and to "depth" levels of directories
 * below it.
 */
static bool
/* NOLINTNEXTLINE(misc-no-recursion) */
is_tree_exposed(const struct instance *owner, const char *path, unsigned depth,
    struct why *why)
{
	struct stat st;

	if (lstat(path, &st) != 0)
		return false;
	if (is_entry_exposed(owner, path, &st, why))
		return true;
	if (depth > 0 && S_ISDIR(st.st_mode))
		DIRECTORY_EACH (entry, path)
			if (is_tree_exposed(owner,
				PATH_OF("%s/%s", path, entry.name), depth - 1,
				why))
				return true;
	return false;
}

/*
 * Links in the path above the storage's top directory are accepted, because
 * root has chosen that path. The catalog is examined down to the control files
 * of each backup.
 */
bool
backup_storage_is_exposed(
    const struct instance *owner, const char *archive, struct why *why)
{
	AS_OWNER_OR(owner, return false);
	g_autofree char *top = g_path_get_dirname(archive);
	struct stat st;

	return (stat(top, &st) == 0 &&
		   is_entry_exposed(owner, top, &st, why)) ||
	       is_tree_exposed(owner, PATH_OF("%s/backup", top), 4, why) ||
	       is_tree_exposed(owner, archive, 1, why);
}

/*
 * A directory above may be sticky like /tmp, because other users cannot rename
 * the entry in it.
 */
bool
backup_storage_may_unpack_in(
    const struct instance *owner, const char *parent, struct why *why)
{
	char path[PATH_MAX];
	struct stat st;

	TEXT_COPY(path, parent);
	for (bool is_above = false;; is_above = true) {
		char *slash = strrchr(path, '/');

		if (slash == NULL || owner_file_stat(owner, path, &st) != 0)
			return why_fail(why,
			    "there is no directory %.300s that the database's owner can access",
			    parent);
		if (is_above && (st.st_mode & S_ISVTX) != 0)
			st.st_mode &= ~(mode_t)(S_IWGRP | S_IWOTH);
		if (is_entry_exposed(owner, path, &st, why))
			break;
		if (path[1] == '\0')
			return true;
		slash[slash == path] = '\0';
	}
	why_prefix(why,
	    "a backup is unpacked only where none but root and %s can write",
	    owner->owner);
	return false;
}

bool
backup_storage_suits_mount(const char *table, const char *path, struct why *why)
{
	static const char *const options[] = { "soft", "softerr", "nolock",
		"local_lock=all", "local_lock=posix", "local_lock=flock",
		"nocto", "vers=2", "vers=3" };
	char mount[PATH_MAX], line[2 * PATH_MAX];
	const char *found = NULL;
	struct mntent entry;
	FILE *file;

	if (!file_system_find_listed(table, path, mount, sizeof(mount)) ||
	    (file = setmntent(table, "re")) == NULL)
		return why_fail(
		    why, "%s cannot be read: %s", table, strerror(errno));
	/* The last entry of a mount point hides the earlier ones. */
	while (getmntent_r(file, &entry, line, sizeof(line)) != NULL) {
		if (strcmp(entry.mnt_dir, mount) != 0)
			continue;
		found = NULL;
		for (size_t i = 0; i < G_N_ELEMENTS(options); i++)
			if (g_str_has_prefix(entry.mnt_type, "nfs") &&
			    hasmntopt(&entry, options[i]) != NULL)
				found = options[i];
	}
	endmntent(file);
	return found == NULL ||
	       why_fail(why,
		   "%.200s is mounted with %s, which can lose files or locks: mount it with vers=4,hard,bg and no other option",
		   mount, found);
}

bool
backup_trial_begin(const struct instance *owner, const char *directory,
    char ret_trial[BACKUP_TRIAL_MAX], struct why *why)
{
	int n = (int)strlen(directory);
	struct stat st;

	if (owner_file_stat(owner, directory, &st) == -ENOENT)
		n = (int)(strrchr(directory, '/') - directory);
	snprintf(ret_trial, BACKUP_TRIAL_MAX, "%.*s" BACKUP_TRIAL "%08x%08x", n,
	    directory, g_random_int(), g_random_int());
	return make_directory(owner, ret_trial, why);
}

bool
backup_trial_join(
    const struct instance *owner, const char *trial, struct why *why)
{
	const char *name = strstr(trial, BACKUP_TRIAL);
	char resolved[PATH_MAX];

	if (name == NULL || strlen(trial) >= BACKUP_TRIAL_MAX)
		return why_fail(why, "this is not the directory of a trial");
	AS_OWNER_OR(owner, return owner_fail(why));
	SCOPED_FD fd = mkostemp(PATH_OF("%s/XXXXXX", trial), O_CLOEXEC);
	const int error =
	    fd >= 0 && write(fd, "\n", 1) == 1 && fsync(fd) == 0 ? 0 : errno;

	file_system_resolve(trial, resolved, sizeof(resolved));
	if (error == ENOENT)
		return why_fail(why,
		    "%.*s is not the same directory as on the other node: mount the shared storage there",
		    (int)(name - trial), trial);
	if (error == 0)
		return backup_storage_suits_mount(
		    FILE_SYSTEM_MOUNTS, resolved, why);
	return why_fail(why, "%s (user id %u) cannot write in %.*s: %s",
	    owner->owner, (unsigned)owner->uid, (int)(name - trial), trial,
	    strerror(error));
}

/* If the owner cannot remove the directory, then root has created it. The owner
 * still empties it, because root deletes no tree that the owner can change. */
void
backup_trial_end(const struct instance *owner, const char *trial)
{
	{
		AS_OWNER_OR(owner, return );
		if (tree_empty(trial) == 0 && rmdir(trial) == 0)
			return;
	}
	(void)rmdir(trial);
}

/*
 * Opens a directory of the storage without following links below the storage's
 * top directory. Any user who can write in the storage could put a link to the
 * live data there. Sets *why if the result is negative.
 */
static int
open_directory(
    const struct backup_place *place, const char *path, struct why *why)
{
	const int n = (int)(file_basename(place->archive) - place->archive);
	const int fd = tree_open(PATH_OF("%.*s", n, path), path + n);

	if (fd == -ENOTDIR)
		why_set(why,
		    "nothing is deleted in %s, because it is reached by a link: use a directory or a bind mount",
		    path);
	else if (fd < 0)
		why_set(why, "%s cannot be read: %s", path, strerror(-fd));
	return fd;
}

/*
 * Returns true for a WAL file that precedes the file named limit. This includes
 * a file that gaussha-archive has set aside as NAME.TIME, or has left
 * unfinished as .NAME.RANDOM.
 */
static bool
is_wal_before(const char *name, const char *limit)
{
	name += name[0] == '.';
	return is_wal(name) && strncmp(name, limit, 8) == 0 &&
	       strncmp(name, limit, WAL_DIGITS) < 0;
}

/*
 * Deletes the WAL before "limit", or the discarded backups if that is NULL. In
 * the order of the names, an interruption leaves no gap in the WAL archive.
 */
static bool
remove_entries(const char *path, int fd, const char *limit, struct why *why)
{
	g_auto(GStrv) names = backup_directory_names(path);

	if (names == NULL)
		return why_fail(
		    why, "%s cannot be read: %s", path, strerror(errno));
	for (char **name = names; *name != NULL; name++) {
		const bool matches = limit != NULL
					 ? is_wal_before(*name, limit)
					 : text_starts(*name, DISCARDED);
		const int error = matches ? tree_remove_at(fd, *name) : 0;

		if (error != 0)
			return why_fail(why,
			    "%.200s/%.100s cannot be deleted: %s", path, *name,
			    strerror(-error));
	}
	return true;
}

/*
 * Takes obsolete backups out of the catalog by renaming their directories,
 * which is atomic. "gs_probackup delete" is not used: it first writes a file,
 * which fails on a full disk, and it always fails once a power cut has left an
 * empty backup.pid. The newest backup is renamed first, so that no backup
 * remains without its parent.
 */
static bool
prune_backups(const struct backup_place *place, struct backup_facts *facts,
    struct why *why)
{
	struct backup_catalog *catalog = &facts->catalog;
	g_autofree bool *deletes = g_new(bool, catalog->n);
	SCOPED_FD fd = open_directory(place, place->backups, why);
	size_t left = catalog->n, n = 0;

	if (fd < 0)
		return false;
	decide_backup_deletes(facts, deletes);
	for (; left > 0; left--) {
		const char *id = catalog->backups[left - 1].id;

		if (deletes[left - 1] &&
		    renameat(fd, id, fd, PATH_OF(DISCARDED "%s", id)) != 0) {
			why_set(why, "%.300s/%s cannot be deleted: %s",
			    place->backups, id, strerror(errno));
			break;
		}
	}
	for (size_t i = 0; i < catalog->n; i++)
		if (i < left || !deletes[i])
			catalog->backups[n++] = catalog->backups[i];
	catalog->n = n;
	if (left == 0 && fsync(fd) != 0 && errno != EINVAL)
		return why_fail(why, "%s cannot be synced: %s", place->backups,
		    strerror(errno));
	return left == 0 && remove_entries(place->backups, fd, NULL, why);
}

static bool
prune_wal(const struct backup_place *place, const struct backup_facts *facts,
    struct why *why)
{
	const struct backup *unknown;
	struct lsn oldest = decide_backup_oldest_wal(facts, &unknown);
	char limit[WAL_ARCHIVE_NAME_MAX];

	if (unknown != NULL)
		return why_fail(why,
		    "all WAL is kept until you repair or delete the unreadable backup %s/%s",
		    place->backups, unknown->id);
	if (oldest.bytes == 0)
		return true;
	SCOPED_FD fd = open_directory(place, place->archive, why);
	return fd >= 0 && remove_entries(place->archive, fd,
			      wal_archive_name(oldest, limit), why);
}

/*
 * The WAL is deleted only after the backups that need it are durably removed
 * from the catalog. What to delete is derived from what remains, so the next
 * call completes an interrupted one.
 */
bool
backup_storage_prune(const struct backup_storage *storage,
    struct backup_facts *facts, struct why *why)
{
	SCOPED_FD lock = backup_catalog_lock(
	    &storage->owner, &storage->place, BACKUP_LOCK_DELETE);

	if (lock < 0)
		return lock == -EAGAIN ||
		       why_fail(why, "%s cannot be locked: %s",
			   storage->place.backups, strerror(-lock));
	AS_OWNER_OR(&storage->owner, return owner_fail(why));
	return prune_backups(&storage->place, facts, why) &&
	       prune_wal(&storage->place, facts, why);
}

static bool
is_of(const struct instance *instance, const struct storage_permit *permit)
{
	AS_OWNER_OR(instance, return false);
	return tree_is_same(permit->datadir, instance->datadir);
}

/*
 * Finds the permit for this instance: a file in which the keeper has recorded
 * whether the node may write to the backup storage. A permit that names no data
 * directory is the fallback. The keeper writes such a permit if the database
 * has not run since the boot, as before a restore after the loss of all data.
 */
static bool
find_permit(const struct instance *instance, struct storage_permit *ret_permit)
{
	char text[STORAGE_PERMIT_TEXT_MAX];
	struct storage_permit permit;
	bool is_found = false;
	g_auto(GStrv) names = backup_directory_names(OWN_DIRECTORY_RUN);

	for (char **name = names; name != NULL && *name != NULL; name++) {
		if (g_str_has_suffix(*name, STORAGE_PERMIT_SUFFIX) &&
		    small_file_read(
			OWN_DIRECTORY_RUN, *name, text, sizeof(text)) > 0 &&
		    storage_permit_parse(text, &permit) &&
		    (permit.datadir[0] == '\0' ? !is_found
					       : is_of(instance, &permit))) {
			*ret_permit = permit;
			is_found = true;
		}
	}
	return is_found;
}

/* Reads the archive's claim, and accepts it if there is none. */
static bool
accepts(const struct instance *instance, const char *archive,
    struct storage_claim *claim, struct why *why)
{
	struct storage_permit permit;
	struct why reason;

	{
		AS_OWNER_OR(instance, return owner_fail(why));
		if (!storage_claim_read(archive, claim, why))
			return false;
	}
	if (!claim->exists)
		return true;
	if (!find_permit(instance, &permit))
		return why_fail(why,
		    "%.200s belongs to the cluster of %s, and no keeper has confirmed that this node is in it: see gaussha status",
		    archive, claim->holder.node);
	switch (decide_storage_claim(&permit, claim, time(NULL), &reason)) {
	case STORAGE_UNCLAIMED:
	case STORAGE_HELD:
	case STORAGE_SHARED:
	case STORAGE_INHERITED:
		break;
	case STORAGE_UNDECIDED:
		return why_fail(why, "%.200s cannot be changed yet: %.200s",
		    archive, reason.text);
	case STORAGE_FOREIGN:
		return why_fail(why,
		    "%.140s must not be changed: %.150s; only if that cluster is gone for good, delete " STORAGE_CLAIM_FILE
		    " there",
		    archive, reason.text);
	}
	return true;
}

bool
backup_owner_is_not_other(
    const struct instance *instance, const char *archive, struct why *why)
{
	return accepts(instance, archive, &(struct storage_claim){ 0 }, why);
}

bool
backup_owner_is_here(
    const struct instance *instance, const char *archive, struct why *why)
{
	struct backup_archiving archiving;
	struct storage_claim claim = { 0 };

	if (!accepts(instance, archive, &claim, why))
		return false;
	if (claim.exists)
		return true;
	return backup_archiving_read(instance, NULL, &archiving, why) &&
	       ((archiving.is_on &&
		    strcmp(archiving.directory, archive) == 0) ||
		   why_fail(
		       why, "this cluster does not archive into %s", archive));
}

bool
backup_owner_claim(
    const struct instance *instance, const char *archive, struct why *why)
{
	struct storage_permit permit;

	if (!find_permit(instance, &permit) || !permit.is_primary)
		return true;
	AS_OWNER_OR(instance, return true);
	return storage_claim_attend(archive, &permit, why);
}

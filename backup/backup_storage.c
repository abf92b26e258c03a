/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_storage.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <mntent.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "backup/decide_backup.h"
#include "cli/cluster/cib.h"
#include "gauss/files/file_system.h"
#include "gauss/files/small_file.h"
#include "gauss/owner.h"
#include "gauss/programs/owner_process.h"
#include "gauss/programs/shutdown.h"
#include "gauss/settings/conf_file.h"
#include "gauss/wal/wal_files.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/tree.h"
#include "lib/why.h"
#include "protocol/files.h"
#include "protocol/storage_claim.h"

/*
 * A backup's directory is renamed to this prefix and its id before it is
 * deleted. gs_probackup ignores hidden directories.
 */
#define DISCARDED  STORAGE_PREFIX_DELETED
#define PATH_SIZE  (BACKUP_PATH_MAX + NAME_MAX + 2)
#define PROGRAM_MS 60000
#define WAL_DIGITS (WAL_ARCHIVE_NAME_MAX - 1)

static bool
become(
    const struct instance *owner, struct owner_euid *ret_saved, struct why *why)
{
	return owner_euid_switch(owner, ret_saved) ||
	       why_fail(
		   why, "cannot act as %s: %s", owner->owner, strerror(errno));
}

static bool
begins_with(const char *text, const char *prefix)
{
	return strncmp(text, prefix, strlen(prefix)) == 0;
}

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

bool
backup_storage_open(const struct cib_database *resource,
    struct backup_storage *ret_storage, struct why *why)
{
	return cib_open_instance(resource, &ret_storage->owner, why) &&
	       backup_storage_identify(ret_storage, why);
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
backup_storage_read_archiving(const struct backup_storage *storage,
    struct backup_archiving *ret_archiving, struct why *why)
{
	enum { MODE, COMMAND, DEST, TIMEOUT, COUNT };
	struct conf_setting settings[COUNT] = {
		[MODE] = { .name = "archive_mode" },
		[COMMAND] = { .name = "archive_command" },
		[DEST] = { .name = "archive_dest" },
		[TIMEOUT] = { .name = "archive_timeout" },
	};
	const char *command = settings[COMMAND].value;
	char wanted[BACKUP_COMMAND_MAX], directory[PATH_MAX] = "";
	struct backup_archiving *archiving = ret_archiving;
	double timeout_s;

	if (!conf_file_read(
		&storage->owner, "postgresql.conf", settings, COUNT, why))
		return false;
	*archiving = (struct backup_archiving){
		.has_dest = settings[DEST].value[0] != '\0',
	};
	if (conf_value_integer(settings[TIMEOUT].value, "s", &timeout_s))
		archiving->timeout_s = (int64_t)timeout_s;
	if (!conf_value_is_on(settings[MODE].value))
		return true;
	snprintf(archiving->present, BACKUP_COMMAND_MAX, "%.500s",
	    archiving->has_dest ? settings[DEST].value : command);
	(void)wal_archived_destination(
	    settings[DEST].value, command, directory);
	if (begins_with(archiving->present, STORAGE_COMMAND_BEGIN))
		archiving->identifier =
		    strtoull(archiving->present + strlen(STORAGE_COMMAND_BEGIN),
			NULL, 10);
	backup_storage_archive_command(storage, wanted);
	archiving->is_here = strcmp(directory, storage->place.archive) == 0;
	archiving->is_as_set_up = strcmp(archiving->present, wanted) == 0;
	return true;
}

static const char *
mark_name(const struct backup_storage *storage, char ret_name[64])
{
	snprintf(
	    ret_name, 64, WAL_ARCHIVED_MARK "%" PRIu64, storage->identifier);
	return ret_name;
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
	struct owner_euid saved;
	struct dirent **entries = NULL;
	char ours[64];
	int n, error;

	if (!become(&storage->owner, &saved, why))
		return false;
	n = scandir(storage->place.archive, &entries, NULL, NULL);
	error = errno;
	owner_euid_restore(&saved);
	*ret_mark = BACKUP_MARK_NONE;
	for (int i = 0; i < n; i++) {
		const char *name = entries[i]->d_name;
		enum backup_mark mark =
		    is_wal(name) ? BACKUP_MARK_UNKNOWN_WAL : BACKUP_MARK_NONE;

		if (begins_with(name, WAL_ARCHIVED_MARK))
			mark = strcmp(name, mark_name(storage, ours)) == 0
				   ? BACKUP_MARK_OURS
				   : BACKUP_MARK_FOREIGN;
		if (mark > *ret_mark)
			*ret_mark = mark;
		free(entries[i]);
	}
	free(entries);
	return n >= 0 || error == ENOENT ||
	       why_fail(why, "%s cannot read %s: %s", storage->owner.owner,
		   storage->place.archive, strerror(error));
}

/*
 * Creates a directory for the database's owner. Root creates it only if the
 * owner lacks the permission.
 */
static bool
make_directory(const struct instance *owner, const char *path, struct why *why)
{
	struct owner_euid saved;
	int error;

	if (!become(owner, &saved, why))
		return false;
	error = mkdir(path, S_IRWXU) == 0 || errno == EEXIST ? 0 : errno;
	owner_euid_restore(&saved);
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
	struct owner_euid saved;
	char name[64];
	int result;

	if (!become(&storage->owner, &saved, why))
		return false;
	result = small_file_write(
	    storage->place.archive, mark_name(storage, name), "", 0);
	owner_euid_restore(&saved);
	return result == 0 || why_fail(why, "cannot write in %s: %s",
				  storage->place.archive, strerror(-result));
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
	char program[OWNER_RUN_PROGRAM_MAX], path[PATH_SIZE];
	struct owner_euid saved;
	static struct run tool;

	if (!become(&storage->owner, &saved, why))
		return false;
	(void)small_file_remove(place->backups, "pg_probackup.conf.tmp");
	(void)rmdir(place->backups);
	snprintf(
	    path, sizeof(path), "%s/wal/%s", place->catalog, place->instance);
	(void)rmdir(path);
	owner_euid_restore(&saved);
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
	char backups[PATH_SIZE], wal[PATH_SIZE], conf[PATH_SIZE];
	struct stat st;

	snprintf(backups, sizeof(backups), "%s/backups", place->catalog);
	snprintf(wal, sizeof(wal), "%s/wal", place->catalog);
	snprintf(conf, sizeof(conf), "%s/pg_probackup.conf", place->backups);
	return make_directory(owner, place->archive, why) &&
	       write_mark(storage, why) &&
	       make_directory(owner, place->catalog, why) &&
	       make_directory(owner, backups, why) &&
	       make_directory(owner, wal, why) &&
	       (owner_file_stat(owner, conf, &st) == 0 ||
		   add_instance(storage, why));
}

/*
 * Makes a request that reaches the server of a network file system. NFS answers
 * stat() and access() from its cache for up to a minute, but never statvfs().
 */
static void
reach_server(const char *path)
{
	char existing[PATH_MAX], *slash;
	struct statvfs fs;

	TEXT_COPY(existing, path);
	while (statvfs(existing, &fs) != 0 &&
	       (slash = strrchr(existing, '/')) != NULL)
		*slash = '\0';
}

static void
reach_as_owner(const struct instance *owner, const void *path,
    struct moment deadline, void *ret_has_replied)
{
	(void)owner, (void)deadline;
	reach_server(path);
	*(bool *)ret_has_replied = true;
}

bool
backup_storage_responds(const struct instance *owner, const char *path,
    int64_t timeout_ms, struct why *why)
{
	bool has_replied;

	return owner_call(owner, reach_as_owner, path,
		   moment_after(moment_now(), timeout_ms), &has_replied,
		   sizeof(has_replied)) ||
	       why_fail(why, "%s does not respond", path);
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
	char path[PATH_SIZE], name[64];

	(void)deadline;
	for (size_t i = 0; i < 2; i++)
		reach_server(directories[i]);
	snprintf(path, sizeof(path), "%s/%s", storage->place.archive,
	    mark_name(storage, name));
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
	const struct dirent *entry;
	char below[PATH_MAX];
	bool is_exposed;
	DIR *directory;
	struct stat st;

	if (lstat(path, &st) != 0)
		return false;
	is_exposed = is_entry_exposed(owner, path, &st, why);
	if (depth == 0 || !S_ISDIR(st.st_mode) ||
	    (directory = opendir(path)) == NULL)
		return is_exposed;
	while (!is_exposed && (entry = readdir(directory)) != NULL)
		is_exposed = strcmp(entry->d_name, ".") != 0 &&
			     strcmp(entry->d_name, "..") != 0 &&
			     (size_t)snprintf(below, sizeof(below), "%s/%s",
				 path, entry->d_name) < sizeof(below) &&
			     is_tree_exposed(owner, below, depth - 1, why);
	closedir(directory);
	return is_exposed;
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
	int n = (int)(strrchr(archive, '/') - archive);
	char top[PATH_MAX], catalog[PATH_MAX];
	struct owner_euid saved;
	bool is_exposed;
	struct stat st;

	snprintf(top, sizeof(top), "%.*s", n > 0 ? n : 1, archive);
	snprintf(catalog, sizeof(catalog), "%.*s/backup", n, archive);
	if (!become(owner, &saved, NULL))
		return false;
	is_exposed =
	    (stat(top, &st) == 0 && is_entry_exposed(owner, top, &st, why)) ||
	    is_tree_exposed(owner, catalog, 4, why) ||
	    is_tree_exposed(owner, archive, 1, why);
	owner_euid_restore(&saved);
	return is_exposed;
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
		for (size_t i = 0; i < sizeof(options) / sizeof(options[0]);
		     i++)
			if (begins_with(entry.mnt_type, "nfs") &&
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
	uint64_t number;
	struct stat st;

	if (getrandom(&number, sizeof(number), 0) != sizeof(number))
		return why_fail(why, "no random number: %s", strerror(errno));
	if (owner_file_stat(owner, directory, &st) == -ENOENT)
		n = (int)(strrchr(directory, '/') - directory);
	snprintf(ret_trial, BACKUP_TRIAL_MAX, "%.*s" BACKUP_TRIAL "%" PRIx64, n,
	    directory, number);
	return make_directory(owner, ret_trial, why);
}

bool
backup_trial_join(
    const struct instance *owner, const char *trial, struct why *why)
{
	const char *name = strstr(trial, BACKUP_TRIAL);
	char path[BACKUP_TRIAL_MAX + 8], resolved[PATH_MAX];
	struct owner_euid saved;
	int fd, error = 0;

	if (name == NULL || strlen(trial) >= BACKUP_TRIAL_MAX)
		return why_fail(why, "this is not the directory of a trial");
	snprintf(path, sizeof(path), "%s/XXXXXX", trial);
	if (!become(owner, &saved, why))
		return false;
	fd = mkostemp(path, O_CLOEXEC);
	if (fd < 0 || write(fd, "\n", 1) != 1 || fsync(fd) != 0)
		error = errno;
	if (fd >= 0)
		close(fd);
	file_system_resolve(trial, resolved, sizeof(resolved));
	owner_euid_restore(&saved);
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

void
backup_trial_end(const struct instance *owner, const char *trial)
{
	struct owner_euid saved;
	bool is_removed;

	if (!become(owner, &saved, NULL))
		return;
	is_removed = tree_empty(trial) == 0 && rmdir(trial) == 0;
	owner_euid_restore(&saved);
	/*
	 * If the database's owner cannot remove the directory, then root has
	 * created it, and root must remove it.
	 */
	if (!is_removed)
		(void)rmdir(trial);
}

/* An open directory of the storage. */
struct directory {
	const char *path;
	int fd;
};

/*
 * Opens a directory of the storage without following links below the storage's
 * top directory. Any user who can write in the storage could put a link to the
 * live data there.
 */
static bool
open_directory(const struct backup_place *place, const char *path,
    struct directory *ret_directory, struct why *why)
{
	int n = (int)(strrchr(place->archive, '/') - place->archive) + 1;
	char top[BACKUP_PATH_MAX];
	int fd;

	snprintf(top, sizeof(top), "%.*s", n, path);
	fd = tree_open(top, path + n);
	*ret_directory = (struct directory){ path, fd };
	if (fd == -ENOTDIR)
		return why_fail(why,
		    "nothing is deleted in %s, because it is reached by a link: use a directory or a bind mount",
		    path);
	return fd >= 0 ||
	       why_fail(why, "%s cannot be read: %s", path, strerror(-fd));
}

/*
 * Takes obsolete backups out of the catalog by renaming their directories,
 * which is atomic. "gs_probackup delete" is not used: it first writes a file,
 * which fails on a full disk, and it always fails once a power cut has left an
 * empty backup.pid.
 *
 * The newest backup is renamed first, so that no backup remains without its
 * parent. facts->catalog keeps all entries meanwhile, because the decision
 * about each backup depends on all the others.
 */
static bool
discard_backups(const struct directory *directory, struct backup_facts *facts,
    struct why *why)
{
	struct backup_catalog *catalog = &facts->catalog;
	char discarded[NAME_MAX + 1];

	for (size_t i = catalog->n; i-- > 0;) {
		struct backup *backup = &catalog->backups[i];

		if (!decide_backup_deletes(facts, backup))
			continue;
		snprintf(
		    discarded, sizeof(discarded), DISCARDED "%s", backup->id);
		if (renameat(directory->fd, backup->id, directory->fd,
			discarded) != 0)
			return why_fail(why, "%.300s/%s cannot be deleted: %s",
			    directory->path, backup->id, strerror(errno));
		backup->is_discarded = true;
	}
	return fsync(directory->fd) == 0 || errno == EINVAL ||
	       why_fail(why, "%s cannot be synced: %s", directory->path,
		   strerror(errno));
}

static void
forget_discarded(struct backup_catalog *catalog)
{
	size_t n = 0;

	for (size_t i = 0; i < catalog->n; i++)
		if (!catalog->backups[i].is_discarded)
			catalog->backups[n++] = catalog->backups[i];
	catalog->n = n;
}

static bool
is_discarded(const char *name, const char *limit)
{
	(void)limit;
	return begins_with(name, DISCARDED);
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
 * Deletes the matching entries in the order of their names, so that an
 * interruption leaves no gap in the WAL archive.
 */
static bool
remove_entries(const struct directory *directory,
    bool (*matches)(const char *name, const char *limit), const char *limit,
    struct why *why)
{
	struct dirent **entries = NULL;
	int n = scandirat(directory->fd, ".", &entries, NULL, alphasort);
	bool ok = n >= 0 || why_fail(why, "%s cannot be read: %s",
				directory->path, strerror(errno));

	for (int i = 0; i < n; i++) {
		const char *name = entries[i]->d_name;
		int error = ok && matches(name, limit)
				? tree_remove_at(directory->fd, name)
				: 0;

		if (error != 0)
			ok =
			    why_fail(why, "%.200s/%.100s cannot be deleted: %s",
				directory->path, name, strerror(-error));
		free(entries[i]);
	}
	free(entries);
	return ok;
}

static bool
prune_backups(const struct backup_place *place, struct backup_facts *facts,
    struct why *why)
{
	struct directory backups;
	bool ok;

	if (!open_directory(place, place->backups, &backups, why))
		return false;
	ok = discard_backups(&backups, facts, why) &&
	     remove_entries(&backups, is_discarded, NULL, why);
	forget_discarded(&facts->catalog);
	close(backups.fd);
	return ok;
}

static bool
prune_wal(const struct backup_place *place, const struct backup_facts *facts,
    struct why *why)
{
	const struct backup *unknown;
	struct lsn oldest = decide_backup_oldest_wal(facts, &unknown);
	char limit[WAL_ARCHIVE_NAME_MAX];
	struct directory archive;
	bool ok;

	if (unknown != NULL)
		return why_fail(why,
		    "all WAL is kept until you repair or delete the unreadable backup %s/%s",
		    place->backups, unknown->id);
	if (oldest.bytes == 0)
		return true;
	if (!open_directory(place, place->archive, &archive, why))
		return false;
	ok = remove_entries(
	    &archive, is_wal_before, wal_archive_name(oldest, limit), why);
	close(archive.fd);
	return ok;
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
	int lock = backup_catalog_lock(
	    &storage->owner, &storage->place, BACKUP_LOCK_DELETE);
	struct owner_euid saved;
	bool ok;

	if (lock < 0)
		return lock == -EAGAIN ||
		       why_fail(why, "%s cannot be locked: %s",
			   storage->place.backups, strerror(-lock));
	ok = become(&storage->owner, &saved, why);
	if (ok) {
		ok = prune_backups(&storage->place, facts, why) &&
		     prune_wal(&storage->place, facts, why);
		owner_euid_restore(&saved);
	}
	close(lock);
	return ok;
}

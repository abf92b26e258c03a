/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_host.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "gauss/files/small_file.h"
#include "lib/run.h"
#include "lib/tree.h"

OwnerRights *
backup_as_owner(const struct instance *owner, struct why *why)
{
	g_autofree OwnerRights *rights = g_new(OwnerRights, 1);

	if (owner_euid_switch(owner, rights))
		return g_steal_pointer(&rights);
	why_set(why, "cannot act as the database's owner: %s", strerror(errno));
	return NULL;
}

void
backup_as_caller(OwnerRights *rights)
{
	const int error = errno;

	owner_euid_restore(rights);
	g_free(rights);
	errno = error;
}

static int
is_no_dot(const struct dirent *entry)
{
	return strcmp(entry->d_name, ".") != 0 &&
	       strcmp(entry->d_name, "..") != 0;
}

static int
compare_names(const struct dirent **one, const struct dirent **other)
{
	return strcmp((*one)->d_name, (*other)->d_name);
}

/* GDir would take a failure of the storage for the end of the directory. */
GStrv
backup_directory_names(const struct instance *owner, const char *path)
{
	g_autoptr(OwnerRights) rights =
	    owner != NULL ? backup_as_owner(owner, NULL) : NULL;
	g_autofree struct dirent **entries = NULL;
	const int n = owner != NULL && rights == NULL
			  ? -1
			  : scandir(path, &entries, is_no_dot, compare_names);
	GStrv names = n < 0 ? NULL : g_new0(char *, (size_t)n + 1);

	for (int i = 0; i < n; i++) {
		names[i] = g_strdup(entries[i]->d_name);
		g_free(entries[i]);
	}
	return names;
}

bool
backup_file_write(const struct instance *directory, const char *name,
    const char *text, struct why *why)
{
	const int error = owner_file_write(directory, name, text, strlen(text));

	return error == 0 || why_fail(why, "%s in %.300s cannot be written: %s",
				 name, directory->datadir, strerror(-error));
}

bool
backup_file_remove(
    const struct instance *directory, const char *name, struct why *why)
{
	const int error = owner_file_remove(directory, name);

	return error == 0 || why_fail(why, "%.300s/%s cannot be deleted: %s",
				 directory->datadir, name, strerror(-error));
}

bool
backup_tree_remove(
    const struct instance *owner, const char *path, struct why *why)
{
	g_autoptr(OwnerRights) rights = backup_as_owner(owner, NULL);
	const int error = rights != NULL ? tree_remove(path) : -errno;

	return error == 0 || error == -ENOENT ||
	       why_fail(
		   why, "%.300s cannot be deleted: %s", path, strerror(-error));
}

BackupStream *
backup_file_open(
    const struct instance *owner, const char *directory, const char *name)
{
	g_autoptr(OwnerRights) rights =
	    owner != NULL ? backup_as_owner(owner, NULL) : NULL;
	const int fd = owner != NULL && rights == NULL
			   ? -errno
			   : small_file_open_regular(directory, name);
	FILE *file = fd < 0 ? NULL : fdopen(fd, "r");

	if (fd < 0)
		errno = -fd;
	else if (file == NULL)
		close(fd);
	return file;
}

bool
backup_disk_measure(const struct instance *owner, const char *directory,
    struct backup_disk *ret_disk, struct why *why)
{
	g_autoptr(OwnerRights) rights = backup_as_owner(owner, NULL);
	g_autofree char *parent = g_path_get_dirname(directory);
	struct statvfs fs;
	struct stat st;
	const char *path =
	    rights != NULL && stat(directory, &st) == 0 ? directory : parent;

	if (rights == NULL || stat(path, &st) != 0 || statvfs(path, &fs) != 0)
		return why_fail(why,
		    "the disk of %.300s cannot be measured: %s", directory,
		    strerror(errno));
	*ret_disk = (struct backup_disk){ .device = st.st_dev,
		.total_mb = (uint64_t)fs.f_blocks * fs.f_frsize >> 20,
		.used_mb =
		    (uint64_t)(fs.f_blocks - fs.f_bfree) * fs.f_frsize >> 20,
		.free_mb = (uint64_t)fs.f_bavail * fs.f_frsize >> 20 };
	return true;
}

bool
backup_system_run(
    const struct instance *owner, struct why *why, const char *program, ...)
{
	const char *argv[8] = { program };
	struct run tool = { .argv = argv,
		.directory = "/",
		.uid = owner->uid,
		.gid = owner->gid,
		.deadline = moment_after(moment_now(), BACKUP_LONG_MS) };
	va_list arguments;

	va_start(arguments, program);
	for (size_t i = 1; i < G_N_ELEMENTS(argv) && argv[i - 1] != NULL; i++)
		argv[i] = va_arg(arguments, const char *);
	va_end(arguments);
	g_assert(argv[G_N_ELEMENTS(argv) - 1] == NULL);
	return run(&tool, why);
}

void
backup_lower_priority(int nice, int oom_score)
{
	g_autoptr(BackupStream) file = fopen("/proc/self/oom_score_adj", "we");

	(void)setpriority(PRIO_PROCESS, 0, nice);
	if (file != NULL)
		fprintf(file, "%d", oom_score);
}

BackupSession *
backup_session_open(const struct instance *owner, struct why *why)
{
	enum session_failure failure;

	return session_open(
	    owner, moment_after(moment_now(), BACKUP_QUERY_MS), &failure, why);
}

static bool
note_value(void *context, const char *const columns[])
{
	char **value = context;

	if (*value == NULL)
		*value = g_strdup(columns[0]);
	return true;
}

char *
backup_session_value(struct session *session, int64_t timeout_ms,
    const char *sql, struct why *why)
{
	g_autofree char *value = NULL;

	if (session == NULL ||
	    !session_ask(session, moment_after(moment_now(), timeout_ms), sql,
		1, note_value, &value, why))
		return NULL;
	return g_strdup(value != NULL ? value : "");
}

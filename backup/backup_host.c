/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_host.h"

#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include "lib/run.h"
#include "lib/tree.h"

void
backup_end_progress(const bool *is_waiting)
{
	(void)is_waiting;
	progress_end();
}

static int
compare_names(const void *one, const void *other)
{
	return strcmp(*(char *const *)one, *(char *const *)other);
}

/* GDir would take a failure of the storage for the end of the directory. */
GStrv
backup_directory_names(const char *path)
{
	g_autoptr(GPtrArray) names = g_ptr_array_new_with_free_func(g_free);
	SCOPED_LISTING entry = file_list(path);

	while (file_list_next(&entry))
		g_ptr_array_add(names, g_strdup(entry.name));
	g_ptr_array_sort(names, compare_names);
	g_ptr_array_add(names, NULL);
	errno = entry.error;
	return errno != 0
		   ? NULL
		   : (GStrv)g_ptr_array_free(g_steal_pointer(&names), false);
}

bool
backup_file_write(const struct instance *directory, const char *name,
    const char *text, struct why *why)
{
	return owner_file_store(directory, name, text, strlen(text), why);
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
	AS_OWNER_OR(owner, return owner_fail(why));
	const int error = tree_remove(path);

	return error == 0 || error == -ENOENT ||
	       why_fail(
		   why, "%.300s cannot be deleted: %s", path, strerror(-error));
}

BackupStream *
backup_file_open(const char *directory, const char *name)
{
	const int fd = small_file_open_regular(directory, name);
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
	AS_OWNER_OR(owner, return owner_fail(why));
	g_autofree char *parent = g_path_get_dirname(directory);
	struct statvfs fs;
	struct stat st;
	const char *path = stat(directory, &st) == 0 ? directory : parent;

	if (stat(path, &st) != 0 || statvfs(path, &fs) != 0)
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
    const struct instance *owner, const char *const argv[], struct why *why)
{
	struct run tool = { .argv = argv,
		.directory = "/",
		.uid = owner->uid,
		.gid = owner->gid,
		.deadline = moment_in(BACKUP_LONG_MS) };

	return run(&tool, why);
}

void
backup_lower_priority(int nice, int oom_score)
{
	g_autoptr(BackupStream) file = fopen("/proc/self/oom_score_adj", "we");

	(void)setpriority(
	    PRIO_PROCESS, 0, MAX(nice, getpriority(PRIO_PROCESS, 0)));
	if (file != NULL)
		fprintf(file, "%d", oom_score);
}

BackupSession *
backup_session_open(const struct instance *owner, struct why *why)
{
	return session_open(owner, moment_in(BACKUP_QUERY_MS), NULL, why);
}

BackupSession *
backup_session_follow(const struct instance *directory)
{
	struct instance server = *directory;

	return instance_follow_server(&server)
		   ? backup_session_open(&server, NULL)
		   : NULL;
}

struct remote_nodes *
backup_nodes(void)
{
	static struct remote_nodes nodes;

	if (nodes.n == 0)
		(void)remote_read(&nodes);
	return &nodes;
}

struct remote_node *
backup_nodes_find(const char *name, struct why *why)
{
	struct remote_node *node = remote_find(backup_nodes(), name);

	if (node == NULL)
		why_set(why, "corosync.conf does not list it");
	return node;
}

const void *
backup_nodes_ask(const char *name, const struct envelope_command *command,
    const void *arguments, struct why *why)
{
	struct remote_node *node = backup_nodes_find(name, why);

	if (node == NULL)
		return NULL;
	if (remote_ask(node, command, arguments))
		return command->data != NULL ? node->data : "";
	why_set(why, "%s: %.400s", node->name, node->why.text);
	return NULL;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/granted_directory.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/files/last_run.h"
#include "gauss/files/roots_directory.h"
#include "gauss/instance.h"

#define LIST          "directories"
#define LIST_MAX      8192
#define GRANTED_MAX   (sizeof("/var/log/") + NAME_MAX)
#define LINE_MAX_SIZE (GRANTED_MAX + 16)

/* Returns the length of the beginning "/run/NAME", "/var/run/NAME" or
 * "/var/log/NAME", or 0 for any other path. */
static size_t
find_length(const char *path)
{
	static const char *const parents[] = { "/run/", "/var/run/",
		"/var/log/" };

	for (size_t i = 0; i < sizeof(parents) / sizeof(parents[0]); i++) {
		size_t length = strlen(parents[i]), n;

		if (strncmp(path, parents[i], length) != 0)
			continue;
		n = strcspn(path + length, "/");
		return n > 0 && n <= NAME_MAX && path[length] != '.' &&
			       memchr(path + length, '\n', n) == NULL
			   ? length + n
			   : 0;
	}
	return 0;
}

static void
format_line(uid_t uid, const char *path, char ret_line[LINE_MAX_SIZE])
{
	snprintf(ret_line, LINE_MAX_SIZE, "%u %s\n", (unsigned)uid, path);
}

bool
granted_directory_is_possible(const char *path)
{
	size_t length = find_length(path);

	return length > 0 && path[length] == '\0';
}

bool
granted_directory_is_listed(const char *list, uid_t uid, const char *path)
{
	char line[LINE_MAX_SIZE];

	if (!granted_directory_is_possible(path))
		return false;
	format_line(uid, path, line);
	for (const char *at = list; (at = strstr(at, line)) != NULL; at++)
		if (at == list || at[-1] == '\n')
			return true;
	return false;
}

static void
read_list(const char *resource, char ret_list[LIST_MAX])
{
	if (last_run_file(resource, LIST, ret_list, LIST_MAX) < 0)
		ret_list[0] = '\0';
}

void
granted_directory_learn(
    const struct instance *instance, const char *resource, const char *path)
{
	char list[LIST_MAX], directory[GRANTED_MAX], line[LINE_MAX_SIZE];
	size_t length = find_length(path);
	struct stat st;

	if (length == 0)
		return;
	snprintf(directory, sizeof(directory), "%.*s", (int)length, path);
	if (lstat(directory, &st) != 0 || !S_ISDIR(st.st_mode) ||
	    st.st_uid != instance->uid)
		return;
	read_list(resource, list);
	format_line(instance->uid, directory, line);
	if (granted_directory_is_listed(list, instance->uid, directory) ||
	    strlen(list) + strlen(line) >= sizeof(list))
		return;
	strcat(list, line);
	(void)last_run_replace_file(resource, LIST, list);
}

int
granted_directory_restore(
    const struct instance *instance, const char *resource, const char *path)
{
	char list[LIST_MAX];

	read_list(resource, list);
	if (!granted_directory_is_listed(list, instance->uid, path))
		return -EACCES;
	return roots_directory_make(path, instance->uid, instance->gid);
}

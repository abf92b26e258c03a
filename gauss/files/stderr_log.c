/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/stderr_log.h"

#include <fcntl.h>
#include <stdio.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "gauss/files/conf_file.h"
#include "gauss/files/setting_value.h"
#include "gauss/instance.h"
#include "gauss/owner_euid.h"

bool
stderr_log_is_collected(const struct instance *instance)
{
	struct conf_setting setting = { .name = "logging_collector" };

	return conf_file_read(instance, "postgresql.conf", &setting, 1, NULL) &&
	       setting_value_is_on(setting.value);
}

/* Returns true if the file can be opened for appending, and creates it if
 * needed. Also creates its directory, because the server creates a missing
 * log_directory only for its log collector. */
static bool
can_append(const char *directory, const char *path)
{
	int fd;

	(void)mkdir(directory, S_IRWXU);
	fd = open(path,
	    O_WRONLY | O_APPEND | O_CREAT | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC,
	    0600);
	if (fd >= 0)
		close(fd);
	return fd >= 0;
}

void
stderr_log_open(
    const struct instance *instance, char ret_path[STDERR_LOG_PATH_MAX])
{
	struct conf_setting setting = { .name = "log_directory" };
	char directory[PATH_MAX];
	struct owner_euid guise;
	const char *given;
	bool is_there = false;
	int n;

	(void)conf_file_read(instance, "postgresql.conf", &setting, 1, NULL);
	given = setting.value[0] != '\0' ? setting.value : "pg_log";
	n = snprintf(directory, sizeof(directory), "%s%s%s",
	    given[0] == '/' ? "" : instance->datadir,
	    given[0] == '/' ? "" : "/", given);
	if (n < (int)sizeof(directory) && owner_euid_take(instance, &guise)) {
		snprintf(ret_path, STDERR_LOG_PATH_MAX, "%s/%s", directory,
		    STDERR_LOG_NAME);
		is_there = can_append(directory, ret_path);
		owner_euid_drop(&guise);
	}
	if (!is_there)
		strcpy(ret_path, "/dev/null");
}

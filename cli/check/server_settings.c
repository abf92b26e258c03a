/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/server_settings.h"

#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/files/conf_file.h"
#include "gauss/instance.h"

/* The default is 0700. Connecting needs write permission. */
static bool
is_wide(const char *mode, const char *directory)
{
	struct stat st;

	return (strtoul(mode, NULL, 0) & (S_IWGRP | S_IWOTH)) != 0 &&
	       (stat(directory, &st) != 0 ||
		   (st.st_mode & (S_IXGRP | S_IXOTH)) != 0);
}

bool
server_settings_read(
    const struct instance *instance, struct server_settings *ret_settings)
{
	enum { POOL, SOCKET, TRACK, SENDERS, LISTEN, COUNT };
	struct conf_setting file[COUNT] = {
		[POOL] = { .name = "enable_thread_pool" },
		[SOCKET] = { .name = "unix_socket_permissions" },
		[TRACK] = { .name = "track_activities" },
		[SENDERS] = { .name = "max_wal_senders" },
		[LISTEN] = { .name = "listen_addresses" },
	};

	*ret_settings = (struct server_settings){ .wal_senders = -1 };
	if (!conf_file_read(instance, "postgresql.conf", file, COUNT, NULL))
		return false;
	ret_settings->lacks_thread_pool = !conf_value_is_on(file[POOL].value);
	ret_settings->has_wide_socket =
	    is_wide(file[SOCKET].value, instance->socket_dir);
	ret_settings->hides_standbys = conf_value_is_off(file[TRACK].value);
	if (file[SENDERS].found)
		ret_settings->wal_senders =
		    strtol(file[SENDERS].value, NULL, 10);
	strcpy(ret_settings->listen_addresses, file[LISTEN].value);
	return true;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include <stdlib.h>
#include <sys/stat.h>

#include "cli/common/unix_socket_access.h"
#include "gauss/files/conf_file.h"
#include "gauss/instance.h"
#include "ocf/why.h"

/* The default is 0700. Connecting needs write permission. */
bool
observe_unix_socket_is_wide(const struct instance *instance)
{
	struct conf_setting mode = { .name = "unix_socket_permissions" };
	struct stat st;
	struct why why;

	return conf_file_read(instance, "postgresql.conf", &mode, 1, &why) &&
	       (strtoul(mode.value, NULL, 0) & (S_IWGRP | S_IWOTH)) != 0 &&
	       (stat(instance->socket_dir, &st) != 0 ||
		   (st.st_mode & (S_IXGRP | S_IXOTH)) != 0);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/wal_kept.h"

#include <dirent.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>
#include <sys/statvfs.h>

#include "gauss/instance.h"

#define FILE_MB     16
#define NAME_DIGITS 24
#define MB          (1024 * 1024)

void
wal_kept_observe(const struct instance *instance, struct wal_kept *ret_kept)
{
	char path[PATH_MAX + 16];
	const struct dirent *entry;
	struct statvfs st;
	DIR *directory;

	snprintf(path, sizeof(path), "%s/pg_xlog", instance->datadir);
	if (statvfs(path, &st) != 0)
		return;
	ret_kept->free_mb =
	    (uint32_t)((uint64_t)st.f_bavail * st.f_frsize / MB);
	directory = opendir(path);
	if (directory == NULL)
		return;
	while ((entry = readdir(directory)) != NULL)
		if (strspn(entry->d_name, "0123456789ABCDEF") == NAME_DIGITS &&
		    entry->d_name[NAME_DIGITS] == '\0')
			ret_kept->mb += FILE_MB;
	closedir(directory);
}

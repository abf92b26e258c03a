/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/defect_file.h"

#include <errno.h>
#include <limits.h>
#include <stdio.h>
#include <string.h>

#include "gauss/files/small_file.h"
#include "lib/reserved_file.h"

static bool
name_file(const char *resource, char ret_name[NAME_MAX])
{
	return strchr(resource, '/') == NULL &&
	       snprintf(ret_name, NAME_MAX, "%s.defect", resource) < NAME_MAX;
}

void
defect_file_read(
    const char *directory, const char *resource, struct defect_file *ret_file)
{
	char name[NAME_MAX], bytes[sizeof(*ret_file) + 1];

	if (!name_file(resource, name) ||
	    small_file_read_head(directory, name, bytes, sizeof(bytes)) !=
		(ssize_t)sizeof(*ret_file))
		memset(bytes, 0, sizeof(bytes));
	memcpy(ret_file, bytes, sizeof(*ret_file));
	decide_defect_sanitize(&ret_file->worst);
	decide_defect_sanitize(&ret_file->trial);
}

int
defect_file_write(
    const char *directory, const char *resource, const struct defect_file *file)
{
	struct defect_file before;
	char name[NAME_MAX];

	if (!name_file(resource, name))
		return -EINVAL;
	defect_file_read(directory, resource, &before);
	if (memcmp(&before, file, sizeof(before)) == 0)
		return 0;
	return reserved_file_write(directory, name, file, sizeof(*file));
}

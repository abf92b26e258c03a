/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/opts_file.h"

#include <limits.h>
#include <stddef.h>
#include <string.h>

#include "gauss/files/owner_file.h"

#define OPTS_FILE_MAX (4 * PATH_MAX)

bool
opts_file_parse_gausshome(const char *text, char *ret_gausshome, size_t size)
{
	static const char server[] = "/bin/gaussdb \"";
	const char *end = strstr(text, server);

	if (text[0] != '/' || end == NULL || end == text ||
	    strcspn(text, "\"\n") < (size_t)(end - text) ||
	    (size_t)(end - text) >= size)
		return false;
	memcpy(ret_gausshome, text, (size_t)(end - text));
	ret_gausshome[end - text] = '\0';
	return true;
}

bool
opts_file_gausshome(
    const struct instance *instance, char *ret_gausshome, size_t size)
{
	char text[OPTS_FILE_MAX];

	return owner_file_read(
		   instance, "postmaster.opts", text, sizeof(text)) >= 0 &&
	       opts_file_parse_gausshome(text, ret_gausshome, size);
}

enum role
opts_file_role(const struct instance *instance)
{
	char text[OPTS_FILE_MAX];

	if (owner_file_read(instance, "postmaster.opts", text, sizeof(text)) <=
	    0)
		return ROLE_UNKNOWN;
	if (strstr(text, " \"-M\" \"primary\"") != NULL)
		return ROLE_PRIMARY;
	return strstr(text, " \"-M") == NULL ||
		       strstr(text, " \"-M\" \"normal\"") != NULL
		   ? ROLE_NORMAL
		   : ROLE_UNKNOWN;
}

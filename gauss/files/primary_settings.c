/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/primary_settings.h"

#include <stdio.h>
#include <string.h>

#include "gauss/files/conf_file.h"
#include "gauss/files/last_run.h"

#define BLANKS  " \t\r"
#define RELEASE "# release "

bool
primary_settings_strip(const char *text, char *ret_text, size_t size)
{
	size_t used = 0, n;

	for (; *text != '\0'; text += n + (text[n] == '\n')) {
		n = strcspn(text, "\n");
		if (strchr("#\n", text[strspn(text, BLANKS)]) != NULL)
			continue;
		if (used + n + 2 > size)
			return false;
		memcpy(ret_text + used, text, n);
		ret_text[used + n] = '\n';
		used += n + 1;
	}
	ret_text[used] = '\0';
	return true;
}

static bool
read_copy(const char *resource, const char *name, char *ret_text, size_t size)
{
	static char text[CONF_FILE_MAX];

	return last_run_file(resource, name, text, sizeof(text)) > 0 &&
	       primary_settings_strip(text, ret_text, size);
}

/* A comment, because earlier releases of GaussHA ignore it. */
static size_t
put_release(const char *gausshome, uid_t uid, gid_t gid, char *conf)
{
	char name[RELEASE_NAME_MAX];

	if (!release_name_read(gausshome, uid, gid, name))
		return 0;
	return (size_t)sprintf(conf, RELEASE "%s\n", name);
}

bool
primary_settings_release(const char *conf, char ret_name[RELEASE_NAME_MAX])
{
	size_t n;

	if (strncmp(conf, RELEASE, strlen(RELEASE)) != 0)
		return false;
	conf += strlen(RELEASE);
	n = strcspn(conf, "\n");
	if (n == 0 || n >= RELEASE_NAME_MAX)
		return false;
	memcpy(ret_name, conf, n);
	ret_name[n] = '\0';
	return true;
}

bool
primary_settings_read(const char *resource, const char *gausshome,
    struct primary_settings *ret_settings)
{
	static struct last_run last;
	struct account owner;
	size_t n;

	if (!last_run_read(resource, NULL, &last) ||
	    !account_find(last.uid, &owner))
		return false;
	n = put_release(gausshome, last.uid, last.gid, ret_settings->conf);
	if (!read_copy(resource, "postgresql.conf", ret_settings->conf + n,
		sizeof(ret_settings->conf) - n) ||
	    !read_copy(resource, "pg_hba.conf", ret_settings->hba,
		sizeof(ret_settings->hba)))
		return false;
	memcpy(ret_settings->owner, owner.name, sizeof(owner.name));
	memcpy(ret_settings->version, last.version, sizeof(last.version));
	return true;
}

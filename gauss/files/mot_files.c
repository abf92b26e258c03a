/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/mot_files.h"

#include <inttypes.h>
#include <string.h>
#include <sys/stat.h>

#include "gauss/instance.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_file.h"
#include "lib/file.h"
#include "lib/text.h"
#include "lib/why.h"

#define SETTING "checkpoint_dir"
/* ID.map has a header of this size, and then an entry for each table. */
#define MAP_HEADER_BYTES 16

bool
mot_files_conf_moves(const char *text)
{
	struct text_line line;

	while (text_next_line(&text, &line)) {
		const char *at =
		    text_behind(line.at + strspn(line.at, " \t"), SETTING);

		if (at == NULL)
			continue;
		at += strspn(at, " \t");
		if (*at == '=' &&
		    strchr("#\r\n", at[strspn(at, "= \t'\"")]) == NULL)
			return true;
	}
	return false;
}

static const char *
or_default(const char *name)
{
	return name[0] == '\0' ? "mot.conf" : name;
}

bool
mot_files_are_elsewhere(const struct instance *instance, const char *name)
{
	static char text[CONF_FILE_MAX];

	return owner_file_read(
		   instance, or_default(name), text, sizeof(text)) >= 0 &&
	       mot_files_conf_moves(text);
}

bool
mot_files_are_supported(const struct instance *instance, struct why *why)
{
	enum { INCREMENTAL, CONF, NSETTINGS };
	struct conf_setting settings[] = {
		[INCREMENTAL] = { .name = "enable_incremental_checkpoint" },
		[CONF] = { .name = "mot_config_file" },
	};

	if (!conf_file_read(
		instance, "postgresql.conf", settings, NSETTINGS, NULL) ||
	    !conf_value_is_off(settings[INCREMENTAL].value) ||
	    !mot_files_are_elsewhere(instance, settings[CONF].value))
		return true;
	return why_fail(why, "%.200s is not supported: " MOT_FILES_ELSEWHERE,
	    or_default(settings[CONF].value));
}

bool
mot_files_have_tables(const struct instance *instance)
{
	char control[256];
	struct stat st;
	uint64_t id;

	if (owner_file_read(instance, "mot.ctrl", control, sizeof(control)) <
	    (ssize_t)sizeof(id))
		return false;
	memcpy(&id, control, sizeof(id));
	return owner_file_stat(instance,
		   PATH_OF("chkpt_%" PRIu64 "/%" PRIu64 ".map", id, id),
		   &st) == 0 &&
	       st.st_size > MAP_HEADER_BYTES;
}

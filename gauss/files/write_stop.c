/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/write_stop.h"

#include <string.h>
#include <strings.h>

#include "gauss/files/conf_change.h"
#include "gauss/files/conf_file.h"

static bool
is_mark(const char *value)
{
	return strcmp(value, WRITE_STOP_ON) == 0 ||
	       strcmp(value, WRITE_STOP_ENDING) == 0;
}

bool
write_stop_is_marked(const char *text)
{
	struct conf_setting setting = { .name = WRITE_STOP_SETTING };

	conf_file_parse(text, &setting, 1);
	return is_mark(setting.value);
}

/* openGauss also accepts the beginning of "true" and "yes". */
static bool
is_on(const char *value)
{
	return strcasecmp(value, "on") == 0 ||
	       (value[0] != '\0' && strchr("tTyY1", value[0]) != NULL);
}

bool
write_stop_begin(
    const struct instance *instance, struct moment deadline, struct why *why)
{
	struct conf_setting setting = { .name = WRITE_STOP_SETTING };

	if (!conf_file_read(instance, "postgresql.conf", &setting, 1, why))
		return false;
	return is_on(setting.value) ||
	       conf_change_from(instance, WRITE_STOP_SETTING, setting.value,
		   WRITE_STOP_ON, deadline, why);
}

bool
write_stop_end(const struct instance *instance, struct moment deadline,
    bool *ret_is_ending, struct why *why)
{
	struct conf_setting setting = { .name = WRITE_STOP_SETTING };

	if (!conf_file_read(instance, "postgresql.conf", &setting, 1, why))
		return false;
	*ret_is_ending = is_mark(setting.value);
	return !*ret_is_ending ||
	       conf_change_from(instance, WRITE_STOP_SETTING, WRITE_STOP_ON,
		   WRITE_STOP_ENDING, deadline, why);
}

bool
write_stop_unmark(
    const struct instance *instance, struct moment deadline, struct why *why)
{
	return conf_change_from(instance, WRITE_STOP_SETTING, WRITE_STOP_ENDING,
	    "off", deadline, why);
}

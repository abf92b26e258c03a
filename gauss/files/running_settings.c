/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/running_settings.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "gauss/files/conf_file.h"

enum column { COLUMN_NAME, COLUMN_VALUE, COLUMN_UNIT, COLUMN_CONTEXT };

/*
 * Marks the settings that take effect only after a restart: those of context
 * "postmaster", unless the command line or the server itself sets them, because
 * postgresql.conf then has no effect. Strings and enums are not marked, because
 * the server displays paths, lists and old names differently from how they are
 * written. Commands are long and only compared, so their hash is enough.
 */
const char *
running_settings_sql(void)
{
	return "select name, case when name in ('archive_command',"
	       " 'archive_dest') then md5(setting) else setting end,"
	       " unit, case when context = 'postmaster'"
	       " and vartype not in ('string', 'enum')"
	       " and source in ('default', 'configuration file')"
	       " then 'restart' end from pg_settings"
	       " where context = 'postmaster' or name in"
	       " ('recovery_min_apply_delay', 'default_transaction_read_only',"
	       " 'password_encryption_type', 'ssl', 'archive_mode',"
	       " 'archive_command', 'archive_dest',"
	       " 'max_size_for_xlog_prune', 'enable_slot_log')";
}

static bool
copy(char *to, size_t size, const char *from)
{
	return snprintf(to, size, "%s", from == NULL ? "" : from) < (int)size;
}

bool
running_settings_take(
    struct running_settings *settings, const char *const columns[])
{
	struct running_setting *next = &settings->settings[settings->n];

	if (columns[COLUMN_NAME] == NULL)
		return false;
	if (settings->n == RUNNING_SETTINGS_MAX)
		return true;
	memset(next, 0, sizeof(*next));
	next->needs_restart = columns[COLUMN_CONTEXT] != NULL;
	if (copy(next->name, sizeof(next->name), columns[COLUMN_NAME]) &&
	    copy(next->value, sizeof(next->value), columns[COLUMN_VALUE]) &&
	    copy(next->unit, sizeof(next->unit), columns[COLUMN_UNIT]))
		settings->n++;
	return true;
}

static struct running_setting *
find(struct running_settings *settings, const char *name)
{
	for (unsigned i = 0; i < settings->n; i++)
		if (strcasecmp(settings->settings[i].name, name) == 0)
			return &settings->settings[i];
	return NULL;
}

const struct running_setting *
running_settings_find(const struct running_settings *settings, const char *name)
{
	return find((struct running_settings *)settings, name);
}

/* Goes through all lines, because the last assignment of a name takes
 * effect. */
void
running_settings_compare(struct running_settings *settings, char *text)
{
	char name[CONF_NAME_MAX], value[CONF_VALUE_MAX];
	char *rest;

	for (char *line = strtok_r(text, "\n", &rest); line != NULL;
	     line = strtok_r(NULL, "\n", &rest)) {
		struct running_setting *setting =
		    conf_file_parse_line(line, name, value)
			? find(settings, name)
			: NULL;

		if (setting == NULL || !setting->needs_restart)
			continue;
		snprintf(
		    setting->written, sizeof(setting->written), "%.63s", value);
		setting->change =
		    setting_value_compare(value, setting->value, setting->unit);
	}
}

void
running_settings_pending(
    const struct running_settings *settings, char *ret_names, size_t size)
{
	size_t used = 0;

	ret_names[0] = '\0';
	for (unsigned i = 0; i < settings->n; i++) {
		const struct running_setting *setting = &settings->settings[i];

		/* Append only complete names. */
		if (setting->change == SETTING_IS_SAME ||
		    used + strlen(setting->name) + 2 >= size)
			continue;
		used += (size_t)snprintf(ret_names + used, size - used, "%s%s",
		    used > 0 ? ", " : "", setting->name);
	}
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/restore/restore_settings.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "backup/restore/restore_observe.h"
#include "cli/terminal/output.h"
#include "gauss/owner.h"
#include "gauss/settings/conf_file.h"
#include "gauss/settings/conf_included.h"

#define CONF "postgresql.conf"

/* Returns 0 or -errno, which is -ENOENT if the data directory lacks the file.
 */
static int
copy_file(const struct restore *restore, const char *name)
{
	static char text[CONF_FILE_MAX];
	const ssize_t n =
	    owner_file_read(&restore->present, name, text, sizeof(text));

	return n < 0 ? (int)n
		     : conf_included_write(&restore->restored, name, text);
}

static bool
check_copy(const char *name, int error, struct why *why)
{
	return error == 0 || error == -ENOENT ||
	       why_fail(
		   why, "%.300s cannot be copied: %s", name, strerror(-error));
}

struct inclusion {
	const struct restore *restore;
	bool reports, ok;
	struct why *why;
};

static void
copy_included(const struct conf_entry *entry, void *context)
{
	struct inclusion *inclusion = context;
	const struct restore *restore = inclusion->restore;
	char path[PATH_MAX];
	const char *name;
	int error;

	if (!inclusion->ok || !conf_entry_includes(entry, path))
		return;
	name = conf_included_name(&restore->restored, path);
	if (name == NULL)
		name = conf_included_name(&restore->present, path);
	if (name == NULL)
		return;
	error = copy_file(restore, name);
	if (error == -ENOENT && strcasecmp(entry->name, "include") == 0) {
		if (inclusion->reports)
			output_line_format(stdout,
			    "warning: this node has lost the included file %s: check its settings after the restore",
			    name);
		if (!owner_file_exists(&restore->restored, name))
			error =
			    conf_included_write(&restore->restored, name, "");
	} else if (error == -ENOENT && !restore->facts.is_given_up &&
		   owner_file_exists(&restore->present, CONF) &&
		   owner_file_exists(&restore->restored, name))
		error = conf_included_write(&restore->restored, name, "");
	inclusion->ok = check_copy(name, error, inclusion->why);
}

/* conf_walk() visits a line before it reads the file that the line includes. */
bool
restore_settings_copy_included(
    const struct restore *restore, bool reports, struct why *why)
{
	struct inclusion inclusion = { restore, reports, true, why };

	conf_walk(&restore->restored, CONF, copy_included, &inclusion);
	return inclusion.ok;
}

bool
restore_settings_copy_others(const struct restore *restore, struct why *why)
{
	static const char *const names[] = { "pg_ident.conf", "mot.conf" };

	for (size_t i = 0; i < sizeof(names) / sizeof(names[0]); i++)
		if (!check_copy(names[i], copy_file(restore, names[i]), why))
			return false;
	return true;
}

static void
note_prepared_max(const struct conf_entry *entry, void *context)
{
	if (strcasecmp(entry->name, "max_prepared_transactions") == 0)
		*(long *)context = strtol(entry->value, NULL, 0);
}

long
restore_settings_prepared_max(const struct instance *restored)
{
	long value = -1;

	conf_walk(restored, CONF, note_prepared_max, &value);
	return value;
}

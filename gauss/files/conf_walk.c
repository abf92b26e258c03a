/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/conf_walk.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "gauss/files/conf_line.h"
#include "gauss/files/owner_file.h"
#include "gauss/instance.h"

/* Ends the walk if files include each other. */
#define FILES_MAX 32

struct walk {
	const struct instance *instance;
	void (*visit)(const struct conf_entry *entry, void *context);
	void *context;
	unsigned nfiles;
};

/* Returns false unless the line includes a file. A relative path begins at the
 * directory of the including file. */
static bool
find_included(const struct conf_entry *entry, char ret_path[PATH_MAX])
{
	int n = entry->value[0] == '/'
		    ? 0
		    : (int)(strrchr(entry->file, '/') + 1 - entry->file);

	return (strcasecmp(entry->name, "include") == 0 ||
		   strcasecmp(entry->name, "include_if_exists") == 0) &&
	       snprintf(ret_path, PATH_MAX, "%.*s%s", n, entry->file,
		   entry->value) < PATH_MAX;
}

static void
walk_file(struct walk *walk, const char *path)
{
	char name[CONF_NAME_MAX] = "", value[CONF_VALUE_MAX] = "";
	struct conf_entry entry = { path, 0, "", name, value };
	char *text = malloc(CONF_FILE_MAX), *rest = text, included[PATH_MAX];

	if (text == NULL || walk->nfiles++ >= FILES_MAX ||
	    owner_file_read(walk->instance, path, text, CONF_FILE_MAX) < 0) {
		walk->visit(&entry, walk->context);
		rest = NULL;
	}
	while ((entry.line = strsep(&rest, "\n")) != NULL) {
		const char *end;
		enum conf_line kind =
		    conf_line_parse(entry.line, name, value, &end);

		entry.number++;
		if (kind == CONF_LINE_EMPTY)
			continue;
		if (kind != CONF_LINE_SETS)
			name[0] = value[0] = '\0';
		walk->visit(&entry, walk->context);
		if (find_included(&entry, included))
			walk_file(walk, included);
	}
	free(text);
}

void
conf_walk(const struct instance *instance,
    void (*visit)(const struct conf_entry *entry, void *context), void *context)
{
	struct walk walk = { instance, visit, context, 0 };
	char path[PATH_MAX + 32];

	snprintf(path, sizeof(path), "%s/postgresql.conf", instance->datadir);
	walk_file(&walk, path);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "backup/backup_tablespaces.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "backup/backup_catalog.h"
#include "backup/backup_host.h"
#include "gauss/files/small_file.h"
#include "gauss/files/tablespaces.h"
#include "lib/text.h"

#define LOCATIONS "/pg_location/"
#define EXTERNALS "external-dirs = '"
/*
 * The longest valid line of backup.control. gs_probackup would split a longer
 * one.
 */
#define CONTROL_LINE_MAX 1022
#define FILE_LINE_MAX    8192
#define CHAIN_MAX        1000
#define MAP_MAX          (256 * 1024)

struct external_list {
	char node_name[TABLESPACE_NAME_MAX];
	char text[BACKUP_EXTERNAL_MAX];
};

static bool
add_external(
    const struct tablespace *tablespace, void *context, struct why *why)
{
	struct external_list *list = context;
	char path[PATH_MAX];

	if (!tablespace->is_outer)
		return true;
	if (!tablespace_find_used_files(tablespace, list->node_name, path))
		return why_fail(why,
		    "the tablespace in %.300s has no files of this node: is its disk mounted?",
		    tablespace->location);
	if (strpbrk(path, ": \t'\\") != NULL)
		return why_fail(why,
		    "gs_probackup cannot back up the tablespace in %.300s, because of a colon, blank or quote in that path",
		    path);
	if (TEXT_APPEND(
		list->text, "%s%s", list->text[0] == '\0' ? "" : ":", path))
		return true;
	return why_fail(why,
	    "gs_probackup cannot back up so many tablespaces outside the data directory: their paths exceed %d bytes in all",
	    BACKUP_EXTERNAL_MAX);
}

char *
backup_tablespaces_option(const struct instance *instance, struct why *why)
{
	struct external_list list = { 0 };

	if (!tablespaces_node_name(instance, list.node_name, why) ||
	    !tablespaces_each(instance, add_external, &list, why))
		return NULL;
	return g_strconcat("--external-dirs=",
	    list.text[0] == '\0' ? "none" : list.text, NULL);
}

/* Returns true if one of the names in the path is "..". */
static bool
leads_upward(const char *path)
{
	for (const char *at = path; (at = strstr(at, "..")) != NULL; at++)
		if ((at == path || at[-1] == '/') &&
		    (at[2] == '\0' || at[2] == '/'))
			return true;
	return false;
}

/*
 * Returns true if gs_probackup can map this path to another one in a restore.
 * It would misread a path with white space, "=", a backslash or "..".
 */
static bool
can_be_mapped(const char *path)
{
	return path[0] == '/' && strpbrk(path, " \t\r\v\f=\\") == NULL &&
	       !leads_upward(path);
}

/*
 * Finds the tablespace among the backup's external directories. It appears as
 * LOCATION/PG_9.2_DATE_NAME, or as LOCATION itself if an administrator has made
 * the backup as openGauss's manual describes.
 */
static void
find_external(const char *externals, struct backup_tablespace *tablespace)
{
	g_auto(GStrv) paths = g_strsplit(externals, ":", -1);

	for (char **path = paths; *path != NULL; path++) {
		const char *rest = g_str_has_prefix(*path, tablespace->location)
				       ? *path + strlen(tablespace->location)
				       : NULL;

		if (rest != NULL && (rest[strspn(rest, "/")] == '\0' ||
					(g_str_has_prefix(rest, "/PG_") &&
					    strchr(rest + 1, '/') == NULL)))
			TEXT_COPY(tablespace->external, *path);
	}
}

bool
backup_tablespace_parse(const struct text_line *line, const char *externals,
    struct backup_tablespace *ret_tablespace)
{
	struct backup_tablespace *tablespace = ret_tablespace;
	const size_t noid = strspn(line->at, "0123456789");
	const char *inner;

	memset(tablespace, 0, sizeof(*tablespace));
	if (noid == 0 || noid >= sizeof(tablespace->oid) ||
	    line->length < noid + 2 || line->length >= BACKUP_LOCATION_MAX ||
	    strncmp(line->at + noid, " /", 2) != 0)
		return false;
	memcpy(tablespace->oid, line->at, noid);
	memcpy(
	    tablespace->location, line->at + noid + 1, line->length - noid - 1);
	if (!can_be_mapped(tablespace->location))
		return false;
	find_external(externals, tablespace);
	inner = strstr(tablespace->location, LOCATIONS);
	if (inner != NULL && tablespace->external[0] == '\0')
		TEXT_COPY(tablespace->inner, inner + 1);
	return true;
}

/*
 * Parses the line "external-dirs" of backup.control. The quote that ends the
 * value must be the line's last byte.
 */
static bool
parse_externals(const struct text_line *line, struct backup_contents *contents)
{
	const char *at = line->at + strlen(EXTERNALS);
	const char *end = line->at + line->length - 1;

	if (contents->n > 0 ||
	    strncmp(line->at, EXTERNALS, strlen(EXTERNALS)) != 0 ||
	    at + strcspn(at, "'\n") != end)
		return false;
	for (size_t n; at < end; at += n + 1) {
		char *path;

		n = strcspn(at, ":'");
		if (contents->n == BACKUP_EXTERNALS_MAX ||
		    n >= BACKUP_EXTERNAL_MAX)
			return false;
		contents->externals[contents->n].bytes = 0;
		path = contents->externals[contents->n++].path;
		snprintf(path, BACKUP_EXTERNAL_MAX, "%.*s", (int)n, at);
		if (!can_be_mapped(path))
			return false;
	}
	return true;
}

bool
backup_contents_parse_control(
    const char *text, struct backup_contents *ret_contents)
{
	struct text_line line;

	ret_contents->n = 0;
	ret_contents->mot_bytes = 0;
	while (text_next_line(&text, &line)) {
		const char *name = line.at + strspn(line.at, " \t\r\v\f");

		if (line.length > CONTROL_LINE_MAX ||
		    (strncasecmp(name, "external", strlen("external")) == 0 &&
			!parse_externals(&line, ret_contents)))
			return false;
	}
	return true;
}

/*
 * Returns the number that follows name in a line with "NAME":"NUMBER", or 0 if
 * the line lacks that name.
 */
static long long
number_in(const char *line, const char *name)
{
	const char *at = strstr(line, name);

	return at == NULL ? 0 : strtoll(at + strlen(name), NULL, 10);
}

bool
backup_contents_add_file(const char *line, struct backup_contents *contents)
{
	static const char first[] = "{\"path\":\"";
	const long long number = number_in(line, "\"external_dir_num\":\"");
	const long long size = number_in(line, "\"size\":\"");
	char path[BACKUP_LOCATION_MAX];
	size_t n;

	if (strncmp(line, first, strlen(first)) != 0)
		return false;
	line += strlen(first);
	n = strcspn(line, "\"");
	if (line[n] == '\0' || n >= sizeof(path) || number < 0 ||
	    number > (long long)contents->n)
		return false;
	snprintf(path, sizeof(path), "%.*s", (int)n, line);
	if (number > 0 && size > 0)
		contents->externals[number - 1].bytes += (uint64_t)size;
	if (number == 0 && size > 0 && strncmp(path, "chkpt_", 6) == 0)
		contents->mot_bytes += (uint64_t)size;
	return path[0] != '/' && !leads_upward(path);
}

static bool
read_file(const char *directory, const char *name, char text[MAP_MAX],
    struct why *why)
{
	const ssize_t n = small_file_read(directory, name, text, MAP_MAX);

	if (n == -ENOENT)
		text[0] = '\0';
	/*
	 * Reject a NUL byte, because gs_probackup would also read the text
	 * after it, which the checks here do not see.
	 */
	if (n > 0 && strlen(text) != (size_t)n)
		return why_fail(
		    why, "%.300s/%s has an invalid line", directory, name);
	return n >= 0 || n == -ENOENT ||
	       why_fail(why, "%.300s/%s cannot be read: %s", directory, name,
		   strerror((int)-n));
}

static bool
read_externals(const char *directory, char text[MAP_MAX],
    char ret_externals[BACKUP_LOCATION_MAX], struct why *why)
{
	static const char name[] = EXTERNALS;
	const char *rest = text;
	struct text_line line;

	ret_externals[0] = '\0';
	if (!read_file(directory, "backup.control", text, why))
		return false;
	while (text_next_line(&rest, &line))
		if (strncmp(line.at, name, strlen(name)) == 0)
			snprintf(ret_externals, BACKUP_LOCATION_MAX, "%.*s",
			    (int)strcspn(line.at + strlen(name), "'\n"),
			    line.at + strlen(name));
	return true;
}

static bool
read_file_list(
    const char *directory, struct backup_contents *contents, struct why *why)
{
	static const char name[] = "backup_content.control";
	g_autoptr(BackupStream) file = backup_file_open(NULL, directory, name);
	char line[FILE_LINE_MAX];

	while (file != NULL && fgets(line, sizeof(line), file) != NULL)
		if (!backup_contents_add_file(line, contents))
			return why_fail(why,
			    "%.200s/%s has a line that is invalid, or that names a file outside of the database",
			    directory, name);
	return (file != NULL && !ferror(file)) ||
	       why_fail(why, "%.300s/%s cannot be read: %s", directory, name,
		   strerror(errno));
}

/*
 * Reads the control files of one backup. ret_parent receives the id of its
 * base, or "" for a full backup.
 */
static bool
read_contents(const char *directory, struct backup_contents *ret_contents,
    char ret_parent[BACKUP_ID_MAX], struct why *why)
{
	static char text[MAP_MAX];
	struct backup backup;

	if (!read_file(directory, "backup.control", text, why))
		return false;
	backup_control_parse("0", text, &backup);
	strcpy(ret_parent, backup.parent);
	return (backup_contents_parse_control(text, ret_contents) ||
		   why_fail(why, "%.300s/%s has an invalid line", directory,
		       "backup.control")) &&
	       read_file_list(directory, ret_contents, why);
}

static void
take_larger(
    struct backup_contents *contents, const struct backup_contents *other)
{
	for (size_t i = 0; i < contents->n; i++)
		for (size_t j = 0; j < other->n; j++)
			if (strcmp(contents->externals[i].path,
				other->externals[j].path) == 0)
				contents->externals[i].bytes =
				    MAX(contents->externals[i].bytes,
					other->externals[j].bytes);
}

/*
 * An incremental backup lists no size for an unchanged file, so the sizes in
 * its ancestors count too. An unreadable ancestor is ignored here, because
 * gs_probackup reports it.
 */
bool
backup_contents_read(const char *directory,
    struct backup_contents *ret_contents, struct why *why)
{
	static struct backup_contents earlier;
	char parent[BACKUP_ID_MAX], path[PATH_MAX];

	if (!read_contents(directory, ret_contents, parent, why))
		return false;
	for (unsigned n = 0;
	     n < CHAIN_MAX && ret_contents->n > 0 && parent[0] != '\0'; n++) {
		snprintf(path, sizeof(path), "%s/../%s", directory, parent);
		if (!read_contents(path, &earlier, parent, NULL))
			break;
		take_larger(ret_contents, &earlier);
	}
	return true;
}

uint64_t
backup_contents_external_bytes(const struct backup_contents *contents)
{
	uint64_t bytes = 0;

	for (size_t i = 0; i < contents->n; i++)
		bytes += contents->externals[i].bytes;
	return bytes;
}

/*
 * Clears tablespace->inner unless the backup has that path in its data
 * directory. A location outside the data directory may contain "pg_location"
 * too.
 */
static void
verify_inner(const char *directory, struct backup_tablespace *tablespace)
{
	g_autofree char *path =
	    g_strdup_printf("%s/database/%s", directory, tablespace->inner);

	if (faccessat(AT_FDCWD, path, F_OK, AT_EACCESS) != 0 && errno == ENOENT)
		tablespace->inner[0] = '\0';
}

bool
backup_tablespaces_each(const char *directory,
    bool (*visit)(const struct backup_tablespace *tablespace, void *context,
	struct why *why),
    void *context, struct why *why)
{
	static char text[MAP_MAX];
	char externals[BACKUP_LOCATION_MAX];
	struct backup_tablespace tablespace;
	const char *rest = text;
	struct text_line line;

	if (!read_externals(directory, text, externals, why) ||
	    !read_file(directory, "database/tablespace_map", text, why))
		return false;
	while (text_next_line(&rest, &line)) {
		if (!backup_tablespace_parse(&line, externals, &tablespace))
			return why_fail(why,
			    "%.300s/database/tablespace_map has an invalid line",
			    directory);
		verify_inner(directory, &tablespace);
		if (!visit(&tablespace, context, why))
			return false;
	}
	return true;
}

static bool
is_contained(const struct backup_tablespace *tablespace, void *ret_lacks,
    struct why *why)
{
	if (tablespace->external[0] != '\0' || tablespace->inner[0] != '\0')
		return true;
	*(bool *)ret_lacks = true;
	return why_fail(why, "it lacks the files of the tablespace in %.300s",
	    tablespace->location);
}

bool
backup_tablespaces_lacks_any(const char *directory, struct why *why)
{
	bool lacks = false;

	(void)backup_tablespaces_each(directory, is_contained, &lacks, why);
	return lacks;
}

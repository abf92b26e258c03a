/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/check/logind.h"

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <unistd.h>

#include "cli/tool.h"
#include "gauss/files/small_file.h"
#include "gauss/programs/proc_table.h"
#include "lib/byte_order_mark.h"
#include "lib/run.h"
#include "lib/text.h"
#include "lib/why.h"

#define DROP_INS_MAX 64
#define BLANKS       " \t\r\n"

/* Returns the value if the line is "name=value", otherwise NULL. */
static const char *
value_of(const char *line, const char *name)
{
	line += strspn(line, BLANKS);
	if (strncmp(line, name, strlen(name)) != 0)
		return NULL;
	line += strlen(name);
	line += strspn(line, BLANKS);
	return *line == '=' ? line + 1 + strspn(line + 1, BLANKS) : NULL;
}

/* Parses a Boolean into *removes. Ignores an invalid value, as systemd does. */
static void
parse_boolean(const char *value, enum known *removes)
{
	char word[8];

	snprintf(
	    word, sizeof(word), "%.*s", (int)strcspn(value, BLANKS), value);
	if (text_has_word_any_case("1 yes y true t on", word))
		*removes = KNOWN_YES;
	else if (text_has_word_any_case("0 no n false f off", word))
		*removes = KNOWN_NO;
}

void
logind_parse(const char *text, enum known *removes)
{
	bool is_ours = false;

	if (byte_order_mark_begins(text))
		text += BYTE_ORDER_MARK_BYTES;
	while (*text != '\0') {
		size_t n = strcspn(text, "\n");
		char line[256];
		const char *begin = line, *value;

		snprintf(line, sizeof(line), "%.*s",
		    (int)(n < sizeof(line) ? n : sizeof(line) - 1), text);
		begin += strspn(line, BLANKS);
		if (*begin == '[')
			is_ours = strncmp(begin, "[Login]", 7) == 0;
		value = value_of(begin, "RemoveIPC");
		if (is_ours && value != NULL)
			parse_boolean(value, removes);
		text += n + (text[n] == '\n');
	}
}

static void
read_file(const char *directory, const char *name, enum known *removes)
{
	static char text[65536];

	if (small_file_read(directory, name, text, sizeof(text)) > 0)
		logind_parse(text, removes);
}

/*
 * Reads the first logind.conf that exists, as systemd does. systemd before 256
 * reads only the file in /etc, but with those versions no other directory has
 * one.
 */
static void
read_first(const char *const directories[], size_t n, enum known *removes)
{
	for (size_t i = 0; i < n; i++) {
		char directory[64], path[96];

		snprintf(
		    directory, sizeof(directory), "%s/systemd", directories[i]);
		snprintf(path, sizeof(path), "%s/logind.conf", directory);
		if (access(path, F_OK) != 0)
			continue;
		read_file(directory, "logind.conf", removes);
		return;
	}
}

static const char *
name_of(const char *path)
{
	return strrchr(path, '/') + 1;
}

static int
by_name(const void *a, const void *b)
{
	return strcmp(name_of(*(char *const *)a), name_of(*(char *const *)b));
}

/*
 * Returns RemoveIPC from logind.conf and its drop-ins. If drop-ins in several
 * directories have the same name, only the one in the first directory counts.
 * The drop-ins are read in the order of their names, regardless of the
 * directory.
 */
static enum known
read_files(void)
{
	static const char *const directories[] = { "/etc", "/run",
		"/usr/local/lib", "/usr/lib" };
	enum known removes = KNOWN_NOT;
	char *paths[DROP_INS_MAX];
	size_t n = 0;
	glob_t found = { 0 };

	for (size_t i = 0; i < sizeof(directories) / sizeof(directories[0]);
	     i++) {
		char pattern[64];

		snprintf(pattern, sizeof(pattern),
		    "%s/systemd/logind.conf.d/*.conf", directories[i]);
		(void)glob(pattern, i == 0 ? 0 : GLOB_APPEND, NULL, &found);
	}
	for (size_t f = 0; f < found.gl_pathc && n < DROP_INS_MAX; f++) {
		size_t same = 0;

		while (
		    same < n && by_name(&paths[same], &found.gl_pathv[f]) != 0)
			same++;
		if (same == n)
			paths[n++] = found.gl_pathv[f];
	}
	if (n > 1)
		qsort(paths, n, sizeof(paths[0]), by_name);
	read_first(directories, sizeof(directories) / sizeof(directories[0]),
	    &removes);
	for (size_t i = 0; i < n; i++)
		read_file("/", paths[i], &removes);
	globfree(&found);
	return removes;
}

enum known
logind_property(const char *output)
{
	if (strncmp(output, "b true", 6) == 0)
		return KNOWN_YES;
	return strncmp(output, "b false", 7) == 0 ? KNOWN_NO : KNOWN_NOT;
}

enum known
logind_decide(enum known in_force, bool runs, enum known configured)
{
	if (in_force != KNOWN_NOT)
		return in_force;
	return runs ? configured : KNOWN_NO;
}

enum known
logind_removes_ipc(void)
{
	static const char *const query[] = { "busctl", "get-property",
		"org.freedesktop.login1", "/org/freedesktop/login1",
		"org.freedesktop.login1.Manager", "RemoveIPC", NULL };
	static struct run tool;
	enum known removes = KNOWN_NOT;
	struct why why;

	if (tool_run(query, &tool, &why))
		removes = logind_property(tool.output);
	return logind_decide(
	    removes, proc_daemon_runs("systemd-logind", NULL), read_files());
}

/* Up to this uid, users are system users, and systemd keeps their IPC objects.
 */
#define SYSTEM_UID_MAX 999

struct finding *
decide_ipc(enum known removes, unsigned owner_uid, struct findings *findings)
{
	struct finding *finding;

	if (removes == KNOWN_NO || owner_uid <= SYSTEM_UID_MAX)
		return NULL;
	finding = findings_raise(findings,
	    removes == KNOWN_YES ? FINDING_REMOVE_IPC
				 : FINDING_REMOVE_IPC_UNSET,
	    "host",
	    "RemoveIPC is %s: when the database's owner logs out, systemd may remove the semaphores of the running database, which then crashes",
	    removes == KNOWN_YES ? "yes" : _("not set"));
	findings_set_remedy(finding,
	    "mkdir -p /etc/systemd/logind.conf.d && printf '[Login]\\nRemoveIPC=no\\n' >/etc/systemd/logind.conf.d/gaussha.conf && systemctl restart systemd-logind");
	return finding;
}

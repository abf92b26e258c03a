/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_environment.h"

#include <stdio.h>
#include <string.h>

#include "gauss/files/shell_file.h"
#include "gauss/files/small_file.h"

#define PROC_MAX 65536

/* Variables that gs_ctl or the server reads, except for those set by
 * instance_environment(). */
static const char *const names[] = {
	"PGHOST",
	"GAUSSLOG",
	"GS_CLUSTER_NAME",
	"GAUSS_WARNING_TYPE",
	"GAUSS_MMAP_THRESHOLD",
	"KRB5_KTNAME",
	"MPPDB_KRB5_FILE_PATH",
	"PGKRBSRVNAME",
	"KRBHOSTNAME",
	"S3_CLIENT_CRT_FILE",
	"TZ",
};

#define NNAMES (sizeof(names) / sizeof(names[0]))
_Static_assert(NNAMES <= SERVER_ENVIRONMENT_COUNT, "room for all");

static ssize_t
read_proc(pid_t pid, char text[PROC_MAX])
{
	char directory[32];

	snprintf(directory, sizeof(directory), "/proc/%d", (int)pid);
	return small_file_read(directory, "environ", text, PROC_MAX);
}

/* Returns the value of a variable, or NULL. text consists of NUL-terminated
 * entries. */
static const char *
find(const char *text, size_t ntext, const char *name)
{
	size_t n = strlen(name);

	for (const char *word = text; word < text + ntext;
	     word += strlen(word) + 1)
		if (strncmp(word, name, n) == 0 && word[n] == '=')
			return word + n + 1;
	return NULL;
}

bool
server_environment_get(
    pid_t pid, const char *name, char *ret_value, size_t size)
{
	static char text[PROC_MAX];
	ssize_t n = read_proc(pid, text);
	const char *value = n > 0 ? find(text, (size_t)n, name) : NULL;

	ret_value[0] = '\0';
	if (value == NULL || strlen(value) >= size)
		return false;
	strcpy(ret_value, value);
	return true;
}

/* Appends the variable only if it fits completely, because a truncated path
 * would be a wrong path. */
static void
put(struct server_environment *environment, const char *name, const char *value)
{
	size_t n = strlen(environment->text),
	       more = strlen(name) + strlen(value) + 2;

	if (value[0] != '\0' && strchr(value, '\n') == NULL &&
	    n + more < sizeof(environment->text))
		snprintf(
		    environment->text + n, more + 1, "%s=%s\n", name, value);
}

bool
server_environment_of(pid_t pid, struct server_environment *ret_environment)
{
	static char text[PROC_MAX];
	ssize_t n = read_proc(pid, text);

	ret_environment->text[0] = '\0';
	for (size_t i = 0; n > 0 && i < NNAMES; i++) {
		const char *value = find(text, (size_t)n, names[i]);

		if (value != NULL)
			put(ret_environment, names[i], value);
	}
	return n > 0;
}

bool
server_environment_read(const char *path, const char *home,
    struct server_environment *ret_environment, char *ret_gausshome,
    size_t size)
{
	static struct shell_file file;
	const char *value;

	ret_environment->text[0] = '\0';
	ret_gausshome[0] = '\0';
	if (!shell_file_read(path, home, &file))
		return false;
	value = shell_file_value(&file, "GAUSSHOME");
	if (value != NULL && strlen(value) < size)
		strcpy(ret_gausshome, value);
	for (size_t i = 0; i < NNAMES; i++) {
		value = shell_file_value(&file, names[i]);
		if (value != NULL)
			put(ret_environment, names[i], value);
	}
	return true;
}

bool
server_environment_value(const struct server_environment *environment,
    const char *name, char *ret_value, size_t size)
{
	size_t n = strlen(name);

	ret_value[0] = '\0';
	for (const char *line = environment->text; *line != '\0';) {
		size_t length = strcspn(line, "\n");

		if (strncmp(line, name, n) == 0 && line[n] == '=' &&
		    length - n - 1 < size) {
			memcpy(ret_value, line + n + 1, length - n - 1);
			ret_value[length - n - 1] = '\0';
			return true;
		}
		line += length + (line[length] == '\n');
	}
	return false;
}

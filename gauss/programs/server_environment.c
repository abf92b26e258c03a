/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_environment.h"

#include <ctype.h>
#include <dirent.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/files/small_file.h"
#include "lib/text.h"

#define FILE_MAX  65536
#define DEPTH_MAX 3
/* Limits the total number of files, because a file could source itself in each
 * of its lines. */
#define FILES_MAX 32

static const char *
skip_blanks(const char *p)
{
	while (*p == ' ' || *p == '\t')
		p++;
	return p;
}

static size_t
name_length(const char *p)
{
	size_t n = 0;

	if (isdigit((unsigned char)*p))
		return 0;
	while (isalnum((unsigned char)p[n]) || p[n] == '_')
		n++;
	return n < SHELL_NAME_MAX ? n : 0;
}

static struct shell_variable *
find_variable(const struct shell_file *file, const char *name, size_t n)
{
	for (unsigned i = 0; i < file->nvariables; i++) {
		const struct shell_variable *variable = &file->variables[i];

		if (strncmp(variable->name, name, n) == 0 &&
		    variable->name[n] == '\0')
			return (struct shell_variable *)variable;
	}
	return NULL;
}

/* Sets a variable. A later assignment replaces an earlier one. If there are too
 * many variables, the later ones are ignored. */
static void
set_variable(
    struct shell_file *file, const char *name, size_t n, const char *value)
{
	struct shell_variable *variable = find_variable(file, name, n);

	if (variable == NULL && file->nvariables < SHELL_VARIABLES_MAX) {
		variable = &file->variables[file->nvariables++];
		memcpy(variable->name, name, n);
		variable->name[n] = '\0';
	}
	if (variable != NULL)
		strcpy(variable->value, value);
}

static bool
append_value(char *value, const char *text, size_t n)
{
	size_t length = strlen(value);

	if (length + n >= SHELL_VALUE_MAX)
		return false;
	memcpy(value + length, text, n);
	value[length + n] = '\0';
	return true;
}

/* Expands a variable. p is the position after the dollar sign; returns NULL for
 * anything but a plain name. */
static const char *
expand_variable(const struct shell_file *file, const char *p, char *value)
{
	bool braced = *p == '{';
	const struct shell_variable *variable;
	size_t n;

	p += braced;
	n = name_length(p);
	if (n == 0 || (braced && p[n] != '}'))
		return NULL;
	variable = find_variable(file, p, n);
	/*
	 * A variable that the file has not set may be set elsewhere, so the
	 * expansion fails.
	 */
	if (variable == NULL || variable->value[0] == '\0' ||
	    !append_value(value, variable->value, strlen(variable->value)))
		return NULL;
	return p + n + braced;
}

/* Parses one word as a shell does; returns NULL if that requires running a
 * shell. */
static const char *
parse_word(
    const struct shell_file *file, const char *p, char value[SHELL_VALUE_MAX])
{
	char quote = '\0';

	value[0] = '\0';
	if (p[0] == '~' && (p[1] == '/' || p[1] == '\0'))
		p = expand_variable(file, "HOME", value) == NULL ? NULL : p + 1;
	while (p != NULL && *p != '\0') {
		if (quote == '\0' && strchr(" \t\r;&|<>()", *p) != NULL)
			break;
		if (*p == '`' && quote != '\'')
			return NULL;
		if (*p == '$' && quote != '\'') {
			p = expand_variable(file, p + 1, value);
			continue;
		}
		if ((*p == '\'' || *p == '"') &&
		    (quote == '\0' || quote == *p)) {
			quote = quote == '\0' ? *p : '\0';
			p++;
			continue;
		}
		if (*p == '\\' && quote != '\'' && p[1] != '\0')
			p++;
		if (!append_value(value, p, 1))
			return NULL;
		p++;
	}
	return quote == '\0' ? p : NULL;
}

/* Returns the arguments if the line runs this command, otherwise NULL. */
static const char *
behind(const char *line, const char *command)
{
	size_t n = strlen(command);

	return strncmp(line, command, n) == 0 &&
		       (line[n] == ' ' || line[n] == '\t')
		   ? skip_blanks(line + n)
		   : NULL;
}

/* Skips the condition in "[ -f ~/.more ] && . ~/.more", as if it were true; a
 * missing file is ignored later. */
static const char *
skip_condition(const char *line)
{
	const char *found = NULL;

	if (*line == '[')
		found = strstr(line, "&& ");
	return found == NULL ? line : skip_blanks(found + 2);
}

/* Parses "A=1 B=2", with or without "export". */
static void
parse_assignments(struct shell_file *file, const char *p)
{
	char value[SHELL_VALUE_MAX];
	size_t n = name_length(p);

	while (n > 0 && p[n] == '=') {
		const char *end = parse_word(file, p + n + 1, value);

		set_variable(file, p, n, end == NULL ? "" : value);
		if (end == NULL)
			return;
		p = skip_blanks(end);
		if (*p == ';')
			p = skip_blanks(p + 1);
		if (behind(p, "export") != NULL)
			p = behind(p, "export");
		n = name_length(p);
	}
}

void
environment_parse_shell_line(
    struct shell_file *file, const char *line, char ret_source[SHELL_VALUE_MAX])
{
	const char *rest;

	ret_source[0] = '\0';
	line = skip_condition(skip_blanks(line));
	rest = behind(line, "source");
	if (rest == NULL)
		rest = behind(line, ".");
	if (rest != NULL) {
		if (parse_word(file, rest, ret_source) == NULL)
			ret_source[0] = '\0';
		return;
	}
	rest = behind(line, "unset");
	if (rest != NULL) {
		if (name_length(rest) > 0)
			set_variable(file, rest, name_length(rest), "");
		return;
	}
	rest = behind(line, "export");
	parse_assignments(file, rest != NULL ? rest : line);
}

static bool
read_more(struct shell_file *file, const char *path, unsigned depth)
{
	char text[FILE_MAX], source[SHELL_VALUE_MAX], *rest = text, *line;

	if (file->nfiles == FILES_MAX)
		return false;
	file->nfiles++;
	if (small_file_read("/", path, text, sizeof(text)) < 0)
		return false;
	while ((line = strsep(&rest, "\n")) != NULL) {
		environment_parse_shell_line(file, line, source);
		if (source[0] == '/' && depth < DEPTH_MAX)
			(void)read_more(file, source, depth + 1);
	}
	return true;
}

/* Reads the file and the files that it sources. home is the value of ~ and
 * $HOME. */
static bool
shell_file_read(const char *path, const char *home, struct shell_file *ret_file)
{
	ret_file->nvariables = 0;
	ret_file->nfiles = 0;
	if (strlen(home) < SHELL_VALUE_MAX)
		set_variable(ret_file, "HOME", 4, home);
	return read_more(ret_file, path, 1);
}

/* Returns NULL if the variable is not set or its value is unknown. */
static const char *
shell_file_value(const struct shell_file *file, const char *name)
{
	const struct shell_variable *variable =
	    find_variable(file, name, strlen(name));

	return variable != NULL && variable->value[0] != '\0' ? variable->value
							      : NULL;
}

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
find_value(const char *text, size_t ntext, const char *name)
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
	const char *value = n > 0 ? find_value(text, (size_t)n, name) : NULL;

	ret_value[0] = '\0';
	if (value == NULL || strlen(value) >= size)
		return false;
	strcpy(ret_value, value);
	return true;
}

/* Appends the variable only if it fits completely, because a truncated path
 * would be a wrong path. */
static void
put_variable(
    struct server_environment *environment, const char *name, const char *value)
{
	size_t n = strlen(environment->text),
	       more = strlen(name) + strlen(value) + 2;

	if (value[0] != '\0' && strchr(value, '\n') == NULL &&
	    n + more < sizeof(environment->text))
		TEXT_APPEND(environment->text, "%s=%s\n", name, value);
}

bool
server_environment_of(pid_t pid, struct server_environment *ret_environment)
{
	static char text[PROC_MAX];
	ssize_t n = read_proc(pid, text);

	ret_environment->text[0] = '\0';
	for (size_t i = 0; n > 0 && i < NNAMES; i++) {
		const char *value = find_value(text, (size_t)n, names[i]);

		if (value != NULL)
			put_variable(ret_environment, names[i], value);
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
			put_variable(ret_environment, names[i], value);
	}
	return true;
}

bool
server_environment_value(const struct server_environment *environment,
    const char *name, char *ret_value, size_t size)
{
	size_t n = strlen(name);
	const char *rest = environment->text;
	struct text_line line;

	ret_value[0] = '\0';
	while (text_next_line(&rest, &line))
		if (strncmp(line.at, name, n) == 0 && line.at[n] == '=' &&
		    line.length - n - 1 < size) {
			memcpy(ret_value, line.at + n + 1, line.length - n - 1);
			ret_value[line.length - n - 1] = '\0';
			return true;
		}
	return false;
}

#define DIRECTORY "/etc/security"
#define FILE_MAX  65536
#define WORD_MAX  128

static const struct {
	const char *name;
	uint64_t unit;
} items[LOGIN_NLIMITS] = {
	[LOGIN_NOFILE] = { "nofile", 1 },
	[LOGIN_NPROC] = { "nproc", 1 },
	[LOGIN_MEMLOCK] = { "memlock", 1024 },
	[LOGIN_STACK] = { "stack", 1024 },
	[LOGIN_CORE] = { "core", 1024 },
};

/* Kinds of entries that apply to the user, from the least to the most
 * specific. */
enum limit_rank { NOBODY, EVERYBODY, GROUP_RANGE, GROUP, USER_RANGE, USER };

/* Matches "500:1000" and "500:"; ":1000" matches the id 1000 only. */
static bool
is_in_range(const char *text, unsigned id)
{
	const char *colon = strchr(text, ':');
	char *end;
	unsigned long first, last;

	if (colon == NULL || strspn(text, "0123456789:") != strlen(text) ||
	    strlen(text) < 2)
		return false;
	last = strtoul(colon + 1, &end, 10);
	if (colon == text)
		return *end == '\0' && id == last;
	first = strtoul(text, NULL, 10);
	return *end == '\0' && id >= first && (colon[1] == '\0' || id <= last);
}

static enum limit_rank
group_rank(const char *name, const struct login_user *user)
{
	enum limit_rank rank = NOBODY;

	for (unsigned i = 0; i < user->ngroups; i++) {
		if (strcmp(name, user->groups[i].name) == 0)
			return GROUP;
		if (is_in_range(name, user->groups[i].gid))
			rank = GROUP_RANGE;
	}
	return rank;
}

static enum limit_rank
rank_of(const char *domain, const struct login_user *user)
{
	if (strcmp(domain, user->name) == 0)
		return USER;
	if (strcmp(domain, "*") == 0)
		return EVERYBODY;
	if (domain[0] == '@')
		return group_rank(domain + 1, user);
	return is_in_range(domain, user->uid) ? USER_RANGE : NOBODY;
}

static bool
parse_number(const char *text, uint64_t unit, uint64_t *ret_number)
{
	char *end;
	unsigned long long number = strtoull(text, &end, 10);

	if (strcmp(text, "unlimited") == 0 || strcmp(text, "infinity") == 0 ||
	    strcmp(text, "-1") == 0) {
		*ret_number = LOGIN_UNLIMITED;
		return true;
	}
	if (text[0] < '0' || text[0] > '9' || *end != '\0')
		return false;
	*ret_number =
	    number > LOGIN_UNLIMITED / unit ? LOGIN_UNLIMITED : number * unit;
	return true;
}

static void
set_limit(struct login_value *value, enum limit_rank rank, uint64_t number)
{
	if ((int)rank >= value->rank)
		*value = (struct login_value){ number, (int)rank };
}

static void
parse_line(const char *line, const struct login_user *user,
    struct login_limits *limits)
{
	char domain[WORD_MAX], type[WORD_MAX], item[WORD_MAX], text[WORD_MAX];
	uint64_t number;
	enum limit_rank rank;

	if (line[strspn(line, " \t")] == '#' ||
	    sscanf(line, "%127s %127s %127s %127[^ \t\r#]", domain, type, item,
		text) != 4)
		return;
	rank = rank_of(domain, user);
	for (size_t i = 0; rank != NOBODY && i < LOGIN_NLIMITS; i++) {
		if (strcmp(item, items[i].name) != 0 ||
		    !parse_number(text, items[i].unit, &number))
			continue;
		if (strcmp(type, "hard") != 0)
			set_limit(&limits->soft[i], rank, number);
		if (strcmp(type, "soft") != 0)
			set_limit(&limits->hard[i], rank, number);
	}
}

void
server_limits_parse(const char *text, const struct login_user *user,
    struct login_limits *limits)
{
	char copy[4 * WORD_MAX];
	struct text_line line;

	while (text_next_line(&text, &line)) {
		snprintf(copy, sizeof(copy), "%.*s",
		    line.length < sizeof(copy) ? (int)line.length : 0, line.at);
		parse_line(copy, user, limits);
	}
}

static int
is_conf(const struct dirent *entry)
{
	const char *dot = strrchr(entry->d_name, '.');

	return dot != NULL && strcmp(dot, ".conf") == 0;
}

static void
read_file(const char *directory, const char *name,
    const struct login_user *user, struct login_limits *limits)
{
	static char text[FILE_MAX];

	if (small_file_read(directory, name, text, sizeof(text)) > 0)
		server_limits_parse(text, user, limits);
}

void
server_limits_read(
    const struct login_user *user, struct login_limits *ret_limits)
{
	struct dirent **entries = NULL;
	int n;

	memset(ret_limits, 0, sizeof(*ret_limits));
	read_file(DIRECTORY, "limits.conf", user, ret_limits);
	n = scandir(DIRECTORY "/limits.d", &entries, is_conf, alphasort);
	for (int i = 0; i < n; i++) {
		read_file(DIRECTORY "/limits.d", entries[i]->d_name, user,
		    ret_limits);
		free(entries[i]);
	}
	free(entries);
}

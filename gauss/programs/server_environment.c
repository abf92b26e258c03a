/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/server_environment.h"

#include <ctype.h>
#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/files/small_file.h"
#include "lib/array.h"
#include "lib/file.h"
#include "lib/proc_table.h"
#include "lib/text.h"

#define FILE_MAX  65536
#define DEPTH_MAX 3
/* Limits the total number of files, because a file could source itself in each
 * of its lines. */
#define FILES_MAX 32

static const char *
skip_blanks(const char *p)
{
	return p + strspn(p, " \t");
}

static size_t
name_length(const char *p)
{
	const size_t n = strspn(p, TEXT_ALNUM "_");

	return n < SHELL_NAME_MAX && !isdigit((unsigned char)*p) ? n : 0;
}

static struct shell_variable *
find_variable(const struct shell_file *file, const char *name, size_t n)
{
	EACH_OF (variable, file->variables, file->nvariables)
		if (strncmp(variable->name, name, n) == 0 &&
		    variable->name[n] == '\0')
			return (struct shell_variable *)variable;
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
	const size_t length = strlen(value);

	return text_copy_part(
	    value + length, SHELL_VALUE_MAX - length, text, n);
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
	ssize_t n = file_read(PROC_PATH(pid, "environ"), text, sizeof(text));
	const char *value = n > 0 ? find_value(text, (size_t)n, name) : NULL;

	ret_value[0] = '\0';
	return value != NULL &&
	       text_copy_part(ret_value, size, value, strlen(value));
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
	ssize_t n = file_read(PROC_PATH(pid, "environ"), text, sizeof(text));

	ret_environment->text[0] = '\0';
	for (size_t i = 0; n > 0 && i < NNAMES; i++) {
		const char *value = find_value(text, (size_t)n, names[i]);

		if (value != NULL)
			put_variable(ret_environment, names[i], value);
	}
	return n > 0;
}

/* Returns "" if the variable is not set or its value is unknown. */
static const char *
value_of(const struct shell_file *file, const char *name)
{
	const struct shell_variable *variable =
	    find_variable(file, name, strlen(name));

	return variable != NULL ? variable->value : "";
}

bool
server_environment_read(const char *path, const char *home,
    struct server_environment *ret_environment, char *ret_gausshome,
    size_t size)
{
	static struct shell_file file;
	const char *gausshome;

	ret_environment->text[0] = '\0';
	ret_gausshome[0] = '\0';
	file.nvariables = file.nfiles = 0;
	if (strlen(home) < SHELL_VALUE_MAX)
		set_variable(&file, "HOME", strlen("HOME"), home);
	if (!read_more(&file, path, 1))
		return false;
	gausshome = value_of(&file, "GAUSSHOME");
	(void)text_copy_part(ret_gausshome, size, gausshome, strlen(gausshome));
	for (size_t i = 0; i < NNAMES; i++)
		put_variable(
		    ret_environment, names[i], value_of(&file, names[i]));
	return true;
}

bool
server_environment_value(const struct server_environment *environment,
    const char *name, char *ret_value, size_t size)
{
	return text_find_value(
	    environment->text, PATH_OF("%s=", name), ret_value, size);
}

#define DIRECTORY "/etc/security"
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

	for (unsigned i = 0; i < user->groups.count; i++) {
		if (user->groups.names[i][0] == '\0')
			continue;
		if (strcmp(name, user->groups.names[i]) == 0)
			return GROUP;
		if (is_in_range(name, user->groups.gids[i]))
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

	if (text_has_word("unlimited infinity -1", text)) {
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

	while (text_next_line(&text, &line))
		if (text_copy_part(copy, sizeof(copy), line.at, line.length))
			parse_line(copy, user, limits);
}

void
server_limits_read(
    const struct login_user *user, struct login_limits *ret_limits)
{
	static char text[FILE_MAX];
	glob_t files = { 0 };

	memset(ret_limits, 0, sizeof(*ret_limits));
	(void)glob(DIRECTORY "/{limits.conf,limits.d/*.conf}", GLOB_BRACE, NULL,
	    &files);
	for (size_t i = 0; i < files.gl_pathc; i++)
		if (small_file_read("", files.gl_pathv[i], text, sizeof(text)) >
		    0)
			server_limits_parse(text, user, ret_limits);
	globfree(&files);
}

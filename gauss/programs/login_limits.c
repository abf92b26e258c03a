/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/programs/login_limits.h"

#include <dirent.h>
#include <stdbool.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "gauss/files/small_file.h"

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
enum rank { NOBODY, EVERYBODY, GROUP_RANGE, GROUP, USER_RANGE, USER };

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

static enum rank
group_rank(const char *name, const struct login_user *user)
{
	enum rank rank = NOBODY;

	for (unsigned i = 0; i < user->ngroups; i++) {
		if (strcmp(name, user->groups[i].name) == 0)
			return GROUP;
		if (is_in_range(name, user->groups[i].gid))
			rank = GROUP_RANGE;
	}
	return rank;
}

static enum rank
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
set_limit(struct login_value *value, enum rank rank, uint64_t number)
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
	enum rank rank;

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
login_limits_parse(const char *text, const struct login_user *user,
    struct login_limits *limits)
{
	char line[4 * WORD_MAX];

	while (*text != '\0') {
		size_t n = strcspn(text, "\n");

		snprintf(line, sizeof(line), "%.*s",
		    n < sizeof(line) ? (int)n : 0, text);
		parse_line(line, user, limits);
		text += n + (text[n] == '\n');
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
		login_limits_parse(text, user, limits);
}

void
login_limits_read(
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

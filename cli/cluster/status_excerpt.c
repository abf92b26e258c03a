/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/cluster/status_excerpt.h"

#include <stdio.h>
#include <string.h>

#include "protocol/request.h"

/* The keeper's JSON has no blanks between its values. */
#define LIST "\"databases\":["

/* Returns the end of the object or list that begins here. */
static char *
find_end(char *at)
{
	unsigned depth = 0;
	bool is_quoted = false;

	for (; *at != '\0'; at++) {
		if (*at == '"')
			is_quoted = !is_quoted;
		else if (is_quoted)
			at += *at == '\\' && at[1] != '\0';
		else if (*at == '{' || *at == '[')
			depth++;
		else if ((*at == '}' || *at == ']') && --depth == 0)
			return at + 1;
	}
	return at;
}

bool
status_excerpt_make(char *text, const char *database)
{
	char wanted[REQUEST_NAME_MAX + 16];
	char *list = strstr(text, LIST), *element, *end;
	size_t n;

	if (list == NULL)
		return false;
	list += strlen(LIST);
	snprintf(wanted, sizeof(wanted), "{\"name\":\"%s\",", database);
	for (element = list; *element == '{'; element = end + (*end == ',')) {
		end = find_end(element);
		if (strncmp(element, wanted, strlen(wanted)) != 0)
			continue;
		n = (size_t)(end - element);
		end = find_end(list - 1) - 1;
		memmove(list, element, n);
		memmove(list + n, end, strlen(end) + 1);
		return true;
	}
	return false;
}

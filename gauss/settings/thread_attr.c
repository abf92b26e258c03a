/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/settings/thread_attr.h"

#include <ctype.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "gauss/settings/conf_file.h"
#include "lib/text.h"
#include "lib/why.h"

#define BLANKS         " \t\n\r\f\v"
#define THREADS_MAX    4096
#define GROUPS_MAX     64
#define GROUPS_DEFAULT 2
#define RATIO_MAX      8

static char *
trim(char *text, const char *padding)
{
	char *end = strchr(text, '\0');

	while (end > text && strchr(padding, end[-1]) != NULL)
		*--end = '\0';
	return text + strspn(text, padding);
}

/* Returns the next field, or "" at the end. Skips repeated separators, as the
 * server does. */
static char *
next_field(char **rest, const char *separator)
{
	char *field = *rest + strspn(*rest, separator);

	*rest = field + strcspn(field, separator);
	if (**rest != '\0')
		*(*rest)++ = '\0';
	return trim(field, BLANKS);
}

/*
 * Checks that a field is a number from 0 to `most`. Like the server, it ignores
 * what follows the digits, and reads other text as 0.
 */
static bool
is_in_range(const char *field, const char *what, long most, struct why *why)
{
	long number = strtol(field, NULL, 10);

	if (number >= 0 && number <= most)
		return true;
	return why_fail(
	    why, "%s must be from 0 to %ld, not \"%.32s\"", what, most, field);
}

static bool
check_ranges(char *list, const char *what, unsigned count, struct why *why)
{
	long most = count == 0 ? INT_MAX : (long)count - 1;
	char *range = next_field(&list, ",");

	if (range[0] == '\0')
		return why_fail(why, "it lacks %s after a colon", what);
	for (; range[0] != '\0'; range = next_field(&list, ","))
		if (!is_in_range(next_field(&range, "-"), what, most, why) ||
		    !is_in_range(range, what, most, why))
			return false;
	return true;
}

static bool
begins_with(const char *text, const char *word)
{
	return strncasecmp(text, word, strlen(word)) == 0;
}

static bool
check_binding(
    char *text, bool is_pool, const struct processors *host, struct why *why)
{
	const char *kind = next_field(&text, ":");

	if (begins_with(kind, "nobind") ||
	    (is_pool ? begins_with(kind, "allbind") : kind[0] == '\0'))
		return true;
	if (begins_with(kind, "cpubind") ||
	    (is_pool && begins_with(kind, "numabind")))
		return check_ranges(
		    text, _("a processor of this node"), host->ncpus, why);
	if (begins_with(kind, "nodebind"))
		return check_ranges(text, _("a NUMA node of this host"),
		    host->nnuma_nodes, why);
	return why_fail(why,
	    "the binding must be nobind, %scpubind or nodebind",
	    is_pool ? _("allbind, numabind, ") : "");
}

bool
thread_attr_check_pool(
    const char *value, const struct processors *host, struct why *why)
{
	char text[CONF_VALUE_MAX], *rest, *last;

	TEXT_COPY(text, value);
	rest = trim(text, BLANKS);
	if (!is_in_range(next_field(&rest, ","), _("the number of threads"),
		THREADS_MAX, why) ||
	    !is_in_range(next_field(&rest, ","), _("the number of groups"),
		GROUPS_MAX, why))
		return false;
	rest = trim(rest, BLANKS);
	if (rest[0] == '\0')
		return true;
	last = strchr(rest, '\0') - 1;
	if (rest[0] != '(' || *last != ')')
		return why_fail(why, "the binding must be in parentheses");
	*last = '\0';
	return check_binding(rest + 1, true, host, why);
}

/*
 * A thread count of 0 passes, because the server then chooses the count itself.
 */
bool
thread_attr_has_empty_groups(const char *value)
{
	char text[CONF_VALUE_MAX], *rest = text;
	const char *groups;
	long nthreads;

	TEXT_COPY(text, value);
	nthreads = strtol(next_field(&rest, ","), NULL, 10);
	groups = next_field(&rest, ",");
	return nthreads > 0 &&
	       nthreads < (groups[0] == '\0' ? GROUPS_DEFAULT
					     : strtol(groups, NULL, 10));
}

/*
 * Checks only the first two fields, the thread count and the ratio, because the
 * server ignores the rest.
 */
bool
thread_attr_check_stream(const char *value, struct why *why)
{
	char text[CONF_VALUE_MAX], *rest;
	const char *threads, *ratio;

	TEXT_COPY(text, value);
	rest = trim(text, BLANKS);
	if (rest[0] == '\0')
		return true;
	threads = next_field(&rest, ",");
	ratio = next_field(&rest, ",");
	if (!isdigit((unsigned char)threads[0]) ||
	    !isdigit((unsigned char)ratio[0]) || strtod(ratio, NULL) <= 0 ||
	    strtod(ratio, NULL) > RATIO_MAX)
		return why_fail(why,
		    "it must begin with the number of threads, and a ratio above 0 and up to %d",
		    RATIO_MAX);
	return is_in_range(
	    threads, _("the number of threads"), THREADS_MAX, why);
}

bool
thread_attr_check_redo(
    const char *value, const struct processors *host, struct why *why)
{
	char text[CONF_VALUE_MAX];

	TEXT_COPY(text, value);
	return check_binding(trim(text, BLANKS "\""), false, host, why);
}

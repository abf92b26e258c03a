/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/param.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "lib/array.h"
#include "lib/file.h"
#include "lib/text.h"
#include "lib/why.h"

/* The units that Pacemaker accepts for a time, in milliseconds. */
static const struct {
	const char *word;
	uint64_t ms;
} time_units[] = {
	{ "", 1000 },
	{ "s", 1000 },
	{ "sec", 1000 },
	{ "ms", 1 },
	{ "msec", 1 },
	{ "m", 60 * 1000 },
	{ "min", 60000 },
	{ "h", 3600 * 1000 },
	{ "hr", 3600 * 1000 },
};

/* Maximum length of a rejected value in a message, so that the reason after it
 * fits as well. */
#define SHOWN_MAX 128

#define COUNT(array) (sizeof(array) / sizeof((array)[0]))

/* Parses a number of at most 32 bits, so that the callers' calculations cannot
 * overflow. */
static const char *
parse_digits(const char *text, uint64_t *ret_number)
{
	const char *p = text;

	for (*ret_number = 0; *p >= '0' && *p <= '9'; p++) {
		*ret_number = *ret_number * 10 + (uint64_t)(*p - '0');
		if (*ret_number > UINT32_MAX)
			return NULL;
	}
	return p == text ? NULL : p;
}

/* Rejects times such as "500ms", which are not whole seconds, instead of
 * rounding them. */
static bool
parse_seconds(const char *text, unsigned *ret_s)
{
	uint64_t number;
	const char *unit = parse_digits(text, &number);

	for (size_t i = 0; unit != NULL && i < COUNT(time_units); i++) {
		uint64_t ms = number * time_units[i].ms;

		if (strcasecmp(unit, time_units[i].word) != 0)
			continue;
		if (ms % 1000 != 0 || ms / 1000 > UINT32_MAX)
			return false;
		*ret_s = (unsigned)(ms / 1000);
		return true;
	}
	return false;
}

/* Returns NULL, or an error text that follows the value in the message. */
static const char *
parse_by_type(const struct param *row, const char *text, void *member)
{
	uint64_t number;

	switch (row->type) {
	case PARAM_TEXT:
		*(const char **)member = text;
		return NULL;
	case PARAM_FLAG:
		*(bool *)member = text_has_word_any_case("true yes on 1", text);
		return *(bool *)member ||
			       text_has_word_any_case("false no off 0", text)
			   ? NULL
			   : _("is neither true nor false");
	case PARAM_COUNT:
		text = parse_digits(text, &number);
		*(unsigned *)member = (unsigned)number;
		return text != NULL && *text == '\0' ? NULL
						     : _("is no whole number");
	case PARAM_SECONDS:
		return parse_seconds(text, member)
			   ? NULL
			   : _("is no time in whole seconds");
	case PARAM_CHOICE:
		*(const char **)member = text;
		return text_has_word(row->choices, text)
			   ? NULL
			   : _("is none of the choices");
	}
	return _("has a type unknown to this program");
}

static bool
parse(const struct param *row, const char *text, void *member, struct why *why)
{
	const char *error = parse_by_type(row, text, member);
	const unsigned *number = member;
	const char *cut = strlen(text) > SHOWN_MAX ? "..." : "";

	if (error == NULL &&
	    (row->type == PARAM_COUNT || row->type == PARAM_SECONDS) &&
	    (*number < row->min || *number > row->max))
		return why_fail(why,
		    "parameter %s: \"%.*s%s\" is not between %u and %u%s",
		    row->name, SHOWN_MAX, text, cut, row->min, row->max,
		    row->type == PARAM_SECONDS ? _(" seconds") : "");
	if (error == NULL && row->validate != NULL)
		error = row->validate(text);
	if (error == NULL)
		return true;
	return why_fail(why, "parameter %s: \"%.*s%s\" %s%s%s", row->name,
	    SHOWN_MAX, text, cut, error, row->type == PARAM_CHOICE ? ": " : "",
	    row->type == PARAM_CHOICE ? row->choices : "");
}

bool
param_read_one(
    const struct param *row, const char *text, void *values, struct why *why)
{
	void *member = (char *)values + row->offset;

	if (text != NULL && text[0] != '\0')
		return parse(row, text, member, why);
	if (row->fallback == NULL)
		return why_fail(
		    why, "parameter %s is required, but not given", row->name);
	/* A default is not checked, so that it may be empty. */
	(void)parse_by_type(row, row->fallback, member);
	return true;
}

bool
param_read(const struct param *rows, size_t nrows,
    const char *(*lookup)(const char *name), void *ret_values, struct why *why)
{
	EACH_OF (row, rows, nrows)
		if (!param_read_one(row, lookup(row->name), ret_values, why))
			return false;
	return true;
}

bool
param_read_what_fits(const struct param *rows, size_t nrows,
    const char *(*lookup)(const char *name), void *ret_values, struct why *why)
{
	why_set(why, "%s", "");
	EACH_OF (row, rows, nrows)
		if (!param_read_one(row, lookup(row->name), ret_values, why) &&
		    !param_read_one(row, NULL, ret_values, NULL))
			return false;
	return true;
}

#define VARIABLE_OF(name) PATH_OF("OCF_RESKEY_%s", name)

const char *
param_from_environment(const char *name)
{
	return getenv(VARIABLE_OF(name));
}

bool
param_override(const char *name, const char *text)
{
	return setenv(VARIABLE_OF(name), text, 1) == 0;
}

/* Changes "restart failover" to "restart or failover". */
static void
list_choices(const char *choices, char *text, size_t size)
{
	text[0] = '\0';
	for (const char *p = choices; *p != '\0';) {
		int word = (int)strcspn(p, " ");
		const char *next = p + word + strspn(p + word, " ");
		const char *separator = *next != '\0' ? ", " : " or ";

		text_append(text, size, "%s%.*s", p == choices ? "" : separator,
		    word, p);
		p = next;
	}
}

void
param_describe_values(const struct param *row, char *ret_text, size_t size)
{
	char choices[192] = "";

	ret_text[0] = '\0';
	if (row->type == PARAM_COUNT) {
		snprintf(ret_text, size, " A whole number from %u to %u.",
		    row->min, row->max);
	} else if (row->type == PARAM_SECONDS) {
		snprintf(ret_text, size,
		    " A time from %u to %u seconds, as in 30, 30s or 2min.",
		    row->min, row->max);
	} else if (row->type == PARAM_CHOICE) {
		list_choices(row->choices, choices, sizeof(choices));
		snprintf(ret_text, size, " One of %s.", choices);
	}
}

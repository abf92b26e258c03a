/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "ocf/param.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "lib/text.h"
#include "lib/why.h"

/* A parsed value; the type depends on the row. */
union param_value {
	const char *text;
	bool flag;
	unsigned number;
};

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
parse_by_type(
    const struct param *row, const char *text, union param_value *ret_value)
{
	uint64_t number;

	*ret_value = (union param_value){ 0 };
	switch (row->type) {
	case PARAM_TEXT:
		ret_value->text = text;
		return NULL;
	case PARAM_FLAG:
		ret_value->flag = text_has_word_any_case("true yes on 1", text);
		return ret_value->flag ||
			       text_has_word_any_case("false no off 0", text)
			   ? NULL
			   : _("is neither true nor false");
	case PARAM_COUNT:
		text = parse_digits(text, &number);
		ret_value->number = (unsigned)number;
		return text != NULL && *text == '\0' ? NULL
						     : _("is no whole number");
	case PARAM_SECONDS:
		return parse_seconds(text, &ret_value->number)
			   ? NULL
			   : _("is no time in whole seconds");
	case PARAM_CHOICE:
		ret_value->text = text;
		return text_has_word(row->choices, text)
			   ? NULL
			   : _("is none of the choices");
	}
	return _("has a type unknown to this program");
}

static bool
is_out_of_range(const struct param *row, const union param_value *value)
{
	return (row->type == PARAM_COUNT || row->type == PARAM_SECONDS) &&
	       (value->number < row->min || value->number > row->max);
}

static bool
parse(const struct param *row, const char *text, union param_value *ret_value,
    struct why *why)
{
	const char *error = parse_by_type(row, text, ret_value);
	const char *cut = strlen(text) > SHOWN_MAX ? "..." : "";

	if (error == NULL && is_out_of_range(row, ret_value))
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

/* Uses the default of a parameter. An empty default is not checked. */
static bool
fall_back(
    const struct param *row, union param_value *ret_value, struct why *why)
{
	if (row->fallback == NULL)
		return why_fail(
		    why, "parameter %s is required, but not given", row->name);
	if (row->fallback[0] == '\0' &&
	    (row->type == PARAM_TEXT || row->type == PARAM_CHOICE)) {
		ret_value->text = row->fallback;
		return true;
	}
	return parse(row, row->fallback, ret_value, why);
}

static size_t
field_size(enum param_type type)
{
	switch (type) {
	case PARAM_TEXT:
	case PARAM_CHOICE:
		return sizeof(const char *);
	case PARAM_FLAG:
		return sizeof(bool);
	case PARAM_COUNT:
	case PARAM_SECONDS:
		return sizeof(unsigned);
	}
	return SIZE_MAX;
}

/* Reads the value of one parameter. If lenient is set, an invalid value is
 * replaced by the default, if there is one, and *why keeps the error. */
static bool
read_row(const struct param *row, const char *text, bool lenient,
    union param_value *ret_value, struct why *why)
{
	if (text == NULL || text[0] == '\0')
		return fall_back(row, ret_value, why);
	if (parse(row, text, ret_value, why))
		return true;
	return lenient && row->fallback != NULL &&
	       fall_back(row, ret_value, NULL);
}

/*
 * Parses all values in a first pass and stores them in a second, so that
 * nothing is stored unless all are valid.
 */
static bool
read_rows(const struct param *rows, size_t nrows,
    const char *(*lookup)(const char *name), bool lenient, void *ret_values,
    size_t values_size, struct why *why)
{
	union param_value value;

	for (size_t i = 0; i < nrows; i++) {
		if (rows[i].offset + field_size(rows[i].type) > values_size)
			return why_fail(
			    why, "parameter %s has no field", rows[i].name);
		if (!read_row(
			&rows[i], lookup(rows[i].name), lenient, &value, why))
			return false;
	}
	for (size_t i = 0; i < nrows; i++) {
		read_row(&rows[i], lookup(rows[i].name), lenient, &value, NULL);
		memcpy((char *)ret_values + rows[i].offset, &value,
		    field_size(rows[i].type));
	}
	return true;
}

bool
param_read(const struct param *rows, size_t nrows,
    const char *(*lookup)(const char *name), void *ret_values,
    size_t values_size, struct why *why)
{
	return read_rows(
	    rows, nrows, lookup, false, ret_values, values_size, why);
}

bool
param_read_what_fits(const struct param *rows, size_t nrows,
    const char *(*lookup)(const char *name), void *ret_values,
    size_t values_size, struct why *why)
{
	if (why != NULL)
		why->text[0] = '\0';
	return read_rows(
	    rows, nrows, lookup, true, ret_values, values_size, why);
}

bool
param_read_one(
    const struct param *row, const char *text, void *values, struct why *why)
{
	union param_value value;

	if (!read_row(row, text, false, &value, why))
		return false;
	memcpy((char *)values + row->offset, &value, field_size(row->type));
	return true;
}

const char *
param_from_environment(const char *name)
{
	char variable[128];
	int length =
	    snprintf(variable, sizeof(variable), "OCF_RESKEY_%s", name);

	if (length < 0 || (size_t)length >= sizeof(variable))
		return NULL;
	return getenv(variable);
}

bool
param_override(const char *name, const char *text)
{
	char variable[128];

	snprintf(variable, sizeof(variable), "OCF_RESKEY_%s", name);
	return setenv(variable, text, 1) == 0;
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
	switch (row->type) {
	case PARAM_TEXT:
	case PARAM_FLAG:
		break;
	case PARAM_COUNT:
		snprintf(ret_text, size, " A whole number from %u to %u.",
		    row->min, row->max);
		break;
	case PARAM_SECONDS:
		snprintf(ret_text, size,
		    " A time from %u to %u seconds, as in 30, 30s or 2min.",
		    row->min, row->max);
		break;
	case PARAM_CHOICE:
		list_choices(row->choices, choices, sizeof(choices));
		snprintf(ret_text, size, " One of %s.", choices);
		break;
	}
}

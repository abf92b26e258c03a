/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/setting_value.h"

#include <ctype.h>
#include <math.h>
#include <stdbool.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "lib/word_list.h"

/* Sizes in bytes, times in milliseconds; only the ratio of two units is
 * used. */
static const struct unit {
	const char *name;
	double size;
} units[] = {
	{ "kB", 1024.0 },
	{ "MB", 1024.0 * 1024 },
	{ "GB", 1024.0 * 1024 * 1024 },
	{ "TB", 1024.0 * 1024 * 1024 * 1024 },
	{ "ms", 1.0 },
	{ "s", 1000.0 },
	{ "min", 60000.0 },
	{ "h", 3600000.0 },
	{ "d", 86400000.0 },
};

/* Parses a unit; pg_settings also has units with a factor, such as "8kB". */
static bool
read_unit(const char *text, double *ret_size)
{
	char *name;
	double count = strtod(text, &name);

	if (name == text)
		count = 1;
	for (size_t i = 0; i < sizeof(units) / sizeof(units[0]); i++)
		if (strcasecmp(name, units[i].name) == 0) {
			*ret_size = count * units[i].size;
			return true;
		}
	return false;
}

/* Parses a number and converts it to the given unit. */
static bool
read_number(const char *text, const char *unit, double *ret_number)
{
	double size, base;
	char *end;

	*ret_number = strtod(text, &end);
	if (end == text || !isfinite(*ret_number))
		return false;
	while (isspace((unsigned char)*end))
		end++;
	if (*end == '\0')
		return true;
	if (!read_unit(end, &size) || !read_unit(unit, &base))
		return false;
	*ret_number *= size / base;
	return true;
}

bool
setting_value_is_on(const char *text)
{
	return word_list_has_any_case("on true tru tr t yes ye y 1", text);
}

bool
setting_value_is_off(const char *text)
{
	return word_list_has_any_case(
	    "off of false fals fal fa f no n 0", text);
}

enum setting_change
setting_value_compare(const char *text, const char *setting, const char *unit)
{
	double wanted, present;

	if (strcasecmp(text, setting) == 0 || strcmp(text, "-1") == 0)
		return SETTING_IS_SAME;
	if (read_number(text, unit, &wanted) &&
	    read_number(setting, unit, &present)) {
		/* The server rounds values that have a unit to whole units, and
		 * keeps fractions of others. */
		if (fabs(wanted - present) < (unit[0] == '\0' ? 1e-9 : 1))
			return SETTING_IS_SAME;
		return wanted < present ? SETTING_IS_LOWERED
					: SETTING_IS_CHANGED;
	}
	if ((setting_value_is_on(text) && setting_value_is_on(setting)) ||
	    (setting_value_is_off(text) && setting_value_is_off(setting)))
		return SETTING_IS_SAME;
	return SETTING_IS_CHANGED;
}

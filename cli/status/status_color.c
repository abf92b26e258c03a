/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/status/status_color.h"

#include <stdio.h>
#include <string.h>

#include "cli/status_lookup.h"

enum color
status_color_keeper(const struct json_value *node)
{
	return status_lookup_is_heard(node) ? COLOR_GOOD : COLOR_BAD;
}

enum color
status_color_state(const struct json_value *node)
{
	const char *state = json_read_text(node, "db_state");

	if (!json_read_flag(node, "has_database"))
		return COLOR_NONE;
	if (!json_read_flag(node, "running") ||
	    !json_read_flag(node, "answered") ||
	    strcmp(state, "Need repair") == 0 || strcmp(state, "Coredump") == 0)
		return COLOR_BAD;
	return strcmp(state, "Normal") == 0 && !json_read_flag(node, "refusing")
		   ? COLOR_GOOD
		   : COLOR_WARNING;
}

enum color
status_color_lease(const struct json_value *node)
{
	return strcmp(json_read_text(node, "guard"), "no watchdog") == 0
		   ? COLOR_WARNING
		   : COLOR_NONE;
}

enum color
status_color_gateway(const struct json_value *node)
{
	unsigned nanswer, n;

	if (sscanf(json_read_text(node, "gateway"), "%u of %u", &nanswer, &n) !=
	    2)
		return COLOR_NONE;
	if (nanswer == 0)
		return COLOR_BAD;
	return nanswer < n ? COLOR_WARNING : COLOR_GOOD;
}

enum color
status_color_head(const struct json_value *database)
{
	const struct json_value *record = json_read_member(database, "record");

	if (status_lookup_primary(database) == NULL ||
	    json_read_number(
		json_read_member(database, "service"), "writes_waiting_s") > 0)
		return COLOR_BAD;
	return json_read_flag(record, "held") || json_read_flag(record, "spent")
		   ? COLOR_WARNING
		   : COLOR_NONE;
}

enum color
status_color_outlook(const struct json_value *database)
{
	if (json_read_flag(json_read_member(database, "outlook"), "safe"))
		return COLOR_GOOD;
	return status_lookup_primary(database) == NULL ? COLOR_BAD
						       : COLOR_WARNING;
}

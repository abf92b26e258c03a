/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/settings_reply.h"

#include <glib.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

const struct settings_reply settings_reply_none = {
	.previous_rule = "", .rivals = "", .rules = "", .shared_rules = ""
};

void
settings_reply_add_shown(struct settings_reply *reply,
    const struct shown_setting *setting, bool needs_restart)
{
	struct shown_setting *shown = g_new(struct shown_setting, 1);

	*shown = *setting;
	shown->needs_restart = needs_restart;
	shown->next = reply->shown;
	reply->shown = shown;
}

const struct written_setting *
settings_reply_written(const struct settings_reply *reply, const char *name)
{
	const struct written_setting *found = NULL;

	EACH_ELEMENT (line, reply->written)
		if (strcmp(line->name, name) == 0)
			found = line;
	return found;
}

const struct shown_setting *
settings_reply_shown(const struct settings_reply *reply, const char *name)
{
	EACH_ELEMENT (shown, reply->shown)
		if (strcmp(shown->name, name) == 0)
			return shown;
	return NULL;
}

void
settings_reply_with_unit(
    const char *value, const char *unit, char ret_text[CONF_VALUE_MAX])
{
	static const struct {
		const char *from, *to;
		int64_t factor;
	} steps[] = { { "kB", "MB", 1024 }, { "MB", "GB", 1024 },
		{ "ms", "s", 1000 }, { "s", "min", 60 }, { "min", "h", 60 },
		{ "h", "d", 24 } };
	char *name, *end;
	int64_t factor = strtoll(unit, &name, 10),
		number = strtoll(value, &end, 10);
	const char *largest = name;

	if (*name == '\0' || *end != '\0' || number <= 0 ||
	    __builtin_mul_overflow(number, factor > 0 ? factor : 1, &number)) {
		snprintf(ret_text, CONF_VALUE_MAX, "%s", value);
		return;
	}
	for (size_t i = 0; i < sizeof(steps) / sizeof(steps[0]); i++)
		if (strcmp(largest, steps[i].from) == 0 &&
		    number % steps[i].factor == 0) {
			number /= steps[i].factor;
			largest = steps[i].to;
		}
	snprintf(ret_text, CONF_VALUE_MAX, "%" PRId64 "%s", number, largest);
}

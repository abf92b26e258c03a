/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/settings_reply.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

static const struct json_row request_rows[] = {
	JSON_VALUE_ROW(settings_request, verb),
	JSON_VALUE_ROW(settings_request, database),
	JSON_VALUE_ROW(settings_request, node),
	JSON_VALUE_ROW(settings_request, change),
};
const struct json_table settings_request_table =
    JSON_TABLE(settings_request, request_rows);

static const struct json_row written_rows[] = {
	JSON_VALUE_ROW(written_setting, name),
	JSON_VALUE_ROW(written_setting, value),
	JSON_VALUE_ROW(written_setting, included),
	JSON_VALUE_ROW(written_setting, is_shared),
};
static const struct json_table written_setting_table =
    JSON_TABLE(written_setting, written_rows);

static const struct json_row shown_rows[] = {
	JSON_VALUE_ROW(shown_setting, name),
	JSON_VALUE_ROW(shown_setting, value),
	JSON_VALUE_ROW(shown_setting, fallback),
	JSON_VALUE_ROW(shown_setting, unit),
	JSON_VALUE_ROW(shown_setting, context),
	JSON_VALUE_ROW(shown_setting, has_value),
	JSON_VALUE_ROW(shown_setting, needs_restart),
};
static const struct json_table shown_setting_table =
    JSON_TABLE(shown_setting, shown_rows);

static const struct json_row reply_rows[] = {
	JSON_VALUE_ROW(settings_reply, is_later),
	JSON_VALUE_ROW(settings_reply, is_never),
	JSON_VALUE_ROW(settings_reply, has_regions),
	JSON_LIST_ROW(settings_reply, written, written_setting),
	JSON_LIST_ROW(settings_reply, shown, shown_setting),
	JSON_VALUE_ROW(settings_reply, changes),
	JSON_VALUE_ROW(settings_reply, previous_rule),
	JSON_VALUE_ROW(settings_reply, position),
	JSON_VALUE_ROW(settings_reply, rivals),
	JSON_VALUE_ROW(settings_reply, rules),
	JSON_VALUE_ROW(settings_reply, shared_rules),
};
const struct json_table settings_reply_table =
    JSON_TABLE(settings_reply, reply_rows);

const struct settings_reply settings_reply_none = {
	.previous_rule = "", .rivals = "", .rules = "", .shared_rules = ""
};

void
settings_reply_add_text(struct json *data, const char *key, const char *text)
{
	char *escaped = malloc(3 * strlen(text) + 1), *out = escaped;

	data->ok &= escaped != NULL;
	if (escaped == NULL)
		return;
	for (const unsigned char *at = (const unsigned char *)text; *at != '\0';
	     at++)
		if ((*at < ' ' && *at != '\n') || *at > '~' || *at == '%')
			out += sprintf(out, "%%%02X", *at);
		else
			*out++ = (char)*at;
	*out = '\0';
	json_text(data, key, escaped);
	free(escaped);
}

/*
 * Decodes %XX in place. Writing to the const string is safe, because a text
 * with a percent sign is always in the JSON parser's memory, and never a
 * literal.
 */
static void
unescape(const char *text)
{
	char *out = strchr(text, '%');

	if (out == NULL)
		return;
	for (const char *at = out; *at != '\0'; at++) {
		if (*at != '%' || strspn(at + 1, "0123456789ABCDEF") < 2) {
			*out++ = *at;
			continue;
		}
		*out++ =
		    (char)strtoul((char[]){ at[1], at[2], '\0' }, NULL, 16);
		at += 2;
	}
	*out = '\0';
}

const struct settings_reply *
settings_reply_decode(const void *data)
{
	const struct settings_reply *reply = data;

	if (reply == NULL)
		return &settings_reply_none;
	for (const struct written_setting *line = reply->written; line != NULL;
	     line = line->next) {
		unescape(line->value);
		unescape(line->included);
	}
	for (const struct shown_setting *shown = reply->shown; shown != NULL;
	     shown = shown->next) {
		unescape(shown->value);
		unescape(shown->fallback);
	}
	unescape(reply->previous_rule);
	unescape(reply->rivals);
	unescape(reply->rules);
	unescape(reply->shared_rules);
	return reply;
}

const struct written_setting *
settings_reply_written(const struct settings_reply *reply, const char *name)
{
	const struct written_setting *found = NULL;

	for (const struct written_setting *line = reply->written; line != NULL;
	     line = line->next)
		if (strcmp(line->name, name) == 0)
			found = line;
	return found;
}

const struct shown_setting *
settings_reply_shown(const struct settings_reply *reply, const char *name)
{
	const struct shown_setting *shown = reply->shown;

	while (shown != NULL && strcmp(shown->name, name) != 0)
		shown = shown->next;
	return shown;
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

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/settings/settings_reply.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "lib/text.h"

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
	JSON_VALUE_ROW(settings_reply, is_whole),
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

/*
 * Formats the request as GaussHA 0.6.0 does. The resource agent also uses this
 * format, to have the queued changes applied.
 */

static void
format_request(const void *arguments, char *text, size_t size)
{
	const struct settings_request *request = arguments;

	snprintf(text, size, "%s %s %s\n%s", request->verb, request->database,
	    request->node, request->change);
}

static bool
parse_request(char *text, const char *verbs, struct settings_request *request)
{
	char *line = strsep(&text, "\n");

	request->verb = strsep(&line, " ");
	request->database = strsep(&line, " ");
	request->node = line;
	request->change = text == NULL ? "" : text;
	return line != NULL && text_has_word(verbs, request->verb);
}

static bool
parse_change_request(char *text, void *arguments)
{
	return parse_request(text, "try apply", arguments);
}

static bool
parse_list_request(char *text, void *arguments)
{
	return parse_request(text, "list", arguments);
}

/*
 * Prints "KEY TEXT" or "KEY:NAME TEXT". The database's owner controls NAME and
 * TEXT, so both are cut at a newline and cannot forge another line.
 */
static void
print_line(const char *key, const char *name, const char *text)
{
	printf("%s%s%.*s %.*s\n", key, name[0] == '\0' ? "" : ":",
	    (int)strcspn(name, " \n"), name, (int)strcspn(text, "\n"), text);
}

static void
print_change(const void *data, const struct why *failure)
{
	const struct settings_reply *reply = settings_reply_decode(data);
	char text[CONF_VALUE_MAX];

	if (reply->has_regions)
		print_line("regions", "", "");
	if (reply->is_later || reply->is_never)
		print_line(reply->is_later ? "later" : "never", "", "");
	if (reply->changes)
		print_line("changes", "", "");
	for (const struct written_setting *line = reply->written; line != NULL;
	     line = line->next)
		print_line("previous", line->name, line->value);
	for (const struct shown_setting *shown = reply->shown; shown != NULL;
	     shown = shown->next) {
		settings_reply_with_unit(shown->fallback, shown->unit, text);
		print_line("default", shown->name, text);
		print_line("context", shown->name, shown->context);
		if (shown->needs_restart)
			print_line("restart", shown->name, "");
	}
	if (reply->previous_rule[0] != '\0')
		print_line("previous", "", reply->previous_rule);
	if (reply->position != 0)
		printf("position %" PRId64 "\n", reply->position);
	if (reply->rivals[0] != '\0')
		print_line("rivals", "", reply->rivals);
	if (failure != NULL)
		print_line("error", "", failure->text);
}

static void
print_list(const void *data, const struct why *failure)
{
	const struct settings_reply *reply = settings_reply_decode(data);
	const char *rules = reply->shared_rules;
	struct text_line rule;

	for (const struct written_setting *line = reply->written; line != NULL;
	     line = line->next)
		if (line->is_shared)
			print_line("setting", line->name, line->value);
	for (const struct shown_setting *shown = reply->shown; shown != NULL;
	     shown = shown->next)
		print_line("default", shown->name, shown->fallback);
	print_line("rules", "", "follow");
	while (text_next_line(&rules, &rule))
		printf("\t%.*s\n", (int)rule.length, rule.at);
	if (failure != NULL)
		print_line("error", "", failure->text);
}

struct legacy_line {
	char name[CONF_NAME_MAX], text[CONF_VALUE_MAX];
};

/* Advances *output past the next line with this key. */
static bool
next_line(const char **output, const char *key, struct legacy_line *ret_line)
{
	size_t n = strlen(key);
	struct text_line line;

	while (text_next_line(output, &line)) {
		const char *blank = memchr(line.at, ' ', line.length);

		if (blank == NULL || strncmp(line.at, key, n) != 0 ||
		    (line.at[n] != ':' && line.at[n] != ' '))
			continue;
		n += line.at[n] == ':';
		snprintf(ret_line->name, sizeof(ret_line->name), "%.*s",
		    (int)(blank - line.at - (ptrdiff_t)n), line.at + n);
		snprintf(ret_line->text, sizeof(ret_line->text), "%.*s",
		    (int)(line.at + line.length - blank - 1), blank + 1);
		return true;
	}
	return false;
}

/*
 * Finds the line with this key and name. Returns false and sets ret_line->text
 * to "" if there is none.
 */
static bool
find_line(const char *output, const char *key, const char *name,
    struct legacy_line *ret_line)
{
	while (next_line(&output, key, ret_line))
		if (strcmp(ret_line->name, name) == 0)
			return true;
	ret_line->text[0] = '\0';
	return false;
}

static void
convert_written(const char *output, const char *key, struct json *data)
{
	struct legacy_line line;

	json_open(data, "written", '[');
	while (next_line(&output, key, &line)) {
		if (line.name[0] == '\0')
			continue;
		json_open(data, NULL, '{');
		json_text(data, "name", line.name);
		settings_reply_add_text(data, "value", line.text);
		json_flag(data, "is_shared", true);
		json_close(data, '}');
	}
	json_close(data, ']');
}

static void
convert_shown(const char *output, struct json *data)
{
	struct legacy_line line, more;

	json_open(data, "shown", '[');
	while (next_line(&output, "default", &line)) {
		json_open(data, NULL, '{');
		json_text(data, "name", line.name);
		settings_reply_add_text(data, "fallback", line.text);
		if (find_line(output, "context", line.name, &more))
			json_text(data, "context", more.text);
		json_flag(data, "needs_restart",
		    find_line(output, "restart", line.name, &more));
		json_close(data, '}');
	}
	json_close(data, ']');
}

static bool
has_succeeded(const char *output, int exit_status, struct why *why)
{
	struct legacy_line line;

	if (exit_status == 0)
		return true;
	if (find_line(output, "error", "", &line) && line.text[0] != '\0')
		return why_fail(why, "%s", line.text);
	return why_fail(why, "its GaussHA 0.6.0 has failed without a reason");
}

static bool
parse_change(char *output, int exit_status, struct json *data, struct why *why)
{
	struct legacy_line line;

	json_flag(data, "is_later", find_line(output, "later", "", &line));
	json_flag(data, "is_never", find_line(output, "never", "", &line));
	json_flag(data, "has_regions", find_line(output, "regions", "", &line));
	json_flag(data, "changes", find_line(output, "changes", "", &line));
	convert_written(output, "previous", data);
	convert_shown(output, data);
	if (find_line(output, "previous", "", &line))
		settings_reply_add_text(data, "previous_rule", line.text);
	if (find_line(output, "position", "", &line))
		json_number(
		    data, "position", (uint32_t)strtoul(line.text, NULL, 10));
	if (find_line(output, "rivals", "", &line))
		settings_reply_add_text(data, "rivals", line.text);
	return has_succeeded(output, exit_status, why);
}

/*
 * Parses the reply of GaussHA 0.6.0 to "list". The rules of pg_hba.conf are its
 * last lines, each beginning with a tab.
 */
static bool
parse_list(char *output, int exit_status, struct json *data, struct why *why)
{
	const char *at = strstr(output, "\n\t");
	char *out = output;

	if (!has_succeeded(output, exit_status, why))
		return false;
	convert_written(output, "setting", data);
	convert_shown(output, data);
	for (; at != NULL && *++at != '\0';)
		if (*at != '\t')
			*out++ = *at;
	*out = '\0';
	settings_reply_add_text(data, "shared_rules", output);
	return true;
}

const struct envelope_legacy settings_change_legacy = { "settings-part",
	REMOTE_COMMAND_SETTINGS, format_request, parse_change_request,
	print_change, parse_change };

const struct envelope_legacy settings_list_legacy = { "settings-part",
	REMOTE_COMMAND_SETTINGS_LIST, format_request, parse_list_request,
	print_list, parse_list };

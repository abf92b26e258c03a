/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/remote/envelope.h"

#include <glib.h>
#include <stdio.h>
#include <string.h>

#define REPLY_BEGIN "{\"data\":"

static const char *const results[] = {
	[ENVELOPE_DONE] = "done",
	[ENVELOPE_FAILED] = "failed",
	[ENVELOPE_UNKNOWN] = "unknown",
};

static void
add_bytes(struct json *json, const char *key, json_bytes bytes)
{
	g_autofree char *escaped = g_uri_escape_string(
	    bytes, "\n !\"#$&'()*+,/:;<=>?@[\\]^`{|}", FALSE);

	json_text(json, key, escaped);
}

static bool
add_object(struct json *json, const char *key, const struct json_table *table,
    const void *structure)
{
	bool is_exact;

	json_open(json, key, '{');
	is_exact =
	    table == NULL || envelope_add_members(json, table, structure);
	json_close(json, '}');
	return is_exact;
}

/*
 * Adds a linked list as a JSON array. The argument "link" is the address of the
 * pointer to the first element.
 */
static bool
add_list(struct json *json, const struct json_row *row, const void *link)
{
	bool is_plain = row->table->rows[0].key == NULL, is_exact = true;
	const void *element;

	json_open(json, row->key, '[');
	for (memcpy(&element, link, sizeof(element)); element != NULL;
	     memcpy(&element, element, sizeof(const void *)))
		is_exact &=
		    is_plain ? envelope_add_members(json, row->table, element)
			     : add_object(json, NULL, row->table, element);
	json_close(json, ']');
	return is_exact;
}

static bool
add_row(struct json *json, const struct json_row *row, const void *member)
{
	const char *const *text = member;

	switch (row->kind) {
	case JSON_ROW_FLAG:
		json_flag(json, row->key, *(const bool *)member);
		break;
	case JSON_ROW_NUMBER:
		json_number(json, row->key, *(const int64_t *)member);
		break;
	case JSON_ROW_TEXT:
		json_text(json, row->key, *text == NULL ? "" : *text);
		return *text == NULL || g_utf8_validate(*text, -1, NULL);
	case JSON_ROW_BYTES:
		add_bytes(json, row->key, *text == NULL ? "" : *text);
		break;
	case JSON_ROW_OBJECT:
		return add_object(json, row->key, row->table, member);
	case JSON_ROW_LIST:
		return add_list(json, row, member);
	case JSON_ROW_HAS:
		break;
	}
	return true;
}

/* The recursion is only as deep as the tables are nested. */
bool
envelope_add_members(
    struct json *json, const struct json_table *table, const void *structure)
{
	bool is_exact = true;

	for (size_t i = 0; i < table->nrows; i++)
		is_exact &= add_row(json, &table->rows[i],
		    (const char *)structure + table->rows[i].offset);
	return is_exact;
}

bool
envelope_format_request(const struct envelope_command *command,
    const void *arguments, char *text, size_t size)
{
	struct json json = json_begin(text, size);
	bool is_exact;

	json_open(&json, NULL, '{');
	json_text(&json, "command", command->name);
	is_exact =
	    add_object(&json, "arguments", command->arguments, arguments);
	json_close(&json, '}');
	return json.out.ok && is_exact;
}

void
envelope_add_language(char *text, size_t size, const char *language)
{
	size_t end = strlen(text) - 1;

	if (snprintf(text + end, size - end, ",\"language\":\"%s\"}",
		language) >= (int)(size - end))
		memcpy(text + end, "}", sizeof("}"));
}

struct json
envelope_begin_reply(char *text, size_t size)
{
	struct json reply = json_begin(text, size);

	json_open(&reply, NULL, '{');
	json_open(&reply, "data", '{');
	return reply;
}

static void
add_result(struct json *reply, enum envelope_result result, const char *reason)
{
	json_close(reply, '}');
	json_text(reply, "result", results[result]);
	json_text(reply, "reason", result == ENVELOPE_DONE ? "" : reason);
	json_close(reply, '}');
}

void
envelope_end_reply(
    struct json *reply, enum envelope_result result, const char *reason)
{
	add_result(reply, result, reason);
	if (reply->out.ok)
		return;
	*reply = envelope_begin_reply(reply->out.text, reply->out.size);
	add_result(reply, ENVELOPE_FAILED, "its reply is too long");
}

struct envelope_members {
	const char *command, *language, *result, *reason;
	max_align_t body[];
};

static bool
parse_envelope(const char *text, const char *body_key,
    const struct json_table *body, struct envelope *envelope, struct why *why)
{
	const struct json_row rows[] = {
		JSON_VALUE_ROW(envelope_members, command),
		JSON_VALUE_ROW(envelope_members, result),
		JSON_VALUE_ROW(envelope_members, reason),
		JSON_VALUE_ROW(envelope_members, language),
		{ body_key, JSON_ROW_OBJECT,
		    offsetof(struct envelope_members, body), body },
	};
	struct json_table table = JSON_TABLE(envelope_members, rows);
	struct envelope_members *members;

	if (body == NULL)
		table.nrows--;
	else
		table.size += body->size;
	envelope->members = members = g_malloc(table.size);
	envelope->storage = json_table_parse(text, &table, members, why);
	if (envelope->storage == NULL)
		return false;
	envelope->command = members->command;
	envelope->language = members->language;
	envelope->reason = members->reason;
	envelope->body = members->body;
	/*
	 * An unknown result, which a newer GaussHA version may send, counts as
	 * a failure.
	 */
	envelope->result = ENVELOPE_FAILED;
	for (unsigned i = 0; i < G_N_ELEMENTS(results); i++)
		if (strcmp(members->result, results[i]) == 0)
			envelope->result = (enum envelope_result)i;
	return true;
}

bool
envelope_parse_request(const char *text, const struct json_table *table,
    struct envelope *envelope, struct why *why)
{
	envelope_close(envelope);
	return parse_envelope(text, "arguments", table, envelope, why);
}

bool
envelope_parse_reply(const char *output, const struct json_table *table,
    struct envelope *envelope, struct why *why)
{
	g_autofree char *line = NULL;
	const char *last = NULL;

	envelope_close(envelope);
	for (const char *at = output; (at = strstr(at, REPLY_BEGIN)) != NULL;
	     at++)
		if (at == output || at[-1] == '\n')
			last = at;
	if (last == NULL)
		return why_fail(why, "its gaussha has sent no reply: %.*s",
		    (int)strcspn(output, "\n"), output);
	line = g_strndup(last, strcspn(last, "\n"));
	if (parse_envelope(line, "data", table, envelope, why))
		return true;
	return why_fail_in(why, "its reply is invalid");
}

void
envelope_close(struct envelope *envelope)
{
	json_table_free(envelope->storage);
	g_free(envelope->members);
	*envelope = (struct envelope){ 0 };
}

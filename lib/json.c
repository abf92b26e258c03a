/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/json.h"

#include <stdarg.h>
#include <stdio.h>

#include "lib/text.h"

struct json
json_begin(char *text, size_t size)
{
	struct json json = { .text = text, .size = size, .ok = size > 0 };

	if (size > 0)
		text[0] = '\0';
	return json;
}

static void __attribute__((format(printf, 2, 3)))
append(struct json *json, const char *format, ...)
{
	va_list ap;
	int n;

	if (!json->ok)
		return;
	va_start(ap, format);
	n = vsnprintf(json->text + json->n, json->size - json->n, format, ap);
	va_end(ap);
	if (n < 0 || (size_t)n >= json->size - json->n)
		json->ok = false;
	else
		json->n += (size_t)n;
}

/* Returns the length of the UTF-8 character at this position, or 0 if there is
 * none. */
static size_t
character_length(const unsigned char *at)
{
	size_t n = at[0] < 0x80 ? 1 : at[0] < 0xe0 ? 2 : at[0] < 0xf0 ? 3 : 4;
	/* These bounds exclude overlong forms, surrogates and numbers above
	 * U+10FFFF. */
	unsigned least = at[0] == 0xe0 ? 0xa0 : at[0] == 0xf0 ? 0x90 : 0x80;
	unsigned most = at[0] == 0xed ? 0x9f : at[0] == 0xf4 ? 0x8f : 0xbf;

	if (n > 1 &&
	    (at[0] < 0xc2 || at[0] > 0xf4 || at[1] < least || at[1] > most))
		return 0;
	for (size_t i = 2; i < n; i++)
		if ((at[i] & 0xc0) != 0x80)
			return 0;
	return n;
}

/* Replaces each byte that is not UTF-8, because parsers reject such a text. */
static void
quote(struct json *json, const char *value)
{
	append(json, "\"");
	while (*value != '\0') {
		size_t n = character_length((const unsigned char *)value);

		if (n == 0)
			append(json, "?");
		else if (*value == '"' || *value == '\\')
			append(json, "\\%c", *value);
		else if (text_control_length(value) == 0)
			append(json, "%.*s", (int)n, value);
		else /* U+0000 to U+009F: the last byte is the code point */
			append(json, "\\u%04x", (unsigned char)value[n - 1]);
		value += n == 0 ? 1 : n;
	}
	append(json, "\"");
}

static void
begin_value(struct json *json, const char *name)
{
	if (json->needs_comma)
		append(json, ",");
	json->needs_comma = true;
	if (name == NULL)
		return;
	quote(json, name);
	append(json, ":");
}

void
json_open(struct json *json, const char *name, char bracket)
{
	begin_value(json, name);
	append(json, "%c", bracket);
	json->needs_comma = false;
}

void
json_close(struct json *json, char bracket)
{
	append(json, "%c", bracket);
	json->needs_comma = true;
}

void
json_text(struct json *json, const char *name, const char *value)
{
	begin_value(json, name);
	quote(json, value);
}

void
json_number(struct json *json, const char *name, int64_t value)
{
	begin_value(json, name);
	append(json, "%lld", (long long)value);
}

void
json_flag(struct json *json, const char *name, bool value)
{
	begin_value(json, name);
	append(json, "%s", value ? "true" : "false");
}

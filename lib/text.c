/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/text.h"

#include <fnmatch.h>
#include <stdarg.h>
#include <string.h>

bool
text_append(char *text, size_t size, const char *format, ...)
{
	size_t used = strlen(text);

	va_list args;
	int n;

	va_start(args, format);
	n = vsnprintf(text + used, size - used, format, args);
	va_end(args);
	return n >= 0 && (size_t)n < size - used;
}

bool
text_copy_part(char *ret_text, size_t size, const char *at, size_t length)
{
	const size_t n = length < size ? length : 0;

	memcpy(ret_text, at, n);
	ret_text[n] = '\0';
	return length < size;
}

struct text_buffer
text_buffer_begin(char *text, size_t size)
{
	if (size > 0)
		text[0] = '\0';
	return (struct text_buffer){ text, size, 0, size > 0 };
}

void
text_buffer_add(struct text_buffer *buffer, const char *format, ...)
{
	char *end = buffer->text + buffer->n;

	va_list args;
	int n;

	if (!buffer->ok)
		return;
	va_start(args, format);
	n = vsnprintf(end, buffer->size - buffer->n, format, args);
	va_end(args);
	buffer->ok = n >= 0 && (size_t)n < buffer->size - buffer->n;
	if (buffer->ok)
		buffer->n += (size_t)n;
	else
		*end = '\0';
}

bool
text_next_line(const char **rest, struct text_line *ret_line)
{
	const char *at = *rest;
	size_t length = strcspn(at, "\n");

	*ret_line = (struct text_line){ at, length, at[length] == '\n' };
	*rest = at + length + ret_line->has_newline;
	return *at != '\0';
}

bool
text_find_value(const char *text, const char *key, char *ret_value, size_t size)
{
	const size_t n = strlen(key);
	struct text_line line;

	ret_value[0] = '\0';
	while (text_next_line(&text, &line))
		if (text_starts(line.at, key) &&
		    text_copy_part(
			ret_value, size, line.at + n, line.length - n))
			return true;
	return false;
}

size_t
text_control_length(const char *at)
{
	const unsigned char *byte = (const unsigned char *)at;

	if (byte[0] == 0xc2 && byte[1] >= 0x80 && byte[1] <= 0x9f)
		return 2;
	return byte[0] != '\0' && (byte[0] < ' ' || byte[0] == 0x7f);
}

static bool
search(const char *list, const char *word,
    int (*compare)(const char *a, const char *b, size_t n))
{
	size_t length = strlen(word);

	while (length > 0 && *list != '\0') {
		size_t n = strcspn(list, " ");

		if (n == length && compare(list, word, n) == 0)
			return true;
		list += n + strspn(list + n, " ");
	}
	return false;
}

bool
text_has_word(const char *list, const char *word)
{
	return search(list, word, strncmp);
}

bool
text_has_word_any_case(const char *list, const char *word)
{
	return search(list, word, strncasecmp);
}

bool
text_starts(const char *text, const char *start)
{
	return strncmp(text, start, strlen(start)) == 0;
}

const char *
text_behind(const char *text, const char *start)
{
	return text_starts(text, start) ? text + strlen(start) : NULL;
}

const char *
text_after(const char *text, const char *label)
{
	const char *found = strstr(text, label);

	return found == NULL ? NULL : found + strlen(label);
}

bool
text_starts_any(const char *text, const char *const starts[])
{
	while (*starts != NULL && !text_starts(text, *starts))
		starts++;
	return *starts != NULL;
}

bool
text_contains_any(const char *text, const char *const parts[])
{
	while (*parts != NULL && strstr(text, *parts) == NULL)
		parts++;
	return *parts != NULL;
}

bool
text_matches_any(const char *text, const char *const patterns[], int flags)
{
	while (*patterns != NULL && fnmatch(*patterns, text, flags) != 0)
		patterns++;
	return *patterns != NULL;
}

bool
text_has_only(const char *text, const char *characters)
{
	return text[0] != '\0' && text[strspn(text, characters)] == '\0';
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/text.h"

#include <stdarg.h>
#include <string.h>
#include <strings.h>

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
text_next_line(const char **rest, struct text_line *ret_line)
{
	const char *at = *rest;
	size_t length = strcspn(at, "\n");

	*ret_line = (struct text_line){ at, length, at[length] == '\n' };
	*rest = at + length + ret_line->has_newline;
	return *at != '\0';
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

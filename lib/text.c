/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/text.h"

#include <string.h>
#include <strings.h>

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

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/why.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define CUT          "(...)"
#define CODE_AT      (WHY_MAX - 1)
#define SENTENCE_MAX CODE_AT

/* Marks a truncated sentence.  A shell rejects the parentheses, so a command
 * that has lost its end cannot be run. */
static void
mark_cut(char text[SENTENCE_MAX], int wanted)
{
	if (wanted >= SENTENCE_MAX)
		memcpy(text + SENTENCE_MAX - sizeof(CUT), CUT, sizeof(CUT));
}

void
why_set(struct why *why, const char *format, ...)
{
	char text[SENTENCE_MAX]; /* the arguments may point into *why */
	va_list ap;

	if (why == NULL)
		return;
	va_start(ap, format);
	mark_cut(text, vsnprintf(text, sizeof(text), _(format), ap));
	va_end(ap);
	memcpy(why->text, text, strlen(text) + 1);
	why->text[CODE_AT] = WHY_GENERIC;
}

void
why_set_code(struct why *why, enum why_code code)
{
	if (why == NULL)
		return;
	why->text[CODE_AT - 1] = '\0';
	why->text[CODE_AT] = (char)code;
}

enum why_code
why_code(const struct why *why)
{
	if (why == NULL || why->text[0] == '\0')
		return WHY_GENERIC;
	return (enum why_code)why->text[CODE_AT];
}

void
why_prefix(struct why *why, const char *format, ...)
{
	char prefix[SENTENCE_MAX];
	enum why_code code = why_code(why);
	va_list ap;

	if (why == NULL)
		return;
	va_start(ap, format);
	mark_cut(prefix, vsnprintf(prefix, sizeof(prefix), _(format), ap));
	va_end(ap);
	if (why->text[0] == '\0')
		why_set(why, "%s", prefix);
	else
		why_set(why, "%s: %s", prefix, why->text);
	why_set_code(why, code);
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/language.h"

#include <iconv.h>
#include <langinfo.h>
#include <locale.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>

#include "cli/chinese.h"

#define CHARSET_MAX 32
#define TEXT_MAX    1024

/* Returns the locale of a category such as "LC_CTYPE", as in locale(7). */
static const char *
locale_of(const char *category)
{
	const char *const variables[] = { "LC_ALL", category, "LANG" };

	for (size_t i = 0; i < sizeof(variables) / sizeof(variables[0]); i++) {
		const char *value = getenv(variables[i]);

		if (value != NULL && value[0] != '\0')
			return value;
	}
	return "C";
}

/* locale: such as "zh_CN.GBK", or the rest of a list such as "zh:en". */
static bool
has_language(const char *locale, const char *language)
{
	size_t n = strcspn(locale, "_.@:");

	return n == strlen(language) && strncmp(locale, language, n) == 0;
}

static bool
is_c_locale(const char *locale)
{
	return has_language(locale, "C") || has_language(locale, "POSIX");
}

/* As in gettext, LANGUAGE takes precedence over every locale but C. */
static bool
wants_chinese(void)
{
	const char *locale = locale_of("LC_MESSAGES");
	const char *list = getenv("LANGUAGE");

	if (is_c_locale(locale))
		return false;
	while (list != NULL && *list != '\0') {
		if (has_language(list, "zh"))
			return true;
		if (has_language(list, "en") || is_c_locale(list))
			return false;
		list += strcspn(list, ":");
		list += strspn(list, ":");
	}
	return has_language(locale, "zh");
}

/* Uses the character set of the installed locale, or else the one in its name,
 * or else UTF-8. */
static void
find_charset(char charset[CHARSET_MAX])
{
	const char *name = locale_of("LC_CTYPE");
	const char *dot;
	locale_t locale;

	if (strcmp(name, "C") == 0 || strcmp(name, "POSIX") == 0)
		name = locale_of("LC_MESSAGES");
	dot = strchr(name, '.');
	locale = newlocale(LC_CTYPE_MASK, name, NULL);
	if (locale != NULL) {
		snprintf(
		    charset, CHARSET_MAX, "%s", nl_langinfo_l(CODESET, locale));
		freelocale(locale);
	} else if (dot != NULL && strcspn(dot + 1, "@/") > 0)
		snprintf(charset, CHARSET_MAX, "%.*s",
		    (int)strcspn(dot + 1, "@/"), dot + 1);
	else
		snprintf(charset, CHARSET_MAX, "UTF-8");
}

/* Returns false, and prints nothing, if the text cannot be converted. */
static bool
put_converted(FILE *out, const char *utf8)
{
	char charset[CHARSET_MAX], text[TEXT_MAX];
	char *from = (char *)utf8, *to = text;
	size_t left = strlen(utf8), room = sizeof(text);
	iconv_t converter;
	bool is_converted;

	find_charset(charset);
	converter = iconv_open(charset, "UTF-8");
	if ((intptr_t)converter == -1)
		return false;
	is_converted = iconv(converter, &from, &left, &to, &room) == 0;
	iconv_close(converter);
	if (is_converted)
		fwrite(text, 1, (size_t)(to - text), out);
	return is_converted;
}

void
language_put(FILE *out, const char *english)
{
	const char *chinese = wants_chinese() ? chinese_find(english) : NULL;

	if (chinese == NULL || !put_converted(out, chinese))
		fputs(english, out);
}

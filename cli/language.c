/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/language.h"

#include <fcntl.h>
#include <iconv.h>
#include <langinfo.h>
#include <limits.h>
#include <locale.h>
#include <stdarg.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include "cli/output.h"
#include "cli/translation.h"

#define CHARSET_MAX 32
#define TEXT_MAX    4096
#define CATALOG     "gaussha.mo"

#define WIDE_SEMICOLON "\xef\xbc\x9b"

/* Returns the locale of a category such as "LC_CTYPE", as in locale(7).  It is
 * read from the environment, because servers often lack the locale that ssh
 * passes on.  gettext(3) would then translate nothing.  The process stays in
 * the C locale, so that parsing is unaffected. */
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

/* Returns false if the user's character set lacks a character. */
static bool
convert(const char *utf8, char ret_text[TEXT_MAX])
{
	char charset[CHARSET_MAX], *from = (char *)utf8, *to = ret_text;
	size_t left = strlen(utf8), nfree = TEXT_MAX - 1;
	iconv_t converter;
	bool is_converted;

	find_charset(charset);
	converter = iconv_open(charset, "UTF-8");
	if ((intptr_t)converter == -1)
		return false;
	is_converted = iconv(converter, &from, &left, &to, &nfree) == 0;
	iconv_close(converter);
	*to = '\0';
	return is_converted;
}

/* A program that is not installed has its catalog beside it. */
static int
open_catalog(void)
{
	char program[PATH_MAX], path[PATH_MAX + sizeof(CATALOG)];
	int fd = -1;

	if (realpath("/proc/self/exe", program) != NULL) {
		snprintf(path, sizeof(path), "%.*s/" CATALOG,
		    (int)(strrchr(program, '/') - program), program);
		fd = open(path, O_RDONLY | O_CLOEXEC);
	}
	return fd >= 0 ? fd
		       : open(LOCALE_DIRECTORY "/zh_CN/LC_MESSAGES/" CATALOG,
			     O_RDONLY | O_CLOEXEC);
}

/* Returns an empty catalog if the file is missing or damaged. */
static const struct translation_catalog *
load_catalog(void)
{
	static struct translation_catalog catalog;
	static bool is_loaded;
	void *bytes = MAP_FAILED;
	struct stat st;
	int fd;

	if (is_loaded)
		return &catalog;
	is_loaded = true;
	fd = open_catalog();
	if (fd < 0)
		return &catalog;
	if (fstat(fd, &st) == 0)
		bytes = mmap(
		    NULL, (size_t)st.st_size, PROT_READ, MAP_PRIVATE, fd, 0);
	close(fd);
	if (bytes != MAP_FAILED)
		(void)translation_parse(bytes, (size_t)st.st_size, &catalog);
	return &catalog;
}

/* progress.c replaces the standard streams by some without a descriptor. */
static bool
is_terminal(FILE *out)
{
	return (out == stdout && isatty(STDOUT_FILENO)) ||
	       (out == stderr && isatty(STDERR_FILENO));
}

static bool
translate(FILE *out, const char *english, enum translation_extent least,
    char ret_utf8[TEXT_MAX], char ret_converted[TEXT_MAX])
{
	return wants_chinese() && is_terminal(out) &&
	       translation_make(load_catalog(), english, ret_utf8, TEXT_MAX) >=
		   least &&
	       convert(ret_utf8, ret_converted);
}

static const char *
text_for(FILE *out, const char *english, enum translation_extent least)
{
	static char texts[LANGUAGE_RESULTS][TEXT_MAX];
	static unsigned n;
	char utf8[TEXT_MAX], *text = texts[n++ % LANGUAGE_RESULTS];

	return translate(out, english, least, utf8, text) ? text : english;
}

const char *
language_translate(FILE *out, const char *english)
{
	return text_for(out, english, TRANSLATION_PARTLY);
}

const char *
language_translate_whole(FILE *out, const char *english)
{
	return text_for(out, english, TRANSLATION_WHOLE);
}

void
language_print(FILE *out, const char *format, ...)
{
	char english[TEXT_MAX];
	va_list ap;

	va_start(ap, format);
	vsnprintf(english, sizeof(english), format, ap);
	va_end(ap);
	fputs(language_translate(out, english), out);
}

void
language_line(FILE *out, const char *format, ...)
{
	static char english[4 * TEXT_MAX];
	size_t indent;
	va_list ap;

	va_start(ap, format);
	vsnprintf(english, sizeof(english), format, ap);
	va_end(ap);
	indent = strspn(english, " ");
	fprintf(out, "%*s", (int)indent, "");
	output_line(out, language_translate(out, english + indent));
}

void
language_pair(FILE *out, const char *first, const char *second)
{
	const char *one = language_translate(out, first);
	const char *other = language_translate(out, second);
	char wide[TEXT_MAX];
	bool is_chinese =
	    (one != first || other != second) && convert(WIDE_SEMICOLON, wide);

	output_line_format(out, "%s%s%s", one, is_chinese ? wide : "; ", other);
}

/* The catalog's characters outside of ASCII are all two columns wide. */
int
language_width(FILE *out, const char *english)
{
	char utf8[TEXT_MAX], converted[TEXT_MAX];
	int width = 0;

	if (!translate(out, english, TRANSLATION_PARTLY, utf8, converted))
		return (int)strlen(english);
	for (const unsigned char *at = (unsigned char *)utf8; *at != 0; at++)
		width += *at < 0x80 ? 1 : *at >= 0xc0 ? 2 : 0;
	return width;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/terminal/language.h"

#include <iconv.h>
#include <langinfo.h>
#include <libintl.h>
#include <limits.h>
#include <locale.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "cli/terminal/catalog_format.h"
#include "cli/terminal/formatted_texts.h"
#include "cli/terminal/output.h"
#include "lib/phrase.h"
#include "lib/text.h"

#define CHARSET_MAX 32
#define LINE_SIZE   16384
#define DOMAIN      "gaussha"
#define SAMPLE      "\xe4\xb8\xad" /* a Chinese character */

/* The locale in which gettext() is called; NULL unless texts are translated. */
static locale_t messages;
static iconv_t converter;
static bool is_utf8 = true;

/* Returns the locale of a category such as "LC_CTYPE", as in locale(7).  It is
 * read from the environment, because servers often lack the locale that ssh
 * passes on.  The process stays in the C locale, so that parsing is
 * unaffected. */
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

/*
 * Returns true if the locale has this language. "locale" is a name such as
 * "zh_CN.GBK", or the rest of a list such as "zh:en".
 */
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

/*
 * Converts a UTF-8 text to the user's character set. Returns false if that set
 * lacks one of its characters.
 */
static bool
convert(const char *utf8, char ret_text[CATALOG_TEXT_MAX])
{
	char *from = (char *)utf8, *to = ret_text;
	size_t left = strlen(utf8), nfree = CATALOG_TEXT_MAX - 1;
	bool is_converted = iconv(converter, &from, &left, &to, &nfree) == 0;

	*to = '\0';
	return is_converted;
}

/*
 * Opens any installed locale other than C, in which gettext() obeys LANGUAGE.
 * Some releases of glibc treat a name that begins with "C." as C. A leading
 * slash avoids that, and names the same locale by its path below the locales'
 * directory.
 */
static locale_t
open_any_locale(void)
{
	const char *const names[] = { "/C.utf8", "/C.UTF-8", "en_US.UTF-8",
		"zh_CN.UTF-8", locale_of("LC_MESSAGES") };
	locale_t locale = NULL;

	for (size_t i = 0; locale == NULL && i < sizeof(names) / sizeof(*names);
	     i++)
		locale = newlocale(LC_MESSAGES_MASK, names[i], NULL);
	return locale;
}

/*
 * Tells gettext() where the catalogs are. A program that runs from the build
 * directory uses those beside it.
 */
static void
bind_catalog(const char *charset)
{
	char program[PATH_MAX], path[PATH_MAX + sizeof("/catalogs")] = "";

	if (realpath("/proc/self/exe", program) != NULL)
		snprintf(path, sizeof(path), "%.*s/catalogs",
		    (int)(strrchr(program, '/') - program), program);
	(void)bindtextdomain(
	    DOMAIN, access(path, X_OK) == 0 ? path : LOCALE_DIRECTORY);
	(void)bind_textdomain_codeset(DOMAIN, charset);
}

/* Looks up the Chinese text.  LANGUAGE is restored afterwards, because child
 * programs inherit it and their output is parsed. */
static const char *
find_entry(const char *english)
{
	const char *list = getenv("LANGUAGE"), *found;
	locale_t before = uselocale(messages);

	(void)setenv("LANGUAGE", LANGUAGE_CHINESE, 1);
	found = dgettext(DOMAIN, english);
	if (list != NULL)
		(void)setenv("LANGUAGE", list, 1);
	else
		(void)unsetenv("LANGUAGE");
	(void)uselocale(before);
	return found == english ? NULL : found;
}

/*
 * Returns the length in bytes of the character at this position, and adds its
 * width to *ncolumns. Chinese characters are two columns wide in UTF-8, GBK and
 * GB18030.
 */
static size_t
measure_character(const char *at, size_t *ncolumns)
{
	const unsigned char *bytes = (const unsigned char *)at;
	size_t n = 1;

	if (bytes[0] >= 0x80 && !is_utf8)
		n = strnlen(at, bytes[1] >= '0' && bytes[1] <= '9' ? 4 : 2);
	while (bytes[0] >= 0x80 && is_utf8 && (bytes[n] & 0xc0) == 0x80)
		n++;
	*ncolumns += n > (is_utf8 ? 2 : 1) ? 2 : 1;
	return n;
}

static size_t
width_of(const char *text)
{
	size_t ncolumns = 0;

	while (*text != '\0')
		text += measure_character(text, &ncolumns);
	return ncolumns;
}

size_t
language_fit(const char *text, size_t ncolumns)
{
	size_t n = 0, nused = 0;

	while (text[n] != '\0') {
		size_t next = n + measure_character(text + n, &nused);

		if (nused > ncolumns)
			break;
		n = next;
	}
	return n;
}

static const struct catalog catalog = { find_entry, formatted_texts_find,
	width_of };

static void
translate_phrase(const char *text, size_t nkept, const char *format, va_list ap)
{
	char kept[CATALOG_TEXT_MAX], whole[CATALOG_TEXT_MAX];
	char added[CATALOG_TEXT_MAX];
	bool has_kept, has_added;

	if (nkept >= sizeof(kept))
		return;
	memcpy(kept, text, nkept);
	kept[nkept] = '\0';
	has_kept =
	    strchr(kept, ' ') != NULL && catalog_text(&catalog, whole, kept);
	has_added = catalog_format(&catalog, added, format, ap);
	if (!has_kept)
		TEXT_COPY(whole, kept);
	if ((has_kept || has_added) &&
	    snprintf(kept, sizeof(kept), "%s%s", whole,
		has_added ? added : text + nkept) < CATALOG_TEXT_MAX)
		formatted_texts_add(formatted_texts_key(text), kept);
}

static void
begin_to_translate(const char *charset)
{
	char sample[CATALOG_TEXT_MAX];

	converter = iconv_open(charset, "UTF-8");
	if ((intptr_t)converter == -1 || !convert(SAMPLE, sample) ||
	    !formatted_texts_open())
		return;
	messages = open_any_locale();
	if (messages == NULL)
		return;
	is_utf8 = strcmp(sample, SAMPLE) == 0;
	bind_catalog(charset);
	phrase_observe(translate_phrase);
}

void
language_init(void)
{
	char charset[CHARSET_MAX];

	if (!wants_chinese() ||
	    (!isatty(STDOUT_FILENO) && !isatty(STDERR_FILENO)))
		return;
	find_charset(charset);
	begin_to_translate(charset);
}

/* fileno() cannot be used here, because progress.c replaces stdout and stderr
 * with streams that have no descriptor. */
bool
language_is_chinese(FILE *out)
{
	return messages != NULL &&
	       ((out == stdout && isatty(STDOUT_FILENO)) ||
		   (out == stderr && isatty(STDERR_FILENO)));
}

const char *
language_translate(FILE *out, const char *english)
{
	static char texts[LANGUAGE_RESULTS][CATALOG_TEXT_MAX];
	static unsigned n;
	char text[CATALOG_TEXT_MAX];

	if (!language_is_chinese(out) || !catalog_text(&catalog, text, english))
		return english;
	return strcpy(texts[n++ % LANGUAGE_RESULTS], text);
}

static void
keep(int64_t key, const char *chinese)
{
	char text[CATALOG_TEXT_MAX];

	if (messages != NULL && convert(chinese, text))
		formatted_texts_add(key, text);
}

void
language_learn(const char *english, const char *chinese)
{
	keep(formatted_texts_key(english), chinese);
}

void
language_print(FILE *out, const char *format, ...)
{
	static char english[LINE_SIZE];
	va_list ap;

	va_start(ap, format);
	phrase_vset(english, sizeof(english), format, ap);
	va_end(ap);
	fputs(language_translate(out, english), out);
}

void
language_line(FILE *out, const char *format, ...)
{
	static char english[LINE_SIZE];
	va_list ap;

	va_start(ap, format);
	phrase_vset(english, sizeof(english), format, ap);
	va_end(ap);
	output_line(out, english);
}

int
language_width(FILE *out, const char *english)
{
	return (int)width_of(language_translate(out, english));
}

const char *
language_wanted(void)
{
	return messages == NULL ? NULL : LANGUAGE_CHINESE;
}

void
language_receive(const char *output)
{
	if (messages != NULL)
		formatted_texts_parse(output, keep);
}

void
language_begin_reply(const char *wanted)
{
	if (messages == NULL && strcmp(wanted, LANGUAGE_CHINESE) == 0)
		begin_to_translate("UTF-8");
}

void
language_end_reply(FILE *out)
{
	if (messages != NULL)
		formatted_texts_print(out);
}

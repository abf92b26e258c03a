/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/terminal/catalog_format.h"

#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ARGUMENTS_MAX 24
#define COMMENT_SIGN  "  # "
#define DIGITS        "0123456789"

struct buffer {
	char text[CATALOG_TEXT_MAX];
	size_t n;
	bool is_cut;
};

struct format_arguments {
	unsigned n;
	struct argument {
		const char *text; /* formatted, but not padded */
		bool is_string;
		int width; /* negative: aligned to the left */
	} list[ARGUMENTS_MAX];
	struct buffer texts;
};

static void
put(struct buffer *buffer, const char *text, size_t n)
{
	if (n >= sizeof(buffer->text) - buffer->n) {
		buffer->is_cut = true;
		return;
	}
	memcpy(buffer->text + buffer->n, text, n);
	buffer->n += n;
	buffer->text[buffer->n] = '\0';
}

static void
put_text(struct buffer *buffer, const char *text)
{
	put(buffer, text, strlen(text));
}

/*
 * Finds the part of a text that is looked up in the catalog, and returns its
 * length. In a command that is followed by a shell comment, that part is the
 * comment. Otherwise it is the text without indentation, a leading "#" and
 * empty lines.
 */
static size_t
find_entry_part(const char *text, const char **ret_begin)
{
	const char *comment = strstr(text + strspn(text, " "), COMMENT_SIGN);
	size_t end = strlen(text), begin = 0;

	while (end > 0 && text[end - 1] == '\n')
		end--;
	if (comment != NULL && memchr(text, '\n', end) == NULL)
		begin = (size_t)(comment - text) + strlen(COMMENT_SIGN);
	else if (text[0] == '\n' || text[0] == '#' ||
		 strncmp(text, "  ", 2) == 0)
		begin = strspn(text, "\n# ");
	*ret_begin = text + begin;
	return end > begin ? end - begin : 0;
}

/* Returns the translation of the n bytes at "begin", or NULL. */
static const char *
look_up(const struct catalog *catalog, const char *begin, size_t n)
{
	char entry[CATALOG_TEXT_MAX];

	if (n == 0 || n >= sizeof(entry))
		return NULL;
	memcpy(entry, begin, n);
	entry[n] = '\0';
	/* The result points into the catalog, never into "entry". */
	/* cppcheck-suppress returnDanglingLifetime */
	return catalog->find_entry(entry);
}

/* Returns true if the text has a "%" other than that of "30% of" or "30%". */
static bool
looks_like_format(const char *text)
{
	for (const char *at = text; (at = strchr(at, '%')) != NULL; at++)
		if (strchr(" ,;)", at[1]) == NULL)
			return true;
	return false;
}

bool
catalog_text(const struct catalog *catalog, char ret_text[CATALOG_TEXT_MAX],
    const char *english)
{
	const char *found = catalog->find_formatted(english), *begin;
	size_t n = find_entry_part(english, &begin);

	if (found != NULL)
		return snprintf(ret_text, CATALOG_TEXT_MAX, "%s", found) <
		       CATALOG_TEXT_MAX;
	/*
	 * Do not look up an already formatted text that has a conversion,
	 * because it could match the catalog's entry for a printf() format.
	 */
	found = looks_like_format(begin) ? NULL : look_up(catalog, begin, n);
	return found != NULL && snprintf(ret_text, CATALOG_TEXT_MAX, "%.*s%s%s",
				    (int)(begin - english), english, found,
				    begin + n) < CATALOG_TEXT_MAX;
}

/* Reads a width or a precision. */
static int
take_number(const char **at, va_list *ap)
{
	char *end;
	int number;

	if (**at == '*') {
		(*at)++;
		return va_arg(*ap, int);
	}
	if (strspn(*at, DIGITS) == 0)
		return 0;
	number = (int)strtol(*at, &end, 10);
	*at = end;
	return number;
}

/*
 * A non-literal format is safe below, because each "spec" is one conversion
 * from a format that the compiler has checked.
 */
#pragma GCC diagnostic push
#pragma GCC diagnostic ignored "-Wformat-nonliteral"

/*
 * Formats the next numeric argument into "texts". The conversion "spec" has "*"
 * for the width and the precision. Returns false for an unsupported conversion.
 */
static bool
take_value(const char *spec, int width, int precision, va_list *ap,
    struct buffer *texts)
{
	char kind = spec[strlen(spec) - 1], text[128];

	if (kind == 'f' || kind == 'g') {
		double value = va_arg(*ap, double);

		snprintf(text, sizeof(text), spec, width, precision, value);
	} else if (strchr("diuxXoc", kind) == NULL) {
		return false;
	} else if (strstr(spec, "ll") != NULL || strchr(spec, 'j') != NULL) {
		long long value = va_arg(*ap, long long);

		snprintf(text, sizeof(text), spec, width, precision, value);
	} else if (strpbrk(spec, "lz") != NULL) {
		long value = va_arg(*ap, long);

		snprintf(text, sizeof(text), spec, width, precision, value);
	} else {
		int value = va_arg(*ap, int);

		snprintf(text, sizeof(text), spec, width, precision, value);
	}
	put_text(texts, text);
	return true;
}

#pragma GCC diagnostic pop

/*
 * Formats the argument of one conversion; the pointer "at" is just after its
 * "%". Returns the position of the conversion's letter, or NULL on failure.
 */
static const char *
take_argument(const char *at, va_list *ap, struct format_arguments *arguments)
{
	struct argument *argument = &arguments->list[arguments->n++];
	struct buffer *texts = &arguments->texts;
	const char *flags = at;
	int nflags = (int)strspn(at, "-+#0"), width, precision = -1, nsize;
	char spec[32];

	at += nflags;
	width = take_number(&at, ap);
	if (*at == '.') {
		at++;
		precision = take_number(&at, ap);
	}
	nsize = (int)strspn(at, "hlzj");
	*argument = (struct argument){ .text = texts->text + texts->n };
	if (*at == 's') {
		const char *text = va_arg(*ap, const char *);

		if (text == NULL)
			return NULL;
		put(texts, text,
		    precision < 0 ? strlen(text)
				  : strnlen(text, (size_t)precision));
		argument->is_string = true;
		argument->width = *flags == '-' ? -abs(width) : width;
	} else {
		snprintf(spec, sizeof(spec), "%%%.*s*.*%.*s", nflags, flags,
		    nsize + 1, at);
		if (at[nsize] == '\0' ||
		    !take_value(spec, width, precision, ap, texts))
			return NULL;
	}
	put(texts, "", 1);
	return at + nsize;
}

/* Formats all arguments.  Also copies the format to *plain without flags,
 * widths and sizes, which is its form in the catalog. */
static bool
take_arguments(const char *format, va_list *ap,
    struct format_arguments *arguments, struct buffer *plain)
{
	for (const char *at = format; *at != '\0'; at++) {
		put(plain, at, 1);
		if (*at != '%')
			continue;
		if (at[1] == '%')
			at++;
		else if (arguments->n == ARGUMENTS_MAX ||
			 (at = take_argument(at + 1, ap, arguments)) == NULL)
			return false;
		put(plain, at, 1);
	}
	return !plain->is_cut && !arguments->texts.is_cut;
}

struct filling {
	const struct catalog *catalog;
	const struct format_arguments *arguments;
	unsigned next; /* index of the next argument to fill in */
	bool has_translation;
	struct buffer result;
};

/* Appends an argument, translated if possible.  A single word may be a name, so
 * it is translated only if it has a width, as in a table, or if the translated
 * format has the flag "+".  The flag "-" prevents translation. */
static void
put_argument(
    struct filling *filling, const struct argument *argument, char flag)
{
	const char *text = argument->text;
	char translated[CATALOG_TEXT_MAX];
	size_t width, wanted = (size_t)abs(argument->width);

	if (argument->is_string && flag != '-' &&
	    (flag == '+' || wanted > 0 || strchr(text, ' ') != NULL) &&
	    catalog_text(filling->catalog, translated, text)) {
		text = translated;
		filling->has_translation = true;
	}
	if (argument->width < 0)
		put_text(&filling->result, text);
	for (width = filling->catalog->width(text); width < wanted; width++)
		put_text(&filling->result, " ");
	if (argument->width >= 0)
		put_text(&filling->result, text);
}

/*
 * Appends n bytes of a format, or of its translation, with the arguments filled
 * in. Its conversions have the form %[N$][+-][.0]LETTER. Returns false if one
 * is invalid.
 */
static bool
fill(struct filling *filling, const char *at, size_t n)
{
	const char *end = at + n;
	size_t first = filling->next;

	for (; at < end; at++) {
		size_t i, ndigits;
		char flag = '\0';

		if (*at != '%' || *++at == '%') {
			put(&filling->result, at, 1);
			continue;
		}
		i = filling->next++;
		ndigits = strspn(at, DIGITS);
		if (ndigits > 0 && at[ndigits] == '$') {
			i = first + strtoul(at, NULL, 10) - 1;
			at += ndigits + 1;
		}
		if (*at == '+' || *at == '-')
			flag = *at++;
		if (i >= filling->arguments->n || at >= end)
			return false;
		if (end - at > 2 && strncmp(at, ".0", 2) == 0)
			at += 2;
		else
			put_argument(
			    filling, &filling->arguments->list[i], flag);
	}
	return true;
}

static bool
has_letters(const char *plain)
{
	for (const char *at = plain; *at != '\0'; at++)
		if (*at >= 'a' && *at <= 'z' && (at == plain || at[-1] != '%'))
			return true;
	return false;
}

bool
catalog_format(const struct catalog *catalog, char ret_text[CATALOG_TEXT_MAX],
    const char *format, va_list ap)
{
	struct format_arguments arguments = { 0 };
	struct filling filling = { .catalog = catalog,
		.arguments = &arguments };
	struct buffer plain = { 0 };
	const char *begin, *found;
	va_list values;
	size_t n;
	bool ok;

	va_copy(values, ap);
	ok = take_arguments(format, &values, &arguments, &plain);
	va_end(values);
	n = find_entry_part(plain.text, &begin);
	found = look_up(catalog, begin, n);
	/* A format without letters, such as "%s: %s", counts as translated only
	 * if one of its arguments is. */
	filling.has_translation = found != NULL && has_letters(begin);
	ok = ok && fill(&filling, plain.text, (size_t)(begin - plain.text)) &&
	     (found != NULL ? fill(&filling, found, strlen(found))
			    : fill(&filling, begin, n));
	put_text(&filling.result, begin + n);
	memcpy(ret_text, filling.result.text, filling.result.n + 1);
	return ok && filling.has_translation && !filling.result.is_cut;
}

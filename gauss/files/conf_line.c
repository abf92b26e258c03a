/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "gauss/files/conf_line.h"

#include <stdbool.h>
#include <stddef.h>
#include <string.h>

#define DIGITS     "0123456789"
#define HEX_DIGITS DIGITS "abcdefABCDEF"

/* The server treats every byte outside of ASCII as a letter. */
static bool
is_letter(char c)
{
	return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' ||
	       (unsigned char)c >= 0x80;
}

static bool
is_word_char(char c)
{
	return is_letter(c) || (c >= '0' && c <= '9');
}

static const char *
skip_blanks(const char *p)
{
	return p + strspn(p, " \t\r");
}

static bool
is_end(const char *p)
{
	p = skip_blanks(p);
	return *p == '\0' || *p == '\n' || *p == '#';
}

static size_t
span_word(const char *p)
{
	size_t n = 0;

	while (is_letter(p[0]) && is_word_char(p[n]))
		n++;
	return n;
}

/* Returns the length of "word" or "word.word", or 0 for anything else. */
static size_t
span_name(const char *p, bool *ret_qualified)
{
	size_t n = span_word(p);
	size_t more = n > 0 && p[n] == '.' ? span_word(p + n + 1) : 0;

	*ret_qualified = more > 0;
	return more > 0 ? n + 1 + more : n;
}

/* Returns the length of an unquoted value that begins with a letter. */
static size_t
span_bare(const char *p)
{
	size_t n = 0;

	while (is_letter(p[0]) && p[n] != '\0' &&
	       (is_word_char(p[n]) || strchr("-._:/", p[n]) != NULL))
		n++;
	return n;
}

static size_t
span_unit(const char *p)
{
	size_t n = 0;

	while ((p[n] >= 'a' && p[n] <= 'z') || (p[n] >= 'A' && p[n] <= 'Z'))
		n++;
	return n;
}

static size_t
span_exponent(const char *p)
{
	size_t sign = p[0] != '\0' && (p[1] == '-' || p[1] == '+');
	size_t digits =
	    p[0] == 'e' || p[0] == 'E' ? strspn(p + 1 + sign, DIGITS) : 0;

	return digits > 0 ? 1 + sign + digits : 0;
}

/* Returns the length of an integer or a fraction, with its unit. */
static size_t
span_number(const char *p)
{
	size_t sign = *p == '-' || *p == '+';
	size_t digits = strspn(p + sign, DIGITS), n = sign + digits;

	if (p[n] == '.') {
		n++;
		n += strspn(p + n, DIGITS);
		n += span_exponent(p + n);
	} else if (digits == 0)
		return 0;
	else if (digits == 1 && p[sign] == '0' && p[n] == 'x')
		n += 1 + strspn(p + n + 1, HEX_DIGITS);
	return n + span_unit(p + n);
}

/* Returns the character for a backslash sequence other than an octal one. */
static char
unescape(char c)
{
	static const char letters[] = "bfnrt", signs[] = "\b\f\n\r\t";
	const char *at = strchr(letters, c);

	return at == NULL ? c : signs[at - letters];
}

/* Parses what follows a backslash: up to three octal digits, or one
 * character. */
static const char *
take_escape(const char *p, char *ret_c)
{
	unsigned value = 0;
	int n = 0;

	for (; n < 3 && p[n] >= '0' && p[n] <= '7'; n++)
		value = value * 8 + (unsigned)(p[n] - '0');
	*ret_c = n > 0 ? (char)(unsigned char)value : unescape(*p);
	return p + (n > 0 ? n : 1);
}

/*
 * Parses a quoted value. p is the position after the opening quote; returns the
 * position after the closing quote, or NULL without one. *ret_n is the value's
 * length, which may exceed the buffer.
 */
static const char *
take_quoted(const char *p, char ret_value[CONF_VALUE_MAX], size_t *ret_n)
{
	size_t n = 0;

	for (;;) {
		char c = *p;

		if (c == '\0' || c == '\n')
			return NULL;
		p++;
		if (c == '\'' && *p != '\'')
			break;
		if (c == '\'')
			p++;
		else if (c == '\\') {
			if (*p == '\0' || *p == '\n')
				return NULL;
			p = take_escape(p, &c);
		}
		if (n < CONF_VALUE_MAX)
			ret_value[n] = c;
		n++;
	}
	*ret_n = n;
	return p;
}

/* Parses an unquoted value. "word.word" is the name of a setting, not a
 * value. */
static const char *
take_bare(const char *p, char ret_value[CONF_VALUE_MAX], size_t *ret_n)
{
	bool is_qualified;
	size_t n = is_letter(*p) ? span_bare(p) : span_number(p);

	if (n == 0 || (span_name(p, &is_qualified) == n && is_qualified))
		return NULL;
	memcpy(ret_value, p, n < CONF_VALUE_MAX ? n : CONF_VALUE_MAX);
	*ret_n = n;
	return p + n;
}

enum conf_line
conf_line_parse(const char *line, char ret_name[CONF_NAME_MAX],
    char ret_value[CONF_VALUE_MAX], const char **ret_end)
{
	const char *name = skip_blanks(line), *p;
	bool is_qualified;
	size_t nname, n = 0;

	if (is_end(name))
		return CONF_LINE_EMPTY;
	nname = span_name(name, &is_qualified);
	if (nname == 0 || span_bare(name) != nname)
		return CONF_LINE_REFUSED;
	p = skip_blanks(name + nname);
	if (*p == '=')
		p = skip_blanks(p + 1);
	p = *p == '\'' ? take_quoted(p + 1, ret_value, &n)
		       : take_bare(p, ret_value, &n);
	if (p == NULL || !is_end(p))
		return CONF_LINE_REFUSED;
	if (nname >= CONF_NAME_MAX || n >= CONF_VALUE_MAX)
		return CONF_LINE_TOO_LONG;
	memcpy(ret_name, name, nname);
	ret_name[nname] = '\0';
	ret_value[n] = '\0';
	*ret_end = p;
	return CONF_LINE_SETS;
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plain_text.h"

#include <glib.h>
#include <string.h>

#include "lib/byte_order_mark.h"
#include "lib/why.h"

/* Returns the name of a UTF-16 encoding, or NULL.  Without a byte-order mark,
 * UTF-16 is recognised by its first character, which is assumed to be ASCII. */
static const char *
find_utf16(const char *bytes, size_t n)
{
	if (n < 2)
		return NULL;
	if (memcmp(bytes, "\xff\xfe", 2) == 0 || bytes[1] == 0)
		return "UTF-16LE";
	return memcmp(bytes, "\xfe\xff", 2) == 0 || bytes[0] == 0 ? "UTF-16BE"
								  : NULL;
}

bool
plain_text_of(const char *bytes, size_t nbytes, char *ret_text, size_t size,
    struct why *why)
{
	const char *encoding = find_utf16(bytes, nbytes);
	g_autofree char *converted = NULL;
	size_t at = 0, n = 0;

	if (encoding != NULL) {
		converted = g_convert(bytes, (gssize)nbytes, "UTF-8", encoding,
		    NULL, &nbytes, NULL);
		bytes = converted;
	}
	if (bytes == NULL || memchr(bytes, '\0', nbytes) != NULL)
		return why_fail(why, "it is not a text file");
	if (nbytes >= BYTE_ORDER_MARK_BYTES && byte_order_mark_begins(bytes))
		at = BYTE_ORDER_MARK_BYTES;
	/* Convert "\r\n" and a single "\r" to "\n". */
	for (; at < nbytes && n < size; at++)
		if (bytes[at] != '\n' || at == 0 || bytes[at - 1] != '\r')
			ret_text[n++] = bytes[at] == '\r' ? '\n' : bytes[at];
	if (n == size)
		return why_fail(why, "it is too long");
	ret_text[n] = '\0';
	return true;
}

size_t
plain_text_char(const char *at, char *ret_ascii)
{
	static const struct {
		const char *bytes;
		char ascii;
	} rows[] = {
		{ "\t", ' ' },
		{ "\xc2\xa0", ' ' },     /* no-break space */
		{ "\xe3\x80\x80", ' ' }, /* ideographic space */
		/*
		 * A byte-order mark remains in the middle of a text where two
		 * files were concatenated.
		 */
		{ BYTE_ORDER_MARK, ' ' },
		{ "\xef\xbc\x9d", '=' },
		{ "\xef\xbc\x9a", ':' },
		{ "\xef\xbc\x8c", ',' },
		{ "\xe3\x80\x81", ',' }, /* ideographic comma */
		{ "\xef\xbc\x83", '#' },
		{ "\xef\xbc\x9b", ';' },
		{ "\xef\xbc\xbb", '[' },
		{ "\xef\xbc\xbd", ']' },
		{ "\xe3\x80\x90", '[' },
		{ "\xe3\x80\x91", ']' },
	};

	for (size_t i = 0; i < G_N_ELEMENTS(rows); i++) {
		size_t n = strlen(rows[i].bytes);

		if (strncmp(at, rows[i].bytes, n) == 0) {
			*ret_ascii = rows[i].ascii;
			return n;
		}
	}
	*ret_ascii = *at;
	return *at != '\0';
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "cli/setup/plain_text.h"

#include <stdint.h>
#include <string.h>

#include "lib/byte_order_mark.h"
#include "lib/why.h"

struct plain_writer {
	char *text;
	size_t n, size;
	bool after_return;
};

/*
 * Appends a byte. Once the buffer is full, writer->n stays equal to
 * writer->size.
 */
static void
put_byte(struct plain_writer *writer, char byte)
{
	if (writer->n < writer->size)
		writer->text[writer->n++] = byte;
}

/* Converts "\r\n" and a single "\r" to "\n". */
static void
put_character(struct plain_writer *writer, uint32_t code)
{
	bool ends = code == '\n' && writer->after_return;

	writer->after_return = code == '\r';
	if (ends)
		return;
	if (code == '\r')
		code = '\n';
	if (code < 0x80) {
		put_byte(writer, (char)code);
		return;
	}
	if (code >= 0x10000) {
		put_byte(writer, (char)(0xf0 | code >> 18));
		put_byte(writer, (char)(0x80 | (code >> 12 & 0x3f)));
	} else if (code >= 0x800)
		put_byte(writer, (char)(0xe0 | code >> 12));
	if (code >= 0x800)
		put_byte(writer, (char)(0x80 | (code >> 6 & 0x3f)));
	else
		put_byte(writer, (char)(0xc0 | code >> 6));
	put_byte(writer, (char)(0x80 | (code & 0x3f)));
}

static unsigned
read_code_unit(const unsigned char *at, bool big)
{
	return big ? (unsigned)at[0] << 8 | at[1]
		   : (unsigned)at[1] << 8 | at[0];
}

/* Returns false for an incomplete character or surrogate pair. */
static bool
decode_utf16(
    const unsigned char *at, size_t n, bool big, struct plain_writer *writer)
{
	for (; n >= 2; at += 2, n -= 2) {
		unsigned high = read_code_unit(at, big), low;

		if (high < 0xd800 || high > 0xdfff) {
			put_character(writer, high);
			continue;
		}
		low = n < 4 ? 0 : read_code_unit(at + 2, big);
		if (high > 0xdbff || low < 0xdc00 || low > 0xdfff)
			return false;
		put_character(
		    writer, 0x10000 + ((high & 0x3ff) << 10) + (low & 0x3ff));
		at += 2;
		n -= 2;
	}
	return n == 0;
}

/* Copies 8-bit text; only its line ends are converted. */
static void
copy_bytes(const char *at, size_t n, struct plain_writer *writer)
{
	for (; n > 0; at++, n--)
		if ((unsigned char)*at < 0x80)
			put_character(writer, (unsigned char)*at);
		else {
			writer->after_return = false;
			put_byte(writer, *at);
		}
}

/* Without a byte-order mark, UTF-16 is recognised by its first character, which
 * is assumed to be ASCII. */
static bool
decode_text(const char *bytes, size_t n, struct plain_writer *writer)
{
	const unsigned char *at = (const unsigned char *)bytes;

	if (n >= BYTE_ORDER_MARK_BYTES && byte_order_mark_begins(bytes))
		copy_bytes(bytes + BYTE_ORDER_MARK_BYTES,
		    n - BYTE_ORDER_MARK_BYTES, writer);
	else if (n >= 2 && memcmp(bytes, "\xff\xfe", 2) == 0)
		return decode_utf16(at + 2, n - 2, false, writer);
	else if (n >= 2 && memcmp(bytes, "\xfe\xff", 2) == 0)
		return decode_utf16(at + 2, n - 2, true, writer);
	else if (n >= 2 && at[0] != 0 && at[1] == 0)
		return decode_utf16(at, n, false, writer);
	else if (n >= 2 && at[0] == 0 && at[1] != 0)
		return decode_utf16(at, n, true, writer);
	else
		copy_bytes(bytes, n, writer);
	return true;
}

bool
plain_text_of(const char *bytes, size_t nbytes, char *ret_text, size_t size,
    struct why *why)
{
	struct plain_writer writer = { .text = ret_text, .size = size };

	if (!decode_text(bytes, nbytes, &writer) ||
	    memchr(ret_text, '\0', writer.n) != NULL)
		return why_fail(why, "it is not a text file");
	if (writer.n == size)
		return why_fail(why, "it is too long");
	ret_text[writer.n] = '\0';
	return true;
}

/* Returns the length of a UTF-8 character by its first byte, or 0 if that is
 * invalid. */
static size_t
length_of(unsigned char first)
{
	return first < 0x80                     ? 1
	       : first >= 0xc2 && first < 0xe0  ? 2
	       : first >= 0xe0 && first < 0xf0  ? 3
	       : first >= 0xf0 && first <= 0xf4 ? 4
						: 0;
}

bool
plain_text_is_utf8(const char *text)
{
	while (*text != '\0') {
		size_t n = length_of((unsigned char)*text);

		if (n == 0)
			return false;
		for (size_t i = 1; i < n; i++)
			if (((unsigned char)text[i] & 0xc0) != 0x80)
				return false;
		text += n;
	}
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

	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		size_t n = strlen(rows[i].bytes);

		if (strncmp(at, rows[i].bytes, n) == 0) {
			*ret_ascii = rows[i].ascii;
			return n;
		}
	}
	*ret_ascii = *at;
	return *at != '\0';
}

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * plain_text.h - converts a text file to UTF-8 with "\n" at the end of
 * each line, and recognises full-width characters.  Pure.
 */
#ifndef CLI_SETUP_PLAIN_TEXT_H
#define CLI_SETUP_PLAIN_TEXT_H

#include <stdbool.h>
#include <stddef.h>

struct why;

/*
 * Converts a file's bytes to UTF-8 text. Accepts UTF-8 with or without a
 * byte-order mark, UTF-16, and all common line ends. Bytes in another encoding
 * are kept. Returns false and sets *why if
 * the file is not text or does not fit.
 */
bool plain_text_of(const char *bytes, size_t nbytes, char *ret_text,
    size_t size, struct why *why);

/*
 * Returns the length in bytes of the character at this position, or 0 at the
 * end.  *ret_ascii is its equivalent in ASCII: '=' for a full-width equals
 * sign, ' ' for any kind of blank.  Other bytes are returned unchanged, one at
 * a time.
 */
size_t plain_text_char(const char *at, char *ret_ascii);

#endif

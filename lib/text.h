/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * text.h - copies and appends strings in fixed buffers, reads them line by
 * line, and finds control characters and words in them. Pure.
 */
#ifndef LIB_TEXT_H
#define LIB_TEXT_H

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

/* The size of an array of char. It does not compile for a pointer. */
#define TEXT_SIZE(array)                                                       \
	_Generic(&(array), char(*)[sizeof(array)] : sizeof(array))

/* Copies a string into an array, and truncates it if it does not fit. The value
 * is the length of the whole string. */
#define TEXT_COPY(array, text) snprintf(array, TEXT_SIZE(array), "%s", text)

/* Appends to the string in a buffer of this size. Returns false if the result
 * had to be truncated. No argument may point into the buffer. */
bool text_append(char *text, size_t size, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

#define TEXT_APPEND(array, ...)                                                \
	text_append(array, TEXT_SIZE(array), __VA_ARGS__)

/* A line within a longer string, so without a NUL of its own. */
struct text_line {
	const char *at;
	size_t length;    /* without the newline */
	bool has_newline; /* only the last line can lack it */
};

/* Returns the line at *rest, and moves *rest to the next one. Returns false at
 * the end of the string. */
bool text_next_line(const char **rest, struct text_line *ret_line);

/*
 * Control characters are those that a terminal would interpret: those of ASCII,
 * and U+0080 to U+009F in UTF-8.
 */

/* Returns the number of bytes of the control character at this position, or 0
 * if there is none. */
size_t text_control_length(const char *at);

/*
 * These return true if `word` is in a list of words that are separated by
 * spaces, such as "restart failover". The empty word is never found.
 */

bool text_has_word(const char *list, const char *word);
bool text_has_word_any_case(const char *list, const char *word);

#endif

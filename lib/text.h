/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * text.h - copies and appends strings in fixed buffers, reads them line by
 * line, and searches them. Pure.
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

/* Copies the first `length` bytes at `at` as a string. Returns false and sets
 * "" if they do not fit. */
bool text_copy_part(char *ret_text, size_t size, const char *at, size_t length);

/* A long string that is built piece by piece. */
struct text_buffer {
	char *text;
	size_t size, n;
	bool ok; /* false: a piece did not fit, and later ones are ignored */
};

struct text_buffer text_buffer_begin(char *text, size_t size);
void text_buffer_add(struct text_buffer *buffer, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* A line within a longer string, so without a NUL of its own. */
struct text_line {
	const char *at;
	size_t length;    /* without the newline */
	bool has_newline; /* only the last line can lack it */
};

/* Returns the line at *rest, and moves *rest to the next one. Returns false at
 * the end of the string. */
bool text_next_line(const char **rest, struct text_line *ret_line);

/* Copies the rest of the first line that begins with `key`. Returns false and
 * sets "" if there is none whose rest fits. */
bool text_find_value(
    const char *text, const char *key, char *ret_value, size_t size);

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

bool text_starts(const char *text, const char *start);

/* Returns the rest of a text that begins with `start`, otherwise NULL. */
const char *text_behind(const char *text, const char *start);

/* Returns what follows the first occurrence of `label`, or NULL. */
const char *text_after(const char *text, const char *label);

/* The lists of these functions end with NULL, as TEXT_LIST() does. Patterns are
 * those of fnmatch(3). */
bool text_starts_any(const char *text, const char *const starts[]);
bool text_contains_any(const char *text, const char *const parts[]);
bool text_matches_any(
    const char *text, const char *const patterns[], int flags);

#define TEXT_LIST(...) ((const char *const[]){ __VA_ARGS__, NULL })

#define TEXT_DIGITS "0123456789"
#define TEXT_ALNUM                                                             \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ" TEXT_DIGITS

/* Returns true if the text is not empty, and has only these characters. */
bool text_has_only(const char *text, const char *characters);

/* As TEXT_COPY(), with a format. */
#define TEXT_FORMAT(array, ...) snprintf(array, TEXT_SIZE(array), __VA_ARGS__)

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * text.h - finds control characters and words in strings. Pure.
 */
#ifndef LIB_TEXT_H
#define LIB_TEXT_H

#include <stdbool.h>
#include <stddef.h>

/*
 * Control characters are those that a terminal would interpret: those of ASCII,
 * and U+0080 to U+009F in UTF-8.
 */

/* Returns the number of bytes of the control character at this position, or 0
 * if there is none. */
size_t text_control_length(const char *at);

/*
 * These search a list of words that are separated by spaces, such as "restart
 * failover". No list contains "".
 */

bool text_has_word(const char *list, const char *word);
bool text_has_word_any_case(const char *list, const char *word);

#endif

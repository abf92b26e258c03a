/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * control_char.h - finds characters that a terminal would interpret: those of
 * ASCII, and U+0080 to U+009F in UTF-8.
 */
#ifndef LIB_CONTROL_CHAR_H
#define LIB_CONTROL_CHAR_H

#include <stddef.h>

/* Returns the number of bytes of the control character at this place, or 0 if
 * there is none. */
size_t control_char(const char *at);

#endif

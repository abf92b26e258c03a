/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * byte_order_mark.h - UTF-8's byte-order mark, which some editors write at the
 * beginning of a file.
 */
#ifndef LIB_BYTE_ORDER_MARK_H
#define LIB_BYTE_ORDER_MARK_H

#include <stdbool.h>
#include <string.h>

#define BYTE_ORDER_MARK       "\xef\xbb\xbf"
#define BYTE_ORDER_MARK_BYTES (sizeof(BYTE_ORDER_MARK) - 1)

/*
 * Returns true if the text begins with a byte-order mark. The text must be
 * NUL-terminated, or have at least BYTE_ORDER_MARK_BYTES.
 */
static inline bool
byte_order_mark_begins(const char *text)
{
	return strncmp(text, BYTE_ORDER_MARK, BYTE_ORDER_MARK_BYTES) == 0;
}

#endif

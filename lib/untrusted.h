/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * untrusted.h - checks values in a struct that another process has filled in. A
 * worker may have fewer rights than the keeper, or parse packets of other
 * machines. If it is compromised, its answers must not make the keeper access
 * invalid memory.
 */
#ifndef LIB_UNTRUSTED_H
#define LIB_UNTRUSTED_H

#include <stdbool.h>
#include <string.h>

/* Terminates the text in a char array. */
#define UNTRUSTED_END_TEXT(array) ((array)[sizeof(array) - 1] = '\0')

/* Converts any byte except 0 to true. A bool from another process may contain
 * neither 0 nor 1. */
static inline void
untrusted_read_flag(bool *flag)
{
	unsigned char byte;

	memcpy(&byte, flag, sizeof(byte));
	*flag = byte != 0;
}

/* Valid values are 0 to last. Another release may send higher ones, which
 * become unknown. */
static inline unsigned
untrusted_enumerator(unsigned value, unsigned last, unsigned unknown)
{
	return value <= last ? value : unknown;
}

#endif

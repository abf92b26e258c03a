/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * shortcuts.c - saves time without changing a history.  By shortcuts.flags, the
 * linker calls these functions in place of the real ones.
 */
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "tests/simulators/keepersim/seams.h"
#include "tests/simulators/keepersim/world.h"

/* Most calls of snprintf() copy a string, for which the C library is slow. */
static int __attribute__((format(printf, 3, 0)))
print(char *buf, size_t size, const char *format, va_list arguments)
{
	size_t most = INT32_MAX, length, n;
	const char *text;

	if (size > 0 && strcmp(format, "%.*s") == 0)
		most = (size_t)va_arg(arguments, int);
	else if (size == 0 || strcmp(format, "%s") != 0)
		return vsnprintf(buf, size, format, arguments);
	text = va_arg(arguments, const char *);
	length = strnlen(text, most);
	n = length < size ? length : size - 1;
	memcpy(buf, text, n);
	buf[n] = '\0';
	return (int)length;
}

SEAM(int __attribute__((format(printf, 3, 4))), snprintf,
    (char *buf, size_t size, const char *format, ...))
{
	va_list arguments;
	int n;

	va_start(arguments, format);
	n = print(buf, size, format, arguments);
	va_end(arguments);
	return n;
}

/* The same with _FORTIFY_SOURCE. */
SEAM(int __attribute__((format(printf, 5, 6))), __snprintf_chk,
    (char *buf, size_t size, int flag UNUSED, size_t room, const char *format,
	...))
{
	va_list arguments;
	int n;

	if (size > room)
		abort();
	va_start(arguments, format);
	n = print(buf, size, format, arguments);
	va_end(arguments);
	return n;
}

/* The packet filter is not modelled, so its plans are never carried out. */
SEAM(void, access_filter_tick,
    (struct keeper * keeper UNUSED, struct moment now UNUSED))
{
}

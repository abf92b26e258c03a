/* SPDX-License-Identifier: GPL-2.0-or-later */
#include "lib/phrase.h"

#include <errno.h>
#include <stdio.h>

static phrase_observer *observe;

void
phrase_observe(phrase_observer *observer)
{
	observe = observer;
}

/* Never inlined, because tests/lint/structure.py finds it by name in the calls
 * of pure functions. */
__attribute__((noinline)) void
phrase_announce(const char *text, size_t nkept, const char *format, va_list ap)
{
	int error = errno;

	if (observe != NULL)
		observe(text, nkept, format, ap);
	errno = error;
}

int
phrase_vset(char *text, size_t size, const char *format, va_list ap)
{
	va_list again;
	int n;

	va_copy(again, ap);
	n = vsnprintf(text, size, format, ap);
	if (n >= 0 && size > 0)
		phrase_announce(text, 0, format, again);
	va_end(again);
	return n;
}

int
phrase_set(char *text, size_t size, const char *format, ...)
{
	va_list ap;
	int n;

	va_start(ap, format);
	n = phrase_vset(text, size, format, ap);
	va_end(ap);
	return n;
}

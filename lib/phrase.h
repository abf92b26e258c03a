/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * phrase.h - formats a message that may be shown to a user.
 *
 * The buffer always gets English, so it may be stored, logged and compared. A
 * program that translates messages sets an observer, which also receives the
 * format and its arguments; see cli/terminal/language.h.
 */
#ifndef LIB_PHRASE_H
#define LIB_PHRASE_H

#include <stdarg.h>
#include <stddef.h>

/*
 * A function that is told about each formatted message. The first nkept bytes
 * of `text` were in the buffer before; the rest was made from `format`, and may
 * have been truncated.
 */
typedef void phrase_observer(
    const char *text, size_t nkept, const char *format, va_list ap);

void phrase_observe(phrase_observer *observer);

/* As snprintf() and vsnprintf(). */
int phrase_set(char *text, size_t size, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
int phrase_vset(char *text, size_t size, const char *format, va_list ap)
    __attribute__((format(printf, 3, 0)));

/*
 * Passes a message to the function that phrase_observe() has set. This is for
 * callers that format the message themselves. Keeps errno.
 */
void phrase_announce(
    const char *text, size_t nkept, const char *format, va_list ap);

#endif

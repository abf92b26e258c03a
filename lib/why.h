/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * why.h - the reason for a failure, as a sentence.
 *
 * Library code does not log. It fills in a struct why of the caller, and the
 * action reports it once, to the log and as the OCF exit reason.
 */
#ifndef LIB_WHY_H
#define LIB_WHY_H

#include <stdbool.h>

#define WHY_MAX 512

struct why {
	char text[WHY_MAX]; /* a sentence without a full stop, or "" */
};

/* Replaces the sentence; why may be NULL. A text that is too long is
 * truncated. */
void why_set(struct why *why, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* As why_set(), but evaluates to false. It is a macro so that compilers and
 * analysers see that value. */
#define why_fail(...) (why_set(__VA_ARGS__), false)

/* Adds "<prefix>: " in front of the sentence. */
void why_prefix(struct why *why, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

#endif

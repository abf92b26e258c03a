/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * why.h - the reason for a failure, as a sentence.
 *
 * Library code does not log. It fills in a struct why of the caller, and the
 * action reports it once, to the log and as the OCF exit reason. The sentence
 * is for people, and may be translated: a decision reads only why_code().
 */
#ifndef LIB_WHY_H
#define LIB_WHY_H

#include <stdbool.h>

#include "lib/translate.h"

#define WHY_MAX 512

/* The kinds of failure that some caller tells apart. */
enum why_code {
	WHY_GENERIC,
	WHY_NO_ROOM, /* a disk is full, or would become so */
	WHY_NO_MEMORY,
	WHY_DAMAGED, /* the server has found damage in its files */
	WHY_TIMEOUT,
	WHY_BUSY,    /* somebody else is at work; a later attempt may succeed */
	WHY_STOPPED, /* Pacemaker or Corosync does not run on this node */
	WHY_DENIED,  /* this user may not connect to the keeper */
};

/*
 * The keeper's answers contain this structure, so its size is fixed. The last
 * byte of the text, which lies behind the end of the sentence, holds the code.
 */
struct why {
	char text[WHY_MAX]; /* a sentence without a full stop, or "" */
};

/* Replaces the sentence, and resets the code to WHY_GENERIC; why may be NULL.
 * The format is translated. A text that is too long is truncated. */
void why_set(struct why *why, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* As why_set(), but evaluates to false. It is a macro so that compilers and
 * analysers see that value. */
#define why_fail(...) (why_set(__VA_ARGS__), false)

/* As why_fail(), with a code. The argument "why" is evaluated twice. */
#define why_fail_as(why, code, ...)                                            \
	(why_set(why, __VA_ARGS__), why_set_code(why, code), false)

/* Gives the present sentence a code; why may be NULL. */
void why_set_code(struct why *why, enum why_code code);

/* Returns WHY_GENERIC if why is NULL or has no sentence. */
enum why_code why_code(const struct why *why);

/* Adds "<prefix>: " in front of the sentence, and keeps the code. */
void why_prefix(struct why *why, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* As why_prefix(), but evaluates to false. */
#define why_fail_in(...) (why_prefix(__VA_ARGS__), false)

#endif

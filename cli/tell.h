/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * tell.h - prints an error message.
 */
#ifndef CLI_TELL_H
#define CLI_TELL_H

struct why;

/* Prints "gaussha: " and the sentence on stderr.  Returns 1, the exit status
 * for a failure. */
int tell_failure(const struct why *why);

#endif

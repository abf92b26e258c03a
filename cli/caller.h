/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * caller.h - the user of gaussha: name and host for the history, and
 * interactive confirmation.
 */
#ifndef CLI_CALLER_H
#define CLI_CALLER_H

#include <stdbool.h>
#include <stddef.h>

/* Writes, for example, "gaussha switchover, by root from 10.0.0.5". */
void caller_cause(const char *what, char *ret_cause, size_t size);

/* Prints the question to stderr.  Returns true if the line read from stdin, a
 * terminal or not, is word. */
bool caller_confirms(const char *question, const char *word);

#endif

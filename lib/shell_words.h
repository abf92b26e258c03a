/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * shell_words.h - quotes the words of commands that are printed for the
 * administrator to run in a shell.  Pure.
 *
 * Control characters are written as escape sequences of bash, $'\033', because
 * a terminal would interpret them.
 */
#ifndef LIB_SHELL_WORDS_H
#define LIB_SHELL_WORDS_H

#include <stdbool.h>
#include <stddef.h>

/* Each function returns false and writes "" if the result does not fit. */

/* Adds quotes only if the text needs them. */
bool shell_words_quote(const char *text, char *ret_word, size_t size);

#define SHELL_WORDS_PATH_MAX 256

/* Quotes a path for a command within a sentence.  Writes "DIRECTORY" if it does
 * not fit: a truncated path would name another directory. */
void shell_words_path(const char *path, char ret_word[SHELL_WORDS_PATH_MAX]);

/* Quotes the words and joins them to a command. The array ends with NULL. */
bool shell_words_join(const char *const args[], char *ret_command, size_t size);

/* Writes "su - OWNER -c COMMAND", to be run by root. */
bool shell_words_as(const char *owner, const char *const args[],
    char *ret_command, size_t size);

#endif

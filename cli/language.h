/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * language.h - shows a text in Chinese if the user's locale is Chinese and the
 * stream is a terminal.  po/README.md says which texts have a translation.
 */
#ifndef CLI_LANGUAGE_H
#define CLI_LANGUAGE_H

#include <stdio.h>

#define LANGUAGE_RESULTS 4

/* Returns the text to print on out, in the user's character set: the
 * translation, or else english.  The last LANGUAGE_RESULTS stay valid. */
const char *language_translate(FILE *out, const char *english);

/* The same, but returns english if a sentence in it has no translation. */
const char *language_translate_whole(FILE *out, const char *english);

/* Prints the translation of the formatted text. */
void language_print(FILE *out, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* The same for one line, as output_line() prints it.  The indentation stays. */
void language_line(FILE *out, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Prints two texts on a line, with the semicolon of their language. */
void language_pair(FILE *out, const char *first, const char *second);

/* Returns the number of columns of the text of language_translate(). */
int language_width(FILE *out, const char *english);

#endif

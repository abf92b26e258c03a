/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * language.h - shows a text in Chinese if the user's locale is Chinese and the
 * stream is a terminal.
 *
 * Whenever a text is formatted through lib/phrase.h, gettext() translates its
 * format, and the arguments are filled into both languages. The caller gets the
 * English text. The Chinese text is stored, and is printed instead of the
 * English one on a terminal. po/README.md has the rules.
 */
#ifndef CLI_TERMINAL_LANGUAGE_H
#define CLI_TERMINAL_LANGUAGE_H

#include <stdbool.h>
#include <stdio.h>

#define LANGUAGE_CHINESE "zh_CN"
#define LANGUAGE_RESULTS 4

/* main() calls this before any text is formatted. */
void language_init(void);

bool language_is_chinese(FILE *out);

/*
 * Returns the text to print on the stream "out", in the user's character set:
 * the translation if there is one, otherwise the argument "english". The
 * results of the last LANGUAGE_RESULTS calls stay valid.
 */
const char *language_translate(FILE *out, const char *english);

/* Stores the UTF-8 text "chinese" as the translation of the text "english". */
void language_learn(const char *english, const char *chinese);

/* Prints the translation of the formatted text. */
void language_print(FILE *out, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Like language_print(), but prints one line with output_line(). */
void language_line(FILE *out, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Returns the number of columns of the text of language_translate(). */
int language_width(FILE *out, const char *english);

/*
 * Returns how many bytes of the text fit into ncolumns columns, counting only
 * whole characters. The text is in the user's character set.
 */
size_t language_fit(const char *text, size_t ncolumns);

/* Returns the language to request from other nodes, or NULL for English. */
const char *language_wanted(void);

/* Stores the translations that another node has sent with its output. */
void language_receive(const char *output);

/* These enclose a command that runs on behalf of another node.  The first turns
 * translation on if that node has requested it; the second prints the
 * translations. */
void language_begin_reply(const char *wanted);
void language_end_reply(FILE *out);

#endif

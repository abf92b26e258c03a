/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * formatted_texts.h - keeps the translation of each text that the command has
 * formatted, until the text is printed.  The oldest ones are forgotten.
 *
 * Child processes share the store, because they return their failures as
 * English sentences.  Another node sends its store as a line of JSON:
 *
 *   {"translations":[{"key":81604378624,"text":"..."}]}
 *
 * The key is the English text's length times 2^32, plus its FNV-1a hash.
 */
#ifndef CLI_TERMINAL_FORMATTED_TEXTS_H
#define CLI_TERMINAL_FORMATTED_TEXTS_H

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

/*
 * Creates the store of translations. It must have succeeded before any other
 * call.
 */
bool formatted_texts_open(void);

int64_t formatted_texts_key(const char *english);
void formatted_texts_add(int64_t key, const char *translation);

/*
 * Returns the stored translation of this English text, valid until the next
 * call, or NULL.
 */
const char *formatted_texts_find(const char *english);

/* Prints the store as a line of JSON, with the newest texts that fit. */
void formatted_texts_print(FILE *out);

/* Finds a line of formatted_texts_print() in the output, and calls take() for
 * each of its texts. */
void formatted_texts_parse(
    const char *output, void (*take)(int64_t key, const char *translation));

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * secret_words.h - finds the place in a text after which a secret may follow.
 * Pure.
 */
#ifndef CLI_REPORT_SECRET_WORDS_H
#define CLI_REPORT_SECRET_WORDS_H

#include <stddef.h>

/* Returns the end of the first word that announces a secret, or NULL. */
const char *secret_words_find(const char *text, size_t n);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * language.h - prints help texts in Chinese if the user's locale is Chinese.
 *
 * It reads the environment instead of using gettext, which translates nothing
 * unless the locale is installed.  Servers often lack the locale that ssh
 * passes on.  The process stays in the C locale, so that parsing is unaffected.
 */
#ifndef CLI_LANGUAGE_H
#define CLI_LANGUAGE_H

#include <stdio.h>

/* Prints the translation of a text in the user's character set.  Prints the
 * English text if there is no translation, or if it cannot be converted. */
void language_put(FILE *out, const char *english);

#endif

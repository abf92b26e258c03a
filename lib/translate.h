/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * translate.h - marks texts for gettext; po/README.md has the rules.
 *
 * Only the command chooses a language, in cli/terminal/language.c. In all other
 * programs every text stays English.
 */
#ifndef LIB_TRANSLATE_H
#define LIB_TRANSLATE_H

#include <locale.h>

/* As gettext(), but returns NULL and "" unchanged. */
const char *translate(const char *english) __attribute__((format_arg(1)));

#define _(english) translate(english)
/* Marks a text in a table, which is translated where it is used. */
#ifndef N_
#define N_(english) english
#endif

/*
 * These enclose work whose texts are stored, logged or parsed. In between, this
 * thread and its forked children write English, and so do the libraries.
 */
locale_t translate_pause(void);
void translate_resume(locale_t paused);

#endif

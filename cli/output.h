/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * output.h - colours for terminals.
 */
#ifndef CLI_OUTPUT_H
#define CLI_OUTPUT_H

#include <stdbool.h>
#include <stdio.h>

enum color {
	COLOR_NONE,
	COLOR_GOOD,
	COLOR_WARNING,
	COLOR_BAD,
};

/*
 * when: "always", "never" or "auto". "auto" means a terminal, unless the
 * environment has NO_COLOR or TERM=dumb. no_color and term may be NULL.
 */
bool color_is_wanted(
    const char *when, bool is_terminal, const char *no_color, const char *term);

/* Switches to this colour, inverted if is_changed is set. color_end() switches
 * back. */
void color_begin(FILE *out, enum color color, bool is_changed);
void color_end(FILE *out, enum color color, bool is_changed);

#endif

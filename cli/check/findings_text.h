/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * findings_text.h - prints findings for people: a line each, and the remedy
 * below it.
 */
#ifndef CLI_CHECK_FINDINGS_TEXT_H
#define CLI_CHECK_FINDINGS_TEXT_H

#include <stdbool.h>
#include <stdio.h>

#include "cli/check/findings.h"

struct check_result;

void findings_text_print(const struct findings *findings, FILE *out);

/* The output of gaussha check. */
struct findings_display {
	FILE *out;
	bool is_terminal, has_color;
	struct findings shown; /* by findings_text_print_passed() */
};

/* On a terminal, prints the findings that are ok and have not been shown. */
void findings_text_print_passed(
    struct findings_display *display, const struct findings *findings);

/* Prints the remaining findings and the totals.  On a terminal the most severe
 * come last; otherwise they keep their order, because scripts read them. */
void findings_text_print_result(
    const struct findings_display *display, const struct check_result *result);

#endif

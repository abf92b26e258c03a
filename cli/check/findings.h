/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * findings.h - prints findings for people.
 */
#ifndef CLI_CHECK_FINDINGS_H
#define CLI_CHECK_FINDINGS_H

#include <stdbool.h>
#include <stdio.h>

#include "protocol/findings.h"

struct check_result;

/*
 * Sets the finding's remedy to a gs_guc command that runs as the owner, unless
 * that command is too long. operation is "set" or "reload"; comment is a few
 * words, or "".
 */
void findings_set_guc_remedy(struct finding *finding, const char *owner,
    const char *datadir, const char *operation, const char *setting,
    const char *comment);

/* Prints findings for people: a line each, and the remedy below it. */
void findings_print(const struct findings *findings, FILE *out);

/* Where and how gaussha check prints its findings. */
struct findings_display {
	FILE *out;
	bool is_terminal, has_color;
	struct findings shown; /* what findings_print_passed() has printed */
};

/* On a terminal, prints the findings that are ok and have not been shown. */
void findings_print_passed(
    struct findings_display *display, const struct findings *findings);

/* Prints the remaining findings and the totals.  On a terminal the most severe
 * come last; otherwise they keep their order, because scripts read them. */
void findings_print_result(
    const struct findings_display *display, const struct check_result *result);

#endif

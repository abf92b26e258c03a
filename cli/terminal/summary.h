/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * summary.h - the five lines above a question, which say what the user agrees
 * to.  The usual labels are Action, Nodes, Clients, Data and Undo.
 */
#ifndef CLI_TERMINAL_SUMMARY_H
#define CLI_TERMINAL_SUMMARY_H

#include <stdbool.h>
#include <stdio.h>

#include "lib/why.h"

#define SUMMARY_LINES 5

/*
 * The error message of a command whose confirmation was declined or not
 * answered.
 */
#define SUMMARY_YES_HINT "; a script confirms with --yes"
#define SUMMARY_DECLINED "not confirmed: nothing was done" SUMMARY_YES_HINT

/* Starts as { 0 }. */
struct summary {
	unsigned nlines;
	struct {
		const char *label;
		char text[WHY_MAX];
	} lines[SUMMARY_LINES];
};

/*
 * Adds a line to the summary. The label must stay valid. A text of 65
 * characters fits on the line. Lines after the fifth are dropped.
 */
void summary_add(struct summary *summary, const char *label, const char *format,
    ...) __attribute__((format(printf, 3, 4)));

void summary_print(const struct summary *summary, FILE *out);

/* Prints the summary on stderr, and then asks as summary_prompt() does. */
bool summary_confirm(
    const struct summary *summary, const char *question, const char *word);

/*
 * Prints the question to stderr, and reads a line from stdin, which need not be
 * a terminal. Returns true if that line equals the argument "word".
 */
bool summary_prompt(const char *question, const char *word);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * findings.h - the results of a check: severity, description and remedy.
 */
#ifndef CLI_CHECK_FINDINGS_H
#define CLI_CHECK_FINDINGS_H

#include <stdbool.h>
#include <stdio.h>

#include "lib/why.h"

struct check_result;

enum severity {
	SEVERITY_OK,
	SEVERITY_NOTE,    /* can be improved */
	SEVERITY_WARNING, /* can cause a failure later */
	SEVERITY_FAULT,   /* does not work, or does not protect */
};

#define REMEDY_MAX 512
/* enough for all faults of CIB_THINGS_MAX resources */
#define FINDINGS_MAX 1024

struct finding {
	enum severity severity;
	char subject[64]; /* "corosync", or the name of a resource */
	struct why what;
	char remedy[REMEDY_MAX]; /* the command to type, or "" */
};

struct findings {
	unsigned n;
	struct finding list[FINDINGS_MAX];
};

/* Adds a finding without a remedy.  Returns NULL if the list is full. */
struct finding *findings_add(struct findings *findings, enum severity severity,
    const char *subject, const char *format, ...)
    __attribute__((format(printf, 4, 5)));

/* Sets the remedy. finding may be NULL. */
void findings_set_remedy(struct finding *finding, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Sets the remedy to gs_guc, run as the owner, unless that does not fit.
 * operation is "set" or "reload"; comment is a few words, or "". */
void findings_set_guc_remedy(struct finding *finding, const char *owner,
    const char *datadir, const char *operation, const char *setting,
    const char *comment);

unsigned findings_count(
    const struct findings *findings, enum severity severity);

const char *findings_severity(enum severity severity);

/* Prints findings for people: a line each, and the remedy below it. */
void findings_print(const struct findings *findings, FILE *out);

/* The output of gaussha check. */
struct findings_display {
	FILE *out;
	bool is_terminal, has_color;
	struct findings shown; /* by findings_print_passed() */
};

/* On a terminal, prints the findings that are ok and have not been shown. */
void findings_print_passed(
    struct findings_display *display, const struct findings *findings);

/* Prints the remaining findings and the totals.  On a terminal the most severe
 * come last; otherwise they keep their order, because scripts read them. */
void findings_print_result(
    const struct findings_display *display, const struct check_result *result);

#endif

/* SPDX-License-Identifier: GPL-2.0-or-later */
/*
 * findings.h - the results of a check: severity, description and remedy.
 */
#ifndef CLI_CHECK_FINDINGS_H
#define CLI_CHECK_FINDINGS_H

#include "lib/why.h"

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
void findings_type(struct finding *finding, const char *format, ...)
    __attribute__((format(printf, 2, 3)));

/* Sets the remedy to gs_guc, run as the owner, unless that does not fit.
 * operation is "set" or "reload"; comment is a few words, or "". */
void findings_type_setting(struct finding *finding, const char *owner,
    const char *datadir, const char *operation, const char *setting,
    const char *comment);

unsigned findings_count(
    const struct findings *findings, enum severity severity);

const char *findings_severity(enum severity severity);

#endif
